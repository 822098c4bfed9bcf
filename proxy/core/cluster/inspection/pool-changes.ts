/** Notices when the sizes in a pool have become outdated. */

import { isReadable } from '#core/domain/members/member-status.ts';
import { openWithCode } from '#core/domain/problems/record.ts';
import { poolSpacesOf } from '#core/domain/resources/pools.ts';
import { SECOND_MS } from '#core/domain/time.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';

/** A change by this share of the pool's capacity is a jump. */
const JUMP_SHARE = 0.05;
/** A file system can take 30 s to account for a write, so each change is reported twice. */
const REPEAT_MS = 35 * SECOND_MS;

/** `member` is empty for a shared pool. */
export type PoolPlace = { pool: string; member: string };

type Mark = PoolPlace & { usedBytes: number; state: string; repeatAtMs: number | null };

export const placeOf = ({ pools }: ClusterSnapshot, pool: string, member: string): PoolPlace => ({
  pool,
  member: pools.some(({ name, remote }) => name === pool && remote === true) ? '' : member,
});

export const placeKey = ({ pool, member }: PoolPlace): string => `${pool}/${member}`;

/** The returned function gives the keys of the pools that have jumped or passed a threshold since their last report. */
export function createPoolChanges(): (snapshot: ClusterSnapshot, nowMs: number) => Set<string> {
  let marks = new Map<string, Mark>();
  return (snapshot, nowMs) => {
    const states = new Map(
      openWithCode('pool-full', snapshot).map(({ subject, level, params }) => [
        placeKey({ pool: subject.name ?? '', member: subject.member ?? '' }),
        `${level} ${params.isOutOfSpace}`,
      ]),
    );
    const [previous, changed] = [marks, new Set<string>()];
    marks = new Map();
    for (const { server_name, vitals, probe, status } of snapshot.members)
      for (const { name, usedBytes, totalBytes } of poolSpacesOf(vitals)) {
        const place = placeOf(snapshot, name, server_name);
        const key = placeKey(place);
        // A member that is down keeps an old reading of a shared pool.
        if (marks.has(key) || (place.member === '' && !isReadable({ probe, status }))) continue;
        const current = { ...place, usedBytes, state: states.get(key) ?? '', repeatAtMs: null };
        const mark = previous.get(key) ?? current;
        const hasChanged =
          mark.state !== current.state || Math.abs(usedBytes - mark.usedBytes) >= JUMP_SHARE * totalBytes;
        const isRepeated = mark.repeatAtMs !== null && nowMs >= mark.repeatAtMs;
        if (hasChanged || isRepeated) changed.add(key);
        if (hasChanged) marks.set(key, { ...current, repeatAtMs: nowMs + REPEAT_MS });
        else marks.set(key, isRepeated ? current : mark);
      }
    return changed;
  };
}
