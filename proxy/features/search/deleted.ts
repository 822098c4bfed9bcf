/** Searches the history for instances that were deleted or renamed, and still have a page. */

import type { Cluster } from '#core/cluster/cluster.ts';
import { createRanker, toRankTarget, wordsOf } from '#core/domain/activity/rank.ts';
import { parseQualifiedName } from '#core/domain/instances/instance-name.ts';
import { instanceName } from '#core/history/facts.ts';
import type { HistoryStore, StoreResult } from '#core/history/store.ts';
import { ok } from '#core/util/result.ts';
import type { DeletedInstance } from '#core/wire/search.ts';

/** Deleted CI jobs must not crowd out the instances that exist. */
const MAX_RESULTS = 5;
/** Each word costs a lookup. One is the name, and the others are its cluster and project. */
const MAX_WORDS = 3;

export async function searchDeleted(
  store: HistoryStore,
  clusters: readonly Cluster[],
  text: string,
): StoreResult<DeletedInstance[]> {
  const words = wordsOf(text).slice(0, MAX_WORDS);
  const prefixes = new Set(words.flatMap((word) => [word, word.toLowerCase()]));
  const rankOf = createRanker(text);
  const matches: { rank: number; instance: DeletedInstance }[] = [];
  for (const { key: cluster, view, members } of clusters) {
    const listed = members.instances.list();
    // Without the list, every instance would look deleted.
    if (listed === null) continue;
    const names = new Set<string>();
    for (const prefix of prefixes) {
      const found = await store.instanceNames(cluster, prefix);
      if (!found.ok) return found;
      for (const name of found.value) names.add(name);
    }
    if (names.size > 0) for (const each of listed) names.delete(instanceName(each));
    for (const { project, name } of [...names].map(parseQualifiedName)) {
      const rank = rankOf(toRankTarget(name, `${view().snapshot.cluster.name} ${project} deleted instances`));
      if (rank !== null) matches.push({ rank, instance: { cluster, project, name } });
    }
  }
  const best = matches.toSorted((a, b) => a.rank - b.rank).slice(0, MAX_RESULTS);
  return ok(best.map(({ instance }) => instance));
}
