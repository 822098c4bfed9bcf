/** Reads the renames of members, and the samples that continue through them. Call within `catchStoreErrors`. */

import { followName } from '#core/domain/members/renames.ts';
import type { ChangeKind, RecordedChange } from '#core/wire/change.ts';
import type { MemberRename } from '#core/wire/series.ts';
import { memberOfLane } from '../facts.ts';
import type { HistoryStore, ListQuery, SampleRow, SamplesQuery } from '../store.ts';
import type { UnreadableRow } from '../stored/read.ts';
import { unwrap } from './store-reads.ts';

type ClusterRange = Pick<ListQuery, 'cluster' | 'fromMs' | 'toMs'>;

async function readChanges(
  store: Pick<HistoryStore, 'changes'>,
  range: ClusterRange,
  kinds: readonly ChangeKind[],
  unreadable: UnreadableRow[] = [],
): Promise<RecordedChange[]> {
  const changes: RecordedChange[] = [];
  let cursor: string | undefined;
  do {
    const page = await unwrap(store.changes({ ...range, kinds, limit: 1000, cursor }));
    changes.push(...page.items);
    unreadable.push(...page.unreadable);
    cursor = page.next ?? undefined;
  } while (cursor !== undefined);
  return changes.toReversed();
}

/** Returns the oldest first. */
export async function readRenames(
  store: Pick<HistoryStore, 'changes'>,
  range: ClusterRange,
  unreadable?: UnreadableRow[],
): Promise<MemberRename[]> {
  const changes = await readChanges(store, range, ['member-renamed'], unreadable);
  if (changes.length === 0) return [];
  // A caller can join several ranges, so a removal counts even if it precedes this one.
  const earlier = await readChanges(store, { ...range, fromMs: 0 }, ['member-renamed', 'member-removed']);
  return changes.flatMap(({ atMs, before, after }) => {
    if (before === null || after === null) return [];
    const last = earlier.findLast((each) => each.atMs < atMs && each.member === before);
    return {
      atMs,
      before,
      after,
      ...(last?.kind === 'member-removed' && { namesakeRemovedAtMs: last.atMs }),
    };
  });
}

/** Returns every name that a member had in the range. */
export async function readMemberNames(
  store: Pick<HistoryStore, 'changes' | 'at'>,
  range: ClusterRange,
): Promise<string[]> {
  const [lanes, changes] = await Promise.all([
    unwrap(store.at(range.cluster, ['lane'], range.toMs - 1)),
    readChanges(store, range, ['member-renamed', 'member-removed']),
  ]);
  const former = changes.flatMap(
    ({ kind, member, before }) => (kind === 'member-renamed' ? before : member) ?? [],
  );
  return [...new Set([...lanes.flatMap(({ name }) => memberOfLane(name) ?? []), ...former])];
}

/** Both the query and the result use the names that the members had at `namedAtMs`. */
export async function readFollowedSamples(
  store: Pick<HistoryStore, 'changes' | 'samples'>,
  query: SamplesQuery,
  namedAtMs: number,
): Promise<SampleRow[]> {
  const { cluster, members, stepMs } = query;
  const renames = await readRenames(store, {
    cluster,
    fromMs: Math.min(query.fromMs, Math.floor(namedAtMs)),
    toMs: Math.max(query.toMs, Math.floor(namedAtMs) + 1),
  });
  if (renames.length === 0) return unwrap(store.samples(query));

  // The loop also visits the names that it adds.
  const related = new Set(members);
  for (const name of related)
    for (const { before, after } of renames)
      if (before === name || after === name) related.add(before).add(after);
  const rows = new Map<string, SampleRow>();
  for (const row of await unwrap(store.samples({ ...query, members: members && [...related] }))) {
    const member = followName(renames, row.member, { fromMs: row.atMs, toMs: row.atMs + stepMs }, namedAtMs);
    if (member === null || members?.includes(member) === false) continue;
    const key = `${member}\n${row.metric}\n${row.atMs}`;
    // The step of a rename has a row under each name.
    const { count = 0, sum = 0, min = Infinity, max = -Infinity } = rows.get(key) ?? {};
    rows.set(key, {
      ...row,
      member,
      count: count + row.count,
      sum: sum + row.sum,
      min: Math.min(min, row.min),
      max: Math.max(max, row.max),
    });
  }
  return [...rows.values()].toSorted((a, b) => a.atMs - b.atMs);
}
