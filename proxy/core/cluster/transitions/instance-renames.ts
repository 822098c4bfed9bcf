/** Finds the instances that have a new name or project, by comparing consecutive lists. */

import { indexByIdentity, isMovedTwin } from '#core/domain/instances/identity.ts';
import { isMoveCopy } from '#core/domain/instances/instance-events.ts';
import { UNKNOWN, instanceId } from '#core/domain/instances/instance.ts';
import { HOUR_MS } from '#core/domain/time.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import type { Readings } from './open-interruptions.ts';

/** Keyed by `instanceId`. */
type Listed = ReadonlyMap<string, MonitoredInstance>;

/** `readAtMs` is when `from` was read. */
export type Rename = { from: MonitoredInstance; to: MonitoredInstance; readAtMs: number };

export type Renames = {
  compare(previous: Readings, current: Listed, nowMs: number): Rename[];
  /** Whether the instance has left the list recently, and has not returned under this name. */
  hasLeft(id: string): boolean;
};

/** Lists the last reading of each renamed instance under its new name, so that a stop before the rename is found. */
export function underNewNames(previous: Readings, renames: readonly Rename[]): Readings {
  if (renames.length === 0) return previous;
  const added = new Map(
    renames.filter(({ to }) => !previous.byId.has(instanceId(to))).map((each) => [instanceId(each.to), each]),
  );
  const byId = new Map(previous.byId);
  for (const [id, { from, to }] of added) byId.set(id, { ...from, project: to.project, name: to.name });
  return { byId, readAtMs: (id) => added.get(id)?.readAtMs ?? previous.readAtMs(id) };
}

/**
 * A move to another pool copies the stopped instance with its UUID, and then deletes the original. An imported backup
 * keeps the creation time, and an ordinary copy starts with a UUID of its own. `lxc copy --refresh` looks like a move
 * in the lists, but its original is not deleted by a migration.
 */
const mayBeMoving = (original: MonitoredInstance, copy: MonitoredInstance): boolean =>
  original.uuid !== undefined &&
  original.uuid === copy.uuid &&
  original.createdAtMs !== null &&
  copy.createdAtMs !== null &&
  copy.createdAtMs > original.createdAtMs;

/** An original that is Unknown may already have been deleted. */
const areInSeparateUse = (original: MonitoredInstance, copy: MonitoredInstance): boolean =>
  original.status !== UNKNOWN &&
  [original, copy].some(({ status }) => status === 'Running' || status === 'Frozen');

/** The old name can leave the list before the new one appears, as with the two reads after a rename event. */
export function trackRenames(isMigrating: (instance: MonitoredInstance) => boolean): Renames {
  const gone = new Map<
    string,
    { instance: MonitoredInstance; readAtMs: number; atMs: number; isRenamed: boolean }
  >();
  /** The originals of each instance that may be the target of a move in progress. All are values of `instanceId`. */
  const moves = new Map<string, string[]>();

  const updateMoves = (previous: Listed, current: Listed): void => {
    // The first list does not show how a twin got its UUID.
    const added = previous.size === 0 ? [] : [...current].filter(([id]) => !previous.has(id));
    const byUuid = Map.groupBy(added.length > 0 ? current.values() : [], ({ uuid }) => uuid);
    for (const [id, copy] of added) {
      const originals = byUuid.get(copy.uuid)?.filter((each) => mayBeMoving(each, copy)) ?? [];
      moves.set(id, originals.map(instanceId));
    }
    for (const [id, originalIds] of moves) {
      const copy = current.get(id);
      const remaining = originalIds.filter((originalId) => {
        const original = current.get(originalId);
        // Keep the move for the comparison in which its original leaves the list.
        return (
          copy !== undefined && (original ? !areInSeparateUse(original, copy) : previous.has(originalId))
        );
      });
      if (remaining.length > 0) moves.set(id, remaining);
      else moves.delete(id);
    }
  };

  return {
    hasLeft: (id) => gone.has(id),
    compare({ byId: previous, readAtMs }, current, nowMs) {
      updateMoves(previous, current);
      for (const [id, { atMs }] of gone)
        if (current.has(id) || Math.abs(nowMs - atMs) > HOUR_MS) gone.delete(id);
      const left = [...previous].filter(([id, { name }]) => !current.has(id) && !isMoveCopy(name));
      for (const [id, instance] of left)
        gone.set(id, { instance, readAtMs: readAtMs(id), atMs: nowMs, isRenamed: false });
      if (gone.size === 0) return [];
      const listed = [...current.values()].filter(({ name }) => !isMoveCopy(name));
      const added = new Set(listed.filter((each) => !previous.has(instanceId(each))));
      if (left.length + added.size === 0) return [];

      const findSame = indexByIdentity(listed, (each) => each);
      const successorOf = (old: MonitoredInstance): MonitoredInstance[] => {
        const twins = findSame(old);
        const same = twins.filter((each) => added.has(each) || isMovedTwin(old, each));
        if (same.length > 0 || old.createdAtMs === null) return same;
        const targets = twins.filter((each) => moves.get(instanceId(each))?.includes(instanceId(old)));
        if (targets.length > 0 && isMigrating(old)) return targets;
        // An offline member's instances are listed without an identity, so match by project and member.
        const isNeighbor = ({ project, location }: MonitoredInstance): boolean =>
          project === old.project && location === old.location;
        const [only, other] = left.filter(([, each]) => isNeighbor(each));
        return only?.[1] === old && !other
          ? [...added].filter((each) => each.createdAtMs === null && isNeighbor(each))
          : [];
      };
      return [...gone.values()].flatMap((entry) => {
        const [to, other] = entry.isRenamed ? [] : successorOf(entry.instance);
        if (to === undefined || other !== undefined) return [];
        entry.isRenamed = true;
        moves.delete(instanceId(to));
        return { from: entry.instance, to, readAtMs: entry.readAtMs };
      });
    },
  };
}
