/** Interprets the maintenance state of a member. */
import type { Change } from '../wire/change.ts';
import type { Maintenance } from '../wire/maintenance.ts';
import type { Member } from '../wire/snapshot.ts';
import type { MaintenanceKind } from './operation.ts';

/** The cluster heals a member no sooner than this after it went silent (the lowest `cluster.offline_threshold`). */
const EARLIEST_HEALING_MS = 10_000;
const CLOCK_SKEW_MS = 60_000;

export function runningMaintenance({ maintenance, status }: Member): MaintenanceKind | null {
  if (maintenance?.state === 'running') return maintenance.kind;
  // History from earlier versions has only the status.
  return status === 'Evacuating' ? 'evacuate' : status === 'Restoring' ? 'restore' : null;
}

/** The evacuation that gave an Evacuated member its status. Null if it was not observed. */
export function evacuationBehind({ maintenance, statusSince }: Member): Maintenance | null {
  if (maintenance?.kind !== 'evacuate') return null;
  // Evacuating an already evacuated member fails and changes nothing.
  const isRedundant =
    maintenance.state === 'failed' && statusSince.atMs < maintenance.startedAtMs - CLOCK_SKEW_MS;
  return isRedundant ? null : maintenance;
}

/** The member is Evacuated, but instances still run on it, or may because the evacuation did not succeed. */
export function isEvacuationIncomplete(member: Member): boolean {
  const { status, maintenance, leftRunning } = member;
  if (status !== 'Evacuated' || maintenance?.state === 'running') return false;
  if (leftRunning !== undefined) return leftRunning > 0;
  const evacuation = evacuationBehind(member);
  // An operation disappears without a result when the daemon crashes partway.
  return evacuation?.state === 'failed' || (evacuation?.state === 'unknown' && evacuation.operation !== null);
}

/** An operator evacuated the member, and it became unreachable after that. */
export function isDownForMaintenance(member: Member): boolean {
  const { status, statusSince, probe, evacuatedBy, maintenance } = member;
  if (status !== 'Evacuated' || probe.state !== 'silent' || evacuatedBy !== undefined) return false;
  if (maintenance?.state === 'running' || isEvacuationIncomplete(member)) return false;
  // Not every certificate receives the healing event, but a healed member always went silent first.
  return statusSince.atMs - probe.since.atMs < EARLIEST_HEALING_MS;
}

/** The `after` values of changes of kind `maintenance`. They are stored, so they must not be reworded. */
export const MAINTENANCE_PHASES = {
  evacuate: {
    running: 'evacuation started',
    done: 'evacuation finished',
    failed: 'evacuation failed',
    unknown: 'evacuation ended, result unknown',
  },
  restore: {
    running: 'restore started',
    done: 'restore finished',
    failed: 'restore failed',
    unknown: 'restore ended, result unknown',
  },
} as const satisfies Record<MaintenanceKind, Record<Maintenance['state'], string>>;

export const isMaintenanceStart = ({ kind, after }: Change): boolean =>
  kind === 'maintenance' && Object.values(MAINTENANCE_PHASES).some(({ running }) => running === after);

export const isMaintenanceFailure = ({ kind, after }: Change): boolean =>
  kind === 'maintenance' && Object.values(MAINTENANCE_PHASES).some(({ failed }) => failed === after);
