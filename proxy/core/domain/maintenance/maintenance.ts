import type { Disruption } from '#core/wire/disruption.ts';
import type { Maintenance } from '#core/wire/maintenance.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
import type { MaintenanceKind } from '../activity/operation.ts';
import { isPartitioned, shapeOf } from '../members/member-status.ts';
import { CLOCK_SKEW_MS, EARLIEST_HEALING_MS } from '../server-timings.ts';
import { type RunState, unplannedDowntime } from './maintenance-run.ts';

export function runningMaintenance({ maintenance, status }: Member): MaintenanceKind | null {
  if (maintenance?.state === 'running') return maintenance.kind;
  return status === 'Evacuating' ? 'evacuate' : status === 'Restoring' ? 'restore' : null;
}

/**
 * Returns the evacuation that put the member in the Evacuated state, or null if Rollcall did not observe it.
 */
export function evacuationBehind({ maintenance, statusSince }: Member): Maintenance | null {
  if (maintenance?.kind !== 'evacuate') return null;
  // Evacuating an already evacuated member fails and changes nothing.
  const isRedundant =
    maintenance.state === 'failed' && statusSince.atMs < maintenance.startedAtMs - CLOCK_SKEW_MS;
  return isRedundant ? null : maintenance;
}

/**
 * Whether an Evacuated member still has running instances, or might have because the evacuation did not
 * succeed.
 */
export function isEvacuationIncomplete(member: Member): boolean {
  const { status, maintenance, leftRunning } = member;
  if (status !== 'Evacuated' || maintenance?.state === 'running') return false;
  if (leftRunning !== undefined) return leftRunning > 0;
  const evacuation = evacuationBehind(member);
  // If the daemon crashes during an evacuation, the operation disappears and its state becomes `unknown`.
  return evacuation?.state === 'failed' || (evacuation?.state === 'unknown' && evacuation.operation !== null);
}

/** Evacuations belong to no project, so a certificate that is restricted to projects may not see them. */
export const isDeniedOperations = ({ rings: slowPolls, trust }: ClusterSnapshot): boolean =>
  slowPolls.operations.status === 'refused' ||
  (trust.grant?.kind === 'restricted' && trust.grant.scriptlet !== true);

/** Whether the member became unreachable after an operator evacuated it, which indicates planned downtime. */
export function isDownForMaintenance(member: Member, runs: RunState, nowMs: number): boolean {
  const { status, probe, evacuatedBy, maintenance } = member;
  const isAbsent = probe.state === 'silent' || isPartitioned(member);
  if (status !== 'Evacuated' || !isAbsent || evacuatedBy !== undefined) return false;
  if (maintenance?.state === 'running' || isEvacuationIncomplete(member)) return false;
  if (unplannedDowntime(member, runs, nowMs) !== null) return false;
  const { disruption } = member;
  return disruption
    ? disruption.cause === 'evacuation' && !disruption.work?.failed
    : wasUpAtEvacuation(member);
}

/** Healing evacuates a member only after it has been unreachable for a while. */
export const wasUpAtEvacuation = ({ probe, statusSince }: Member): boolean =>
  probe.state !== 'silent' || statusSince.atMs - probe.since.atMs < EARLIEST_HEALING_MS;

/**
 * The values of `Change.after` for maintenance changes. Do not reword them, because they are stored in the
 * history.
 */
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

export const isOutOfService = (
  name: string | null,
  { parked: outOfService }: Pick<ClusterSnapshot, 'parked'>,
): boolean => outOfService?.names.some((each) => each === name) ?? false;

export const isEvacuatedByOperator = ({ status, evacuatedBy }: Member): boolean =>
  shapeOf(status) === 'evacuated' && evacuatedBy === undefined;

/** Identifies one disruption, so that its dismissal does not hide a later one of the same member. */
export const disruptionId = (member: string, { since }: Disruption): string => `${member}@${since.atMs}`;

/** Returns the error of the member's failed work. A retry that the server rejects must not replace the recorded one. */
export function workErrorOf(
  member: Member | undefined,
  { problems = [] }: ClusterSnapshot,
): { workError?: string } {
  const recorded = problems.find(
    ({ subject, params, end }) =>
      params.workError && !end && (params.causeMember ?? subject.member) === member?.server_name,
  );
  const workError = recorded?.params.workError ?? member?.maintenance?.error?.replaceAll(/\s+/g, ' ').trim();
  return workError ? { workError } : {};
}

/** LXD rejects the evacuation of an evacuated member, and a restore does not start an instance whose start has failed. */
export const stepsToEvacuateAgain = (member: string): string =>
  `Fix the cause, restore ${member} and start any instance that stays stopped. Then evacuate it again.`;

/** The change that begins an evacuation or restore is stored with its author in its note. */
export const formatStartNote = (by: string): string => `by ${by}`;
export const parseStartNote = (note: string | null): string | null => note?.match(/^by (.+)/)?.[1] ?? null;
