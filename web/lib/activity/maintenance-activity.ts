/** Groups the changes and events of each evacuation or restore into one activity entry. */

import { type NearbyInstances, nameOf } from '~domain/activity/format-event.ts';
import {
  MIGRATED,
  STOP_EVENTS,
  describeMove,
  instanceKey,
  instanceOf,
} from '~domain/instances/instance-events.ts';
import { isMaintenanceStart } from '~domain/maintenance/maintenance.ts';
import type { RecordedChange } from '~wire/change.ts';
import type { RecordedEvent } from '~wire/event.ts';
import type { InstanceRef } from '~wire/instance-problem.ts';

export type MaintenanceGroup = {
  /**
   * The changes that started and ended the maintenance. Both are the same change if it is still running or if
   * its start is no longer in the list.
   */
  first: RecordedChange;
  last: RecordedChange;
  /** Oldest first. */
  events: RecordedEvent[];
};

const oldestFirst = (a: { atMs: number; id: number }, b: { atMs: number; id: number }): number =>
  a.atMs - b.atMs || a.id - b.id;

/**
 * Groups changes and events by evacuation or restore. Events that belong to no group are returned in
 * `ungrouped`.
 */
export function groupMaintenance(
  changes: readonly RecordedChange[],
  events: readonly RecordedEvent[],
): { groups: MaintenanceGroup[]; ungrouped: RecordedEvent[] } {
  const groups: MaintenanceGroup[] = [];
  for (const change of changes.filter(({ kind }) => kind === 'maintenance').toSorted(oldestFirst)) {
    const latest = groups.findLast(({ last }) => last.member === change.member);
    if (latest !== undefined && isMaintenanceStart(latest.last) && !isMaintenanceStart(change))
      latest.last = change;
    else groups.push({ first: change, last: change, events: [] });
  }
  const ungrouped: RecordedEvent[] = [];
  for (const event of events.toSorted(oldestFirst)) {
    const group = groups.find(
      ({ last }) =>
        last.member === event.maintenanceOf && (isMaintenanceStart(last) || last.atMs >= event.atMs),
    );
    (group?.events ?? ungrouped).push(event);
  }
  return { groups, ungrouped };
}

type InstanceStep = { key: string; instance: InstanceRef | null; label: string; outcome: string };

/** Returns the net effect on each instance. For example, a stop, a move and a restart count as one move. */
export function instanceSteps(events: readonly RecordedEvent[], nearby: NearbyInstances): InstanceStep[] {
  const byInstance = Map.groupBy(events, (event) => {
    const instance = instanceOf(event);
    return instance === null ? null : instanceKey(instance);
  });
  return [...byInstance].flatMap(([key, own]) => {
    const last = own.at(-1);
    return key === null || last === undefined
      ? []
      : { key, instance: instanceOf(last), label: nameOf(last, nearby), outcome: outcomeOf(own, last) };
  });
}

function outcomeOf(events: readonly RecordedEvent[], last: RecordedEvent): string {
  // Stopping an ephemeral instance deletes it, and the two events come in either order.
  if (events.some(({ action }) => action === 'instance-deleted')) return 'deleted';
  const wasStopped = events.some(({ action }) => STOP_EVENTS.has(action));
  const isStarted = last.action === 'instance-started';
  const move = events.findLast(({ action }) => action === MIGRATED);
  if (move !== undefined) {
    if (wasStopped === isStarted) return describeMove(move);
    return wasStopped ? `stopped and ${describeMove(move)}` : `${describeMove(move)} and started`;
  }
  if (STOP_EVENTS.has(last.action)) return 'stopped';
  return wasStopped && isStarted ? 'restarted' : last.action.replace('instance-', '');
}
