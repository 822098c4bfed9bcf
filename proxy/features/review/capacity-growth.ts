/** Compares the memory and the pools of a cluster at both ends of a range. */

import { readingsOf, totalMemoryOf } from '#core/domain/members/readings.ts';
import { countsReplicas, poolSpacesOf } from '#core/domain/resources/pools.ts';
import { share } from '#core/domain/resources/usage.ts';
import type { HistoryReader } from '#core/history/history.ts';
import { MAX_SAMPLE_AGE_MS } from '#core/history/read/readings.ts';
import { unwrap } from '#core/history/read/store-reads.ts';
import type { Range } from '#core/http/request/range.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';

type Space = { used: number; total: number };

/** `pool` is null for memory. `space` leaves out the `unread` members. A local pool has a usage for each `member`. */
type Usage = {
  pool: string | null;
  member: string | null;
  space: Space | null;
  unread: string[];
  hasReplicas: boolean;
};

export type GrowthRow = Usage & { change: Space | null };

/** The times are those of the readings. Memory comes first, then the pools from the fullest down. A local pool has the figures of its fullest member. */
export type CapacityGrowth = Range & { rows: GrowthRow[] };

function usagesOf(snapshot: ClusterSnapshot): Usage[] {
  const members = snapshot.members.map((member) => ({
    ...readingsOf(member, snapshot, snapshot.observedAtMs),
    name: member.server_name,
    pools: poolSpacesOf(member.vitals),
  }));
  const unread = members.flatMap(({ name, memory }) => (memory?.isCurrent ? [] : name));
  const pools = snapshot.pools.flatMap(({ name, remote, usedBytes, totalBytes, lastReadAtMs }): Usage[] => {
    const common = { pool: name, member: null, unread: [], hasReplicas: countsReplicas(snapshot, name) };
    if (totalBytes <= 0 || lastReadAtMs !== undefined) return [{ ...common, space: null }];
    const own = members.flatMap((each) => {
      const space = each.pools.find((pool) => pool.name === name);
      return space ? [{ member: each.name, space: { used: space.usedBytes, total: space.totalBytes } }] : [];
    });
    if (remote || members.length === 1 || own.length === 0)
      return [{ ...common, space: { used: usedBytes, total: totalBytes } }];
    const others = members.flatMap((each) =>
      own.some(({ member }) => member === each.name) ? [] : each.name,
    );
    return own.map((each) => ({ ...common, ...each, unread: others }));
  });
  const usedShare = ({ space }: Usage): number => (space ? share(space.used, space.total) : 0);
  return [
    { pool: null, member: null, space: totalMemoryOf(members), unread, hasReplicas: false },
    ...pools.toSorted((a, b) => usedShare(b) - usedShare(a)),
  ];
}

/** A member that only one reading lacks, or another way of counting, would look like growth. */
function changeOf(before: Usage | undefined, after: Usage): Space | null {
  if (!before?.space || !after.space) return null;
  const hasOtherMembers = after.member === null && before.unread.join() !== after.unread.join();
  if (hasOtherMembers || before.hasReplicas !== after.hasReplicas) return null;
  return { used: after.space.used - before.space.used, total: after.space.total - before.space.total };
}

/** In a data gap, returns the last state before it. */
async function lastSeen(history: Pick<HistoryReader, 'view'>, atMs: number): Promise<ClusterSnapshot> {
  const { view, moment } = await unwrap(history.view(atMs));
  return (moment.blind ? (await unwrap(history.view(moment.blind.fromMs - 1))).view : view).snapshot;
}

/** The range must not end in the future. Call within `catchStoreErrors`. */
export async function readCapacityGrowth(
  history: Pick<HistoryReader, 'view'>,
  { fromMs, toMs }: Range,
): Promise<CapacityGrowth> {
  const end = await lastSeen(history, toMs);
  // The history begins before its first samples.
  const startMs = Math.max(fromMs, (end.recording.firstMs ?? toMs) + MAX_SAMPLE_AGE_MS);
  const start = startMs < end.observedAtMs ? await lastSeen(history, startMs) : null;
  const before = start ? usagesOf(start) : [];
  const fullest = [...Map.groupBy(usagesOf(end), ({ pool }) => pool).values()].flatMap((all) =>
    all.slice(0, 1),
  );
  return {
    fromMs: start?.observedAtMs ?? fromMs,
    toMs: end.observedAtMs,
    rows: fullest.map((each) => {
      const earlier = before.find(({ pool, member }) => pool === each.pool && member === each.member);
      return { ...each, change: changeOf(earlier, each) };
    }),
  };
}
