/** Counts the instances that an evacuation or restore has moved or stopped so far. */

import type { MaintenanceKind } from '#core/domain/activity/operation.ts';
import { instanceKey, isMoveCopy } from '#core/domain/instances/instance-events.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { MaintenanceProgress } from '#core/wire/maintenance.ts';

/**
 * The instances that an evacuation or restore will move, in their state at its start. Keyed by `instanceKey`.
 */
export type Baseline = ReadonlyMap<string, Instance>;

export const isActive = ({ status }: Instance): boolean => status === 'Running' || status === 'Frozen';

export function baselineOf(kind: MaintenanceKind, member: string, instances: readonly Instance[]): Baseline {
  const affected = instances.filter(({ name, location, evacuatedFrom }) =>
    kind === 'evacuate'
      ? location === member && !isMoveCopy(name)
      : location !== member && evacuatedFrom === member,
  );
  return new Map(affected.map((instance) => [instanceKey(instance), instance]));
}

export function progressOf(
  kind: MaintenanceKind,
  member: string,
  baseline: Baseline,
  instances: readonly Instance[],
): MaintenanceProgress {
  const progress = { total: baseline.size, moved: 0, stopped: 0 };
  for (const instance of instances) {
    const before = baseline.get(instanceKey(instance));
    if (before === undefined) continue;
    const isOnMember = instance.location === member;
    if (kind === 'restore') progress.moved += Number(isOnMember);
    else if (!isOnMember) progress.moved += 1;
    else if (isActive(before) && instance.status === 'Stopped') progress.stopped += 1;
  }
  return progress;
}
