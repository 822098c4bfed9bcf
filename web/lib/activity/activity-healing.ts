/** Replaces the traces of healing, which resemble those of an operator's evacuation, with one entry. */

import { healedInstances } from '~domain/activity/healing.ts';
import { MIGRATED, instanceOf } from '~domain/instances/instance-events.ts';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import { MAINTENANCE_PHASES, isMaintenanceStart } from '~domain/maintenance/maintenance.ts';
import { MINUTE_MS, SECOND_MS } from '~domain/time.ts';
import type { RecordedChange } from '~wire/change.ts';
import type { RecordedEvent } from '~wire/event.ts';
import type { MaintenanceGroup } from './maintenance-activity.ts';

/** `instances` are the qualified names of those that were seen running on other members. */
export type Healing = { first: RecordedChange; last: RecordedChange; instances: string[] };

/** How long before Rollcall sees an instance running its move can have begun. */
const MOVE_MS = 5 * MINUTE_MS;
/** An event has the time of the member's clock, and the one that ends healing follows the last start. */
const TOLERANCE_MS = 10 * SECOND_MS;

/** `changes` must be sorted newest first. */
export function groupHealing(changes: readonly RecordedChange[]): Healing[] {
  const healings: Healing[] = [];
  for (const change of changes.filter(({ kind }) => kind === 'healing').toReversed()) {
    const instances = healedInstances(change);
    const open = healings.findLast(({ last }) => last.member === change.member);
    if (open === undefined || instances.length === 0)
      healings.push({ first: change, last: change, instances });
    else Object.assign(open, { last: change, instances: [...open.instances, ...instances] });
  }
  return healings;
}

export function isHealingEvent(event: RecordedEvent, { first, last, instances }: Healing): boolean {
  const { action, subject, location, atMs } = event;
  if (atMs < first.atMs - MOVE_MS) return false;
  if (action === 'cluster-member-healed') return subject === first.member;
  const instance = instanceOf(event);
  return (
    (action === MIGRATED || (action === 'instance-started' && location !== first.member)) &&
    atMs <= last.atMs + TOLERANCE_MS &&
    instance !== null &&
    instances.includes(qualifiedName(instance))
  );
}

/** Incus 7 shows the status Evacuating during healing too, which is logged as an evacuation. */
export const isHealingEvacuation = ({ first, last }: MaintenanceGroup, healing: Healing): boolean =>
  first.member === healing.first.member &&
  first.after === MAINTENANCE_PHASES.evacuate.running &&
  first.atMs <= healing.first.atMs &&
  (isMaintenanceStart(last) || last.atMs >= healing.first.atMs);
