import { useSuspenseQuery } from '@tanstack/react-query';
import { clustersByAttention } from '~domain/verdict/attention.ts';
import type { ClusterSummary } from '~wire/api.ts';
import { useConnection, useNow } from '#web/core/api/live-context.tsx';
import { clustersQuery } from '#web/core/api/queries.ts';
import type { At } from '#web/core/url/at.tsx';
import { useZone } from '#web/core/url/display.tsx';
import { summaryInZone } from '#web/lib/status/in-zone.ts';
import { pageSummary } from '#web/lib/status/page-assessment.ts';

type Clusters = {
  /** In the last reported order of attention, so losing the connection to the proxy does not reorder the list. */
  clusters: readonly ClusterSummary[];
  proxyLost: boolean;
  nowMs: number;
};

export function useClusters(at: At): Clusters {
  const nowMs = useNow(at);
  const proxyLost = useConnection().state === 'lost' && at === 'live';
  const { data } = useSuspenseQuery(clustersQuery(at));
  const zone = useZone();
  const listedAtMs = at === 'live' ? data.nowMs : at;
  const clusters = clustersByAttention(data.clusters).map((summary) =>
    pageSummary(summaryInZone(summary, listedAtMs, zone), listedAtMs, nowMs, proxyLost),
  );
  return { clusters, proxyLost, nowMs };
}
