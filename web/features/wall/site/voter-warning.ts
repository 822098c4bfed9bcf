import { nameList } from '~domain/problems/phrases.ts';
import type { ClusterSummary } from '~wire/api.ts';

/** Names the clusters whose database would stop with the next voter. Returns texts from longest to shortest, or none. */
export function voterWarnings(clusters: readonly Pick<ClusterSummary, 'name' | 'spareVoters'>[]): string[] {
  const names = clusters.filter(({ spareVoters }) => spareVoters === 0).map(({ name }) => name);
  if (names.length === 0) return [];
  const counted = names.length > 1 ? [`${names.length} clusters: no other voter may fail`] : [];
  const named = `${nameList(names)}: no other voter may fail`;
  // The wall has no help to open, so its longest text says what a voter is for.
  return [`${named}, or the database stops`, named, ...counted, 'No other voter may fail'];
}
