/** Decides which downtime a rolling maintenance run explains, and describes the run. */

import type {
  EndedMaintenanceRun,
  HostDowntime,
  MaintenanceSummary,
} from '#core/wire/maintenance-summary.ts';
import type { ClusterSnapshot, Member, SnapshotFrame } from '#core/wire/snapshot.ts';
import { MINUTE_MS } from '../time.ts';

export type RunState = Pick<SnapshotFrame, 'maintenanceRun' | 'endedMaintenanceRun'>;

/** Long enough for a server that updates its firmware while it reboots. */
export const MAX_REBOOT_MS = 30 * MINUTE_MS;

/** Whether the run has handed its current member over to the operator, who may turn it off. */
export const allowsDowntime = ({ step, hold }: MaintenanceSummary): boolean =>
  step === 'ready' || step === 'returning' || hold !== undefined;

/** Whether the run has started to change its current member. */
export const isWorkingOnMember = (run: MaintenanceSummary): boolean =>
  allowsDowntime(run) || run.step === 'evacuating' || run.step === 'restoring' || run.step === 'verifying';

export type UnplannedDowntime = 'evacuating' | 'restoring' | 'overdue' | 'aborted';

/**
 * Returns why an evacuation by a run does not excuse the member's downtime. Returns null if it does, or if no
 * run evacuated the member.
 */
export function unplannedDowntime(
  { server_name: name, probe, maintenance, statusSince, disruption }: Member,
  { maintenanceRun: run, endedMaintenanceRun: ended }: RunState,
  nowMs: number,
): UnplannedDowntime | null {
  const overdue = probe.state !== 'answering' && nowMs - probe.since.atMs > MAX_REBOOT_MS ? 'overdue' : null;
  if (run?.member === name && isWorkingOnMember(run)) {
    if (!allowsDowntime(run)) return run.step === 'evacuating' ? 'evacuating' : 'restoring';
    return overdue;
  }
  if (ended?.interrupted !== name) return null;
  // An abort does not make the reboot a failure that the operator began while the run allowed it.
  const outage = disruption?.phase === 'away' ? disruption.outage : undefined;
  if (outage?.planned && outage.since.atMs <= ended.endedAtMs) return overdue;
  // An evacuation that started after the abort is the operator's own.
  const evacuatedAtMs = maintenance?.kind === 'evacuate' ? maintenance.startedAtMs : statusSince.atMs;
  return evacuatedAtMs <= ended.endedAtMs ? 'aborted' : null;
}

/** Whether the operator may take the current member's host down now. */
const isReleased = ({ step, pause, hold }: MaintenanceSummary): boolean =>
  step === 'ready' && pause === null && hold === undefined;

function hostDowntime(run: MaintenanceSummary, member: Member, nowMs: number): HostDowntime | null {
  const { phase, outage } = member.disruption ?? {};
  if (outage === undefined || (phase !== 'away' && phase !== 'starting')) return null;
  if (outage.backAtMs === null)
    return unplannedDowntime(member, { maintenanceRun: run }, nowMs) === 'overdue' ? 'overdue' : 'down';
  // A daemon can restart during an update. The reboot is then still to come.
  return outage.backAtMs >= run.stepSinceMs && outage.rebooted !== false ? 'back' : null;
}

/** Adds what the snapshot shows about the current member's host. The run itself only learns of its return. */
export function withHost(
  run: MaintenanceSummary,
  { cluster, members, observedAtMs }: Pick<ClusterSnapshot, 'cluster' | 'members' | 'observedAtMs'>,
): MaintenanceSummary {
  const member = members.find(({ server_name }) => server_name === run.member);
  const host = member && isReleased(run) ? hostDowntime(run, member, observedAtMs) : null;
  const isOwnHost = cluster.ownHost?.member === run.member;
  return host === null && !isOwnHost
    ? run
    : { ...run, ...(host && { host }), ...(isOwnHost && { isOwnHost }) };
}

/**
 * Returns the member whose maintenance explains why Rollcall has been unreachable for `absentMs`, or null. `run`
 * is the last known state.
 */
export const ownHostInMaintenance = (run: MaintenanceSummary | undefined, absentMs: number): string | null =>
  run?.isOwnHost === true && isReleased(run) && absentMs <= MAX_REBOOT_MS ? run.member : null;

export const HOST_LABELS: Readonly<Record<HostDowntime, string>> = {
  down: 'down, as planned',
  overdue: 'down for longer than planned',
  back: 'responding again',
};

export const STEP_LABELS = {
  waiting: 'waiting',
  gates: 'checking gates',
  evacuating: 'evacuating',
  ready: 'ready for maintenance',
  returning: 'waiting for its return',
  restoring: 'restoring',
  verifying: 'verifying',
  done: 'done',
  skipped: 'skipped',
} as const;

const PAUSE_LABELS = {
  operator: 'paused',
  gate: 'paused at a gate',
  failure: 'paused after a failure',
  blocked: 'paused by an upgrade',
} as const;

/** Returns text such as `Maintenance: node-3, 2 of 5`. */
export const describeRunPosition = ({ member, position, total }: MaintenanceSummary): string =>
  `Maintenance: ${member}, ${position} of ${total}`;

/** Returns why the evacuated member must not be rebooted, or null if no gate has failed. */
export const holdReason = ({ hold }: Pick<MaintenanceSummary, 'hold'>): string | null => hold?.reason ?? null;

/** Returns why the run needs attention, or null if it does not. The server's error is left to the run's page. */
export function runWarning(run: Pick<MaintenanceSummary, 'hold' | 'pause' | 'step'>): string | null {
  if (run.pause?.error === undefined) return holdReason(run) ?? run.pause?.message ?? null;
  return run.step === 'evacuating' ? 'The evacuation did not complete.' : 'The restore did not complete.';
}

export function describeRunStep(run: MaintenanceSummary): string {
  if (holdReason(run) !== null) return 'do not reboot';
  if (run.host !== undefined) return HOST_LABELS[run.host];
  return run.pause === null ? STEP_LABELS[run.step] : PAUSE_LABELS[run.pause.kind];
}

/** Returns text such as `4 of 5 members done, 1 skipped`. */
export const describeRunResult = ({ done, total, skipped, interrupted }: EndedMaintenanceRun): string =>
  [
    `${done} of ${total} ${total === 1 ? 'member' : 'members'} done`,
    ...(skipped > 0 ? [`${skipped} skipped`] : []),
    ...(interrupted === null ? [] : [`${interrupted} interrupted`]),
  ].join(', ');
