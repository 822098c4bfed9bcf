import { useSuspenseQuery } from '@tanstack/react-query';
import { useMemo } from 'react';
import { useConnection, useNow } from '#web/core/api/live-context.tsx';
import { clustersQuery } from '#web/core/api/queries.ts';
import { useZone } from '#web/core/url/display.tsx';
import { summaryInZone } from '#web/lib/status/in-zone.ts';
import { type WallSummary, staleAtMs, wallSummaries } from '../wall-summary.ts';

type Summaries = {
  /** In the order of attention. */
  clusters: readonly WallSummary[];
  /** When the proxy built the list, and when it becomes stale. */
  listedAtMs: number;
  untilMs: number;
};

export function useSummaries(): Summaries {
  const nowMs = useNow();
  const proxyLost = useConnection().state === 'lost';
  const { data } = useSuspenseQuery(clustersQuery());
  const zone = useZone();
  return useMemo(() => {
    const clusters = data.clusters.map((summary) => summaryInZone(summary, data.nowMs, zone));
    return {
      clusters: wallSummaries({ ...data, clusters }, nowMs, proxyLost),
      listedAtMs: data.nowMs,
      untilMs: staleAtMs(data),
    };
  }, [data, nowMs, proxyLost, zone]);
}
