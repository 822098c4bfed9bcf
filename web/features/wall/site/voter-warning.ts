import { nameList } from '~domain/problems/phrases.ts';
import type { ClusterSummary } from '~wire/api.ts';

/** Names the clusters whose database would stop with the next voter. Returns texts from longest to shortest, or none. */
export function voterWarnings(clusters: readonly Pick<ClusterSummary, 'name' | 'spareVoters'>[]): string[] {
  const names = clusters.filter(({ spareVoters }) => spareVoters === 0).map(({ name }) => name);
  if (names.length === 0) return [];
  const counted = names.length > 1 ? [`${names.length} clusters: no other voter may fail`] : [];
  return [`${nameList(names)}: no other voter may fail`, ...counted, 'No other voter may fail'];
}
