import { useSuspenseQuery } from '@tanstack/react-query';
import { isMemberListCurrent } from '~domain/database/reachability.ts';
import { isInDataGap } from '~domain/verdict/recording-gap.ts';
import type { Verdict } from '~wire/verdict.ts';
import { useConnection, useNow } from '../api/live-context.tsx';
import { type ClusterViewAt, clusterQuery } from '../api/queries.ts';
import { type MissingDataCause, pageVerdict } from '../lib/page-verdict.ts';
import { type At, useAt } from '../url/at.tsx';
import { useZone } from '../url/display.tsx';

/** A cluster's state and verdict, either live or at the selected time. */
export type ClusterDashboard = {
  view: ClusterViewAt;
  verdict: Verdict;
  /**
   * True if the data is too old to show the current state. An unknown verdict does not by itself make the
   * data stale.
   */
  stale: boolean;
  nowMs: number;
  proxyLost: boolean;
  missing: MissingDataCause;
};

/** Must be used below a route that has loaded the cluster. `atOverride` replaces the selected time. */
export function useDashboard(cluster: string, atOverride?: At): ClusterDashboard {
  const selectedAt = useAt();
  const at = atOverride ?? selectedAt;
  const { data: view } = useSuspenseQuery(clusterQuery(cluster, at));
  // The current connection state does not affect historical data.
  const proxyLost = useConnection().state === 'lost' && at === 'live';
  const nowMs = useNow(at);
  const missing = proxyLost ? 'proxy' : isInDataGap(view.moment ?? null) ? 'witness' : null;
  const verdict = pageVerdict(view.snapshot, nowMs, missing, useZone());
  const stale = verdict.level === 'unknown' && !isMemberListCurrent(view.snapshot, nowMs);
  return { view, verdict, stale, nowMs, proxyLost, missing };
}
