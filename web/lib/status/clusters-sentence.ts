import { lookOfCluster, worstFirst } from '~domain/verdict/look.ts';
import type { ClusterSummary } from '~wire/api.ts';
import { formatCount } from '../text/units.ts';
import { LEVEL_STYLES } from './levels.ts';

type Summarized = Pick<ClusterSummary, 'level' | 'problems' | 'standalone' | 'leadingReason'>;

const countOf = (count: number, noun: string): string =>
  `${formatCount(count)} ${noun}${count === 1 ? '' : 's'}`;

const nounOf = ({ standalone }: Summarized): string => (standalone ? 'server' : 'cluster');

/** It does not say "fine", because a site that is OK can have something that needs a look. */
function healthySentence(clusters: readonly Summarized[]): string {
  if (clusters.some(({ leadingReason }) => leadingReason))
    return 'Apart from planned work, all servers are up.';
  return clusters.length === 1 && clusters[0]?.standalone ? 'The server is up.' : 'All servers are up.';
}

/** Summarizes several clusters and standalone servers in one sentence, worst level first. */
export function clustersSentence(clusters: readonly Summarized[], proxyLost: boolean): string {
  if (proxyLost && clusters.every(({ level }) => level === 'unknown'))
    return 'No data. This page cannot reach Rollcall.';
  const unhealthy = clusters
    .filter(({ level }) => level !== 'ok')
    .toSorted((a, b) => worstFirst(lookOfCluster(a), lookOfCluster(b)));
  if (unhealthy.length === 0) return healthySentence(clusters);
  const counts = [...Map.groupBy(unhealthy, lookOfCluster)].flatMap(([look, group]) =>
    [...Map.groupBy(group, nounOf)].map(([noun, { length }]) => ({ look, noun, length })),
  );
  const parts = counts.map(({ look, noun, length }, index) => {
    const subject = noun === counts[index - 1]?.noun ? formatCount(length) : countOf(length, noun);
    return `${subject} ${LEVEL_STYLES[look].label.toLowerCase()}`;
  });
  return `${parts.join(', ')}.`;
}

/** Counts the clusters, their members and the standalone servers. */
export function describeSite(site: readonly Pick<ClusterSummary, 'memberCount' | 'standalone'>[]): string {
  const clusters = site.filter(({ standalone }) => !standalone);
  const counts = [
    [clusters.length, 'cluster'],
    [clusters.reduce((sum, { memberCount }) => sum + memberCount, 0), 'member'],
    [site.length - clusters.length, 'standalone server'],
  ] as const;
  return counts.flatMap(([count, noun]) => (count === 0 ? [] : countOf(count, noun))).join(', ');
}
