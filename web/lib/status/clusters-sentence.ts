import { lookOfCluster, worstFirst } from '~domain/verdict/look.ts';
import type { ClusterSummary } from '~wire/api.ts';
import { LEVEL_STYLES } from './levels.ts';

/** Summarizes several clusters in one sentence, worst level first. */
export function clustersSentence(
  clusters: readonly Pick<ClusterSummary, 'level' | 'problems'>[],
  proxyLost: boolean,
): string {
  if (proxyLost && clusters.every(({ level }) => level === 'unknown'))
    return 'No data. This page cannot reach Rollcall.';
  const unhealthy = clusters
    .map(lookOfCluster)
    .filter((look) => look !== 'ok')
    .toSorted(worstFirst)
    .map((look) => LEVEL_STYLES[look].label.toLowerCase());
  if (unhealthy.length === 0) {
    if (clusters.length === 1) return 'The cluster is fine.';
    return `${clusters.length === 2 ? 'Both' : `All ${clusters.length}`} clusters are fine.`;
  }
  const counts = [...Map.groupBy(unhealthy, (level) => level)].map(([level, group], index) => {
    const noun = index > 0 ? '' : group.length === 1 ? ' cluster' : ' clusters';
    return `${group.length}${noun} ${level}`;
  });
  return `${counts.join(', ')}.`;
}
