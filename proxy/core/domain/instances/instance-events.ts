/** Interprets lifecycle events of instances. Each server version reports a move differently. */

import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { Occurrence } from '#core/wire/occurrence.ts';
import { FORCED_STOP_MS } from '../server-timings.ts';
import { MINUTE_MS } from '../time.ts';

type InstanceName = Pick<Instance, 'project' | 'name'>;

export const MIGRATED = 'instance-migrated';
export const STOP_EVENTS: ReadonlySet<string> = new Set(['instance-shutdown', 'instance-stopped']);

/**
 * Matches the temporary name that LXD 5.0 uses to move an instance: it creates a copy, deletes the original
 * and renames the copy.
 */
export const isMoveCopy = (name: string): boolean => /^(?:lxd-)?move-of-[0-9a-f-]{36}$/.test(name);

export const instanceKey = ({ project, name }: InstanceName): string => JSON.stringify([project, name]);

/**
 * Returns the instance that an event refers to, or null for other entities, including instance snapshots and
 * files.
 */
export const instanceOf = ({ source, subject, project }: LifecycleEvent): InstanceName | null =>
  /^\/1\.0\/instances\/[^/]+$/.test(source) ? { project: project ?? 'default', name: subject } : null;

/** Returns the distinct instances in the events, for use with `instanceLabel`. */
export function instancesIn(events: readonly LifecycleEvent[]): InstanceName[] {
  const instances = events.flatMap((event) => instanceOf(event) ?? []);
  return [...new Map(instances.map((instance) => [instanceKey(instance), instance])).values()];
}

/** The maximum time between two events that belong to the same instance move. */
const SAME_MOVE_MS = MINUTE_MS;

/** A forced stop freezes a container first, so that it cannot fork. */
const FREEZE_EVENTS: ReadonlySet<string> = new Set(['instance-paused', 'instance-resumed']);

/**
 * Replaces the events of each move with one `instance-migrated` event whose `location` is the source and whose `movedTo` is
 * the target, as far as they are known. Drops the freeze that is part of a forced stop. Other events are returned as they are, in the same order.
 */
export function foldMoves<T extends LifecycleEvent>(events: readonly T[]): T[] {
  const replacements = findMoves(events);
  return events.flatMap((event) => (replacements.has(event) ? (replacements.get(event) ?? []) : event));
}

/** Like `foldMoves`, but for events loaded from the history. */
export function foldMoveOccurrences(occurrences: readonly Occurrence[]): Occurrence[] {
  const replacements = findMoves(
    occurrences.flatMap((each) => (each.kind === 'lifecycle' ? each.event : [])),
  );
  return occurrences.flatMap((each): Occurrence[] => {
    if (each.kind !== 'lifecycle' || !replacements.has(each.event)) return [each];
    const event = replacements.get(each.event) ?? null;
    return event === null ? [] : [{ ...each, member: event.location ?? each.member, event }];
  });
}

/** Maps each event of a move to its replacement, or to null if it is dropped. */
function findMoves<T extends LifecycleEvent>(events: readonly T[]): Map<T, T | null> {
  const replacements = new Map<T, T | null>();
  const latestByInstance = new Map<string, T>();
  const freezes = new Map<string, T[]>();
  /**
   * Tracks the project and member of each temporary copy. This identifies moves in events stored by older
   * Rollcall versions, which lack `previousName`.
   */
  const transfers = new Set<string>();
  for (const event of events.toSorted((a, b) => a.atMs - b.atMs)) {
    const instance = instanceOf(event);
    if (instance === null) continue;
    const { action, location, previousName } = event;
    const transfer = JSON.stringify([instance.project, location]);
    if (isMoveCopy(instance.name)) {
      replacements.set(event, null);
      if (action === 'instance-created') transfers.add(transfer);
      if (action === 'instance-deleted') transfers.delete(transfer);
      continue;
    }
    const latest = latestByInstance.get(instanceKey(instance));
    const before = latest !== undefined && event.atMs - latest.atMs <= SAME_MOVE_MS ? latest : null;
    latestByInstance.set(instanceKey(instance), event);
    if (FREEZE_EVENTS.has(action))
      freezes.set(instanceKey(instance), [...(freezes.get(instanceKey(instance)) ?? []), event]);
    else if (STOP_EVENTS.has(action) || action === 'instance-restarted')
      for (const freeze of freezes.get(instanceKey(instance)) ?? [])
        if (event.atMs - freeze.atMs <= FORCED_STOP_MS) replacements.set(freeze, null);
    if (location === null) continue;
    if (action === 'instance-started' && before?.action === MIGRATED && before.movedTo === undefined) {
      if (before.location !== location) replacements.set(before, { ...before, movedTo: location });
    } else if (action === 'instance-renamed') {
      const deletion = before?.action === 'instance-deleted' ? before : null;
      const isMove =
        previousName === undefined ? deletion !== null && transfers.has(transfer) : isMoveCopy(previousName);
      if (!isMove) continue;
      transfers.delete(transfer);
      if (deletion !== null) replacements.set(deletion, null);
      const source = deletion?.location ?? null;
      replacements.set(event, {
        ...deletion,
        ...event,
        action: MIGRATED,
        location: source,
        movedTo: location,
      });
    }
  }
  return replacements;
}

/** Returns the phrase that follows the instance name, such as `moved to node-3`. */
export const describeMove = ({ movedTo, location }: LifecycleEvent): string =>
  movedTo !== undefined ? `moved to ${movedTo}` : location === null ? 'moved' : `moved from ${location}`;

/** The age of a deleted instance shows whether it was a job, even if the event of its creation was missed. */
export function withCreationTime(
  event: LifecycleEvent,
  instances: readonly Instance[] | null,
): LifecycleEvent {
  const deleted = event.action === 'instance-deleted' ? instanceOf(event) : null;
  const found =
    deleted && instances?.find(({ name, project }) => name === deleted.name && project === deleted.project);
  return found?.createdAtMs ? { ...event, createdAtMs: found.createdAtMs } : event;
}
