import { CLUSTER_RANK } from '~domain/verdict/cluster-order.ts';
import type { Level } from '~wire/verdict.ts';

/** Summarizes several clusters in one sentence, worst level first. */
export function clustersSentence(levels: readonly Level[], proxyLost: boolean): string {
  if (proxyLost && levels.every((level) => level === 'unknown'))
    return 'No data. This page cannot reach Rollcall.';
  const unhealthy = levels
    .filter((level) => level !== 'ok')
    .toSorted((a, b) => CLUSTER_RANK[b] - CLUSTER_RANK[a]);
  if (unhealthy.length === 0) {
    if (levels.length === 1) return 'The cluster is fine.';
    return `${levels.length === 2 ? 'Both' : `All ${levels.length}`} clusters are fine.`;
  }
  const counts = [...Map.groupBy(unhealthy, (level) => level)].map(([level, group], index) => {
    const noun = index > 0 ? '' : group.length === 1 ? ' cluster' : ' clusters';
    return `${group.length}${noun} ${level}`;
  });
  return `${counts.join(', ')}.`;
}
