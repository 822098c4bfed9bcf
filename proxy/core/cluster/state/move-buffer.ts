/**
 * Briefly delays the events of an instance move, so that the move can be reported as one event with its
 * target.
 */

import { MAX_EVENTS } from '#core/domain/activity/limits.ts';
import { MIGRATED, instanceKey, instanceOf, isMoveCopy } from '#core/domain/instances/instance-events.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { Instance } from '#core/wire/instance.ts';

const MAX_DELAY_MS = 3000;

export type MoveBuffer = {
  /** Takes the new events, oldest first, and returns those that are ready to publish. */
  pass(
    events: readonly LifecycleEvent[],
    instances: readonly Instance[] | null,
    nowMs: number,
    readAtMs: (instance: InstanceRef) => number,
  ): LifecycleEvent[];
};

/** `isMoving` tells whether an operation may still change the instance's location. */
export function createMoveBuffer(isMoving: (instance: InstanceRef) => boolean = () => false): MoveBuffer {
  let waiting: { event: LifecycleEvent; sinceMs: number }[] = [];
  /** Names of the temporary instance copies that LXD 5.0 creates during a move. */
  const copies = new Set<string>();

  const trackCopies = ({ action, subject, previousName }: LifecycleEvent): void => {
    if (action === 'instance-created' && isMoveCopy(subject)) copies.add(subject);
    if (action === 'instance-deleted') copies.delete(subject);
    if (previousName !== undefined) copies.delete(previousName);
  };

  return {
    pass(events, instances, nowMs, readAtMs) {
      events.forEach(trackCopies);
      const queue = [...waiting, ...events.map((event) => ({ event, sinceMs: nowMs }))];
      const hasMoves = queue.some(({ event }) => event.action === MIGRATED);
      const listed = new Map((hasMoves ? (instances ?? []) : []).map((each) => [instanceKey(each), each]));
      waiting = [];
      return queue.flatMap(({ event, sinceMs }) => {
        const instance = instanceOf(event);
        if (instance === null) return event;
        // A migration event names only the source member. The target member appears in the instance list
        // shortly afterwards.
        const found = event.action === MIGRATED ? listed.get(instanceKey(instance)) : undefined;
        const location = found?.location;
        if (location !== undefined && location !== event.location) return { ...event, movedTo: location };
        // A deleted instance may have been moved: LXD 5.0 deletes the original and then renames its temporary
        // copy.
        const mayBeMove = event.action === 'instance-deleted' && copies.size > 0;
        const canWait = nowMs - sinceMs < MAX_DELAY_MS && waiting.length < MAX_EVENTS;
        // Incus also sends the event for the source of a copy, which stays where it is.
        const hasStayed = found && event.maintenanceOf === undefined && readAtMs(instance) > sinceMs;
        if (!canWait && hasStayed && !isMoving(instance)) return [];
        if (!canWait || (location === undefined && !mayBeMove)) return event;
        waiting.push({ event, sinceMs });
        return [];
      });
    },
  };
}
