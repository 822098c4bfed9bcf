/** Reduces lifecycle events, oldest first, to one line for each thing that was done. */

import { distinctActivity } from '../../../core/domain/activity/distinct.ts';
import { describeEvents, nameOf } from '../../../core/domain/activity/format-event.ts';
import { actorOf } from '../../../core/domain/activity/operator.ts';
import { MIGRATED, STOP_EVENTS, instanceOf } from '../../../core/domain/instances/instance-events.ts';
import { hasRequestor, indexOperations } from '../../../core/domain/instances/instance-requests.ts';
import { nameList } from '../../../core/domain/problems/phrases.ts';
import { leading } from '../../../core/domain/text/clause.ts';
import { MINUTE_MS, SECOND_MS } from '../../../core/domain/time.ts';
import type { LifecycleEvent } from '../../../core/wire/event.ts';
import type { Occurrence } from '../../../core/wire/occurrence.ts';
import { COPY_EVENT } from './concerns.ts';

/** Newest first. */
type EventGroup = [LifecycleEvent, ...LifecycleEvent[]];

const SAME_COMMAND_MS = 10 * SECOND_MS;
/** These include a stop before them or a start after them. */
const COMPOUND_EVENTS: ReadonlySet<string> = new Set([
  MIGRATED,
  'instance-created',
  'instance-deleted',
  'instance-restarted',
  'instance-restored',
]);

const entityOf = ({ project, source }: LifecycleEvent): string => `${project ?? 'default'} ${source}`;

/** LXD 6.9 names the requestor of a move only in its operation. */
export function withMoveRequestors(
  events: readonly LifecycleEvent[],
  moves: readonly Occurrence[],
): LifecycleEvent[] {
  const operationsOf = indexOperations(
    moves.flatMap((each) => (each.kind === 'operation' ? each.operation : [])),
  );
  return events.map((event) => {
    const instance = instanceOf(event);
    if (
      event.action !== MIGRATED ||
      instance === null ||
      hasRequestor(event) ||
      event.maintenanceOf !== undefined
    )
      return event;
    // The user's operation is the oldest. The members start others for each other.
    const [operation] = operationsOf(instance)
      .filter(
        ({ updatedAtMs }) => updatedAtMs !== null && Math.abs(updatedAtMs - event.atMs) <= SAME_COMMAND_MS,
      )
      .toSorted((a, b) => (a.createdAtMs ?? 0) - (b.createdAtMs ?? 0));
    const username = operation?.requestor;
    return username ? { ...event, requestor: { username, protocol: '', address: '' } } : event;
  });
}

/** Some storage drivers freeze an instance for a snapshot or backup. A freeze that did not end is kept. */
export function withoutCopyFreezes(events: readonly LifecycleEvent[]): LifecycleEvent[] {
  const ownerOf = (event: LifecycleEvent): string => entityOf(event).split('/', 4).join('/');
  const freezes = [...Map.groupBy(events, ownerOf).values()].flatMap((own) => {
    const copies = own.filter(({ action }) => COPY_EVENT.test(action));
    const others = own.filter(({ action }) => !COPY_EVENT.test(action));
    return others.flatMap((pause, index) => {
      const resume = others[index + 1];
      if (pause.action !== 'instance-paused' || resume?.action !== 'instance-resumed') return [];
      // A copy during the freeze found the instance paused by someone else.
      const isForCopy = copies.some(({ atMs }) =>
        [pause.atMs - atMs, atMs - resume.atMs].some((gapMs) => gapMs >= 0 && gapMs <= SAME_COMMAND_MS),
      );
      return isForCopy ? [pause, resume] : [];
    });
  });
  const omitted = new Set(freezes);
  return events.filter((event) => !omitted.has(event));
}

export function withoutSideEffects(all: readonly LifecycleEvent[]): LifecycleEvent[] {
  const { events } = distinctActivity([], all);
  const sideEffects = [...Map.groupBy(events, entityOf).values()].flatMap((own) =>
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

/** Joins what one user did to several instances at once, or to the same ones repeatedly. */
export function groupEvents(events: readonly LifecycleEvent[]): EventGroup[] {
  const alike = Map.groupBy(events.toReversed(), (event) =>
    JSON.stringify([event.action, actorOf(event), event.movedTo]),
  );
  return [...alike.values()].flatMap((own) => {
    const groups = new Map<string, EventGroup>();
    for (const [index, event] of own.entries()) {
      const later = own[index - 1];
      const command =
        later && later.atMs - event.atMs <= SAME_COMMAND_MS ? groups.get(entityOf(later)) : undefined;
      const group = groups.get(entityOf(event)) ?? command;
      group?.push(event);
      groups.set(entityOf(event), group ?? [event]);
    }
    return [...new Set(groups.values())];
  });
}

/** Returns a line such as `render changed by ana` or `3 instances started (db, mail and web)`. */
export function describeGroup(group: EventGroup): string {
  const { before, name, after } = describeEvents(group);
  const actor = actorOf(group[0]);
  const names = [...new Set(group.map((event) => nameOf(event)))].toSorted();
  const words = [before, name, after, actor && `by ${actor}`, names.length > 1 && `(${nameList(names)})`];
  return leading({ text: words.filter(Boolean).join(' '), startsWithName: before === '' });
}
