/** Applies messages from the server-sent event stream to the query cache and the clock. */

import type { QueryClient } from '@tanstack/react-query';
import { applyDelta } from '~domain/delta.ts';
import type { ClusterResponse, StreamEvents } from '~wire/api.ts';
import type { ProxyClock } from '#web/lib/time/clock.ts';
import { markOutdated } from './outdated.ts';
import { cachedView, clusterQuery, clustersQuery } from './queries.ts';

export type FrameSinks = { queryClient: QueryClient; clock: Pick<ProxyClock, 'sync'> };

export function applyClustersFrame(
  { queryClient, clock }: FrameSinks,
  frame: StreamEvents['clusters'],
): void {
  clock.sync(frame.nowMs);
  queryClient.setQueryData(clustersQuery().queryKey, frame);
}

/**
 * Stores a full cluster view from the stream. The clock is not synchronized here, because the proxy sends the
 * same message to many clients and its `nowMs` can be several seconds old.
 */
export function applyViewFrame(
  { queryClient }: FrameSinks,
  { cluster, view, assessment }: StreamEvents['view'],
): void {
  storeView(queryClient, cluster, cachedView(queryClient, cluster), { ...view, ...assessment, moment: null });
}

/** Returns false if the delta does not apply to the cached view. The caller must then fetch the full view. */
export function applyDeltaFrame(
  { queryClient, clock }: FrameSinks,
  { cluster, delta, assessment, nowMs }: StreamEvents['delta'],
): boolean {
  clock.sync(nowMs);
  const before = cachedView(queryClient, cluster);
  const after = before && applyDelta(before, delta);
  if (!after) return false;
  storeView(queryClient, cluster, before, { ...before, ...after, ...assessment });
  return true;
}

function storeView(
  queryClient: QueryClient,
  cluster: string,
  before: ClusterResponse | undefined,
  after: ClusterResponse,
): void {
  queryClient.setQueryData(clusterQuery(cluster).queryKey, after);
  if (before !== undefined) markOutdated(queryClient, before, after);
}
