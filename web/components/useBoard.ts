import { useSuspenseQuery } from '@tanstack/react-query';
import { listStands } from '~domain/reachability.ts';
import { isUnwitnessed } from '~domain/recording-gap.ts';
import type { Verdict } from '~wire/verdict.ts';
import { useConnection, useNow } from '../api/live-context.tsx';
import { type ClusterThen, clusterQuery } from '../api/queries.ts';
import { type Missing, pageVerdict } from '../lib/page-verdict.ts';
import { type At, useAt } from '../url/at.tsx';

/** A cluster's state and verdict, either live or at the selected time. */
export type Board = {
  view: ClusterThen;
  verdict: Verdict;
  /** The data is too old to show the current state. Fresh data with an unknown verdict is not stale. */
  stale: boolean;
  nowMs: number;
  proxyLost: boolean;
  missing: Missing;
};

/** Must be used below a route that has loaded the cluster. `atOverride` replaces the selected time. */
export function useBoard(cluster: string, of?: At): Board {
  const chosen = useAt();
  const at = of ?? chosen;
  const { data: view } = useSuspenseQuery(clusterQuery(cluster, at));
  // The current connection state does not affect historical data.
  const proxyLost = useConnection().state === 'lost' && at === 'live';
  const nowMs = useNow(at);
  const missing = proxyLost ? 'proxy' : isUnwitnessed(view.moment ?? null) ? 'witness' : null;
  const verdict = pageVerdict(view.snapshot, nowMs, missing);
  const stale = verdict.level === 'unknown' && !listStands(view.snapshot, nowMs);
  return { view, verdict, stale, nowMs, proxyLost, missing };
}
