/** What 100% of a member's metric was over time. Adding capacity is a common end of an incident. */

import { type Metric, poolOfMetric } from '#core/domain/resources/metrics.ts';
import { decodeFacts } from '#core/history/read/decode.ts';
import { unwrap } from '#core/history/read/store-reads.ts';
import type { Fact, HistoryStore } from '#core/history/store.ts';
import type { Range } from '#core/http/request/range.ts';

export type Capacity = (atMs: number) => number;

function totalOf(fact: Fact, metric: Metric): number | null | undefined {
  const { hosts, pools } = decodeFacts([fact]);
  if (metric === 'load1') return hosts.get(fact.name)?.cpuThreads;
  if (metric === 'memoryUsed') return hosts.get(fact.name)?.memoryBytes;
  return pools.get(fact.name)?.value?.find(({ name }) => name === poolOfMetric(metric))?.totalBytes;
}

/** Returns null if the metric has no capacity, or none was recorded in the range. */
export async function readCapacity(
  store: HistoryStore,
  { cluster, member, metric }: { cluster: string; member: string; metric: Metric },
  { fromMs, toMs }: Range,
): Promise<Capacity | null> {
  if (metric === 'latency') return null;
  const kind = poolOfMetric(metric) === null ? 'host' : 'pools';
  const totals = (await unwrap(store.over(cluster, [kind], fromMs, toMs, member))).flatMap((fact) => {
    const total = fact.value === null ? null : totalOf(fact, metric);
    return total ? { sinceMs: fact.fromMs, total } : [];
  });
  const [first] = totals;
  if (first === undefined) return null;
  return (atMs) => (totals.findLast(({ sinceMs }) => sinceMs <= atMs) ?? first).total;
}
