/** Reduces lifecycle events, oldest first, to one line for each thing that was done. */

import { distinctActivity } from '#core/domain/activity/distinct.ts';
import { hasNoEffect } from '#core/domain/activity/format-event.ts';
import { actorOf } from '#core/domain/activity/operator.ts';
import { groupInherited } from '#core/domain/edits/echoes.ts';
import { PROFILE_UPDATED, coincidesWith, isInherited } from '#core/domain/edits/edit-events.ts';
import { MIGRATED, STOP_EVENTS } from '#core/domain/instances/instance-events.ts';
import { hasRequestor, instanceNamesOf, hasSucceeded } from '#core/domain/instances/instance-requests.ts';
import { decodePathSegment } from '#core/domain/text/path-segment.ts';
import { MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Operation } from '#core/wire/operation.ts';

/** Newest first. */
export type EventGroup = [LifecycleEvent, ...LifecycleEvent[]];

const SAME_COMMAND_MS = 10 * SECOND_MS;
/** These include a stop before them or a start after them. */
const COMPOUND_EVENTS: ReadonlySet<string> = new Set([
  MIGRATED,
  'instance-created',
  'instance-deleted',
  'instance-restarted',
  'instance-restored',
]);

export const entityOf = ({ project, source }: LifecycleEvent): string => `${project ?? 'default'} ${source}`;

/** The differences of such an edit are in the events of the instances. */
export const isBareProfileEdit = ({ action, edit }: LifecycleEvent): boolean =>
  action === PROFILE_UPDATED && edit === undefined;

/** A rebuild sends no event, so its operation stands in for one. */
export function rebuildsOf(operations: readonly Operation[]): LifecycleEvent[] {
  return operations.flatMap((operation) => {
    const {
      description,
      createdAtMs,
      project = 'default',
      location,
      requestor: username,
      requestorName,
    } = operation;
    const [name] = instanceNamesOf(operation);
    if (description !== 'Rebuilding instance' || !hasSucceeded(operation) || !name || createdAtMs === null)
      return [];
    return {
      atMs: createdAtMs,
      action: 'instance-rebuilt',
      source: `/1.0/instances/${name}`,
      subject: decodePathSegment(name),
      project,
      location: location || null,
      requestor: username === null ? null : { username, protocol: '', address: '' },
      ...(requestorName !== undefined && { requestorName }),
    };
  });
}

/** The server also sends the event for an edit of a profile that it rejects. No instance is then updated. */
export function withoutRejectedEdits(events: readonly LifecycleEvent[]): LifecycleEvent[] {
  const uncompared = events.filter(({ action, edit }) => action === 'instance-updated' && edit === undefined);
  const inherited = events.filter(isInherited);
  const hasEffect = (event: LifecycleEvent): boolean =>
    event.edit === undefined
      ? uncompared.some(({ atMs }) => Math.abs(atMs - event.atMs) <= SAME_COMMAND_MS) ||
        inherited.some((each) => coincidesWith(each, event))
      : !hasNoEffect(event);
  return events.filter((event) => event.action !== PROFILE_UPDATED || hasEffect(event));
}

export function withoutSideEffects(all: readonly LifecycleEvent[]): LifecycleEvent[] {
  const { events } = distinctActivity([], all);
  // An edit without an event has no certain place in the order.
  const ordered = events.filter(({ sinceMs }) => sinceMs === undefined);
  const sideEffects = [...Map.groupBy(ordered, entityOf).values()].flatMap((own) =>
    own.filter((event, index) => {
      const isPartOf = (other: LifecycleEvent | undefined): boolean =>
        other !== undefined &&
        COMPOUND_EVENTS.has(other.action) &&
        Math.abs(other.atMs - event.atMs) <= MINUTE_MS;
      if (event.action === 'instance-started') return isPartOf(own[index - 1]);
      if (!STOP_EVENTS.has(event.action)) return false;
      // A last stop that nobody requested is how a crash or the shutdown of a host begins.
      return index === own.length - 1 ? !hasRequestor(event) : isPartOf(own[index + 1]);
    }),
  );
  const omitted = new Set(sideEffects);
  return events.filter((event) => !omitted.has(event));
}

/** Joins what one user did to several instances at once, or to the same ones repeatedly. Of edits, only those of a profile are repetitions. */
export function groupEvents(events: readonly LifecycleEvent[]): EventGroup[] {
  const alike = Map.groupBy(events.filter((event) => !isInherited(event)).toReversed(), (event) =>
    JSON.stringify([event.action, actorOf(event), event.movedTo, event.edit, event.sinceMs]),
  );
  const commands = [...alike.values()].flatMap((own) => {
    const groups = new Map<string, EventGroup>();
    const all = new Set<EventGroup>();
    for (const [index, event] of own.entries()) {
      const later = own[index - 1];
      const command =
        later && later.atMs - event.atMs <= SAME_COMMAND_MS ? groups.get(entityOf(later)) : undefined;
      const isDistinct =
        event.action.endsWith('-updated') && !hasNoEffect(event) && !isBareProfileEdit(event);
      const repeated = isDistinct ? undefined : groups.get(entityOf(event));
      const joined = repeated ?? (groups.get(entityOf(event)) === command ? undefined : command);
      joined?.push(event);
      const group = joined ?? [event];
      groups.set(entityOf(event), group);
      all.add(group);
    }
    return [...all];
  });
  return [...commands, ...groupInherited(events)];
}
