/** Merges the changes of several clusters into one paginated list. */

import type { Cluster } from '#core/cluster/cluster.ts';
import type { HistoryReader } from '#core/history/history.ts';
import { type CursorPosition, formatCursor, parseCursor } from '#core/history/sql/cursor.ts';
import type { StoreFailure } from '#core/history/store.ts';
import { type Result, ok } from '#core/util/result.ts';
import type { ClusterChange } from '#core/wire/history.ts';
import type { Level } from '#core/wire/verdict.ts';

type ChangesQuery = Parameters<HistoryReader['changes']>[0];
type Page = { changes: ClusterChange[]; next: string | null; unreadable: number };

/** Sorts newest first. Ties are broken by change ID, which is unique across clusters. */
const compare = (a: CursorPosition, b: CursorPosition): number => b.atMs - a.atMs || b.id - a.id;

/** If `level` is set, returns only verdict changes to that level. */
export async function allChanges(
  clusters: readonly Pick<Cluster, 'key' | 'history'>[],
  query: ChangesQuery,
  level: Level | null,
): Promise<Result<Page, StoreFailure>> {
  const { kinds = ['verdict'] } = query;
  const clusterQuery =
    level === null ? query : { ...query, kinds: kinds.filter((kind) => kind === 'verdict') };
  const pages = await Promise.all(
    clusters.map(async ({ key, history }) => ({ cluster: key, found: await history.changes(clusterQuery) })),
  );
  const merged: ClusterChange[] = [];
  /**
   * The position of the last fetched change for each cluster that has more pages. The merged page must end at
   * the newest of these positions, or it could skip changes.
   */
  const ends: CursorPosition[] = [];
  let unreadable = 0;
  for (const { cluster, found } of pages) {
    if (!found.ok) return found;
    const { items, next } = found.value;
    unreadable += found.value.unreadable.length;
    if (next !== null) ends.push(parseCursor(next));
    for (const change of items)
      if (level === null || change.after === level) merged.push({ ...change, cluster });
  }
  const [end] = ends.toSorted(compare);
  const ordered = merged.filter((change) => end === undefined || compare(change, end) <= 0).toSorted(compare);
  const changes = ordered.slice(0, query.limit);
  const last = ordered.length > changes.length ? changes.at(-1) : end;
  return ok({ changes, next: last === undefined ? null : formatCursor(last), unreadable });
}
