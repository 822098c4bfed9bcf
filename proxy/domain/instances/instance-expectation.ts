/**
 * Compares an instance's expected state with the observed one. An instance that was running is expected to run
 * until a user stops or deletes it, or dismisses its problem. Everything else only excuses it for a time.
 */
import type { InstanceProblem, InstanceRef } from '../../wire/instance-problem.ts';
import type { Instance } from '../../wire/instance.ts';
import type { ClusterSnapshot, Member, Since } from '../../wire/snapshot.ts';
import { stopsInstance } from './instance-requests.ts';
import { UNKNOWN } from './instance.ts';
import { evacuationBehind, isEvacuatedByOperator, runningMaintenance } from '../maintenance/maintenance.ts';
import type { MaintenanceKind } from '../activity/operation.ts';
import { downSince } from '../problems/phrases.ts';
import { HOUR_MS, MINUTE_MS } from '../time.ts';
import { unreachableSinceMs } from './unknown-instances.ts';

/**
 * A host shutdown sends the same event as a stop from inside. It differs only in `volatile.last_state.power`,
 * which the server sets shortly after the event.
 */
export const CONFIRM_STOP_MS = 1500;
/** A list can show a stop before its event arrives. */
const LATE_EVENT_MS = 5000;
/** Changes from one data gap are noticed up to this far apart, in any order. */
const SAME_POLL_MS = 10_000;
/** An instance can be in Error briefly while it starts or stops. */
const CONFIRM_ERROR_MS = 10_000;
/** LXD reports a virtual machine that reboots from inside as stopped until it has started again. */
const GUEST_REBOOT_MS = 15_000;
/** A daemon responds to requests while it is still starting its instances, one after another. */
const AUTOSTART_MS = 30_000;
/** If a member still responds this long after it stopped its instances, its restart was too short to observe. */
const SHUTDOWN_MS = 5 * MINUTE_MS;
/** An instance in a restart loop is expected to start again. */
const LOOP_PAUSE_MS = 30_000;
/** An evacuation or restore that hangs must not excuse an instance forever. */
const MAINTENANCE_MS = HOUR_MS;

/** An instance that is not seen in its expected state. All other instances are expected to stay as they are. */
export type Absence = InstanceRef & {
  /** Where the instance last ran. */
  member: string;
  /**
   * - `exit`: a shutdown event had no requestor.
   * - `server`: the server stopped the instance, which it also does when its host shuts down.
   * - `unobserved`: there was no event.
   */
  cause: 'exit' | 'server' | 'unobserved';
  noticedAtMs: number;
  /** The time of the event, or else of the last reading. Null if the instance is in Error but was not running. */
  lastRunningAtMs: number | null;
  /** The instance's start time before the absence. It is unchanged if the instance kept running. */
  lastUsedAtMs?: number | null;
  /** Set once the instance's member was unreachable or has restarted. */
  outage?: { member: string; since: Since };
  /** Set if an operator's work stopped the instance. `parked` means that it then waited for the restore. */
  work?: { member: string; kind: MaintenanceKind; failed?: boolean; parked?: boolean };
};

export type InstanceObservation = {
  instance: Instance;
  /** The member that hosts the instance now. */
  member: Member;
  members: ReadonlyMap<string, Member>;
  snapshot: ClusterSnapshot;
};

const RUNNING: ReadonlySet<string> = new Set(['Running', 'Ready', 'Frozen', 'Freezing', 'Thawed']);
export const isRunningStatus = (status: string): boolean => RUNNING.has(status);

/** The server lists the instances of an offline member as Error. Healing hides that the member is offline. */
export const isUnreadable = ({ instance: { status }, member }: InstanceObservation): boolean =>
  status === UNKNOWN ||
  (status === 'Error' && (member.status === 'Offline' || member.evacuatedBy !== undefined));

export function missingResource({ instance, member }: InstanceObservation): InstanceProblem['needs'] {
  const { pools, networks, project } = instance;
  const found = member.unavailable?.find((resource) =>
    resource.kind === 'pool'
      ? pools?.includes(resource.name)
      : (resource.project ?? project) === project && networks?.includes(resource.name),
  );
  return found && { kind: found.kind, name: found.name };
}

export const bootedAtMs = ({ vitals: { stateAtMs, uptimeS } }: Member): number | null =>
  stateAtMs === null || uptimeS === null ? null : Math.round(stateAtMs - uptimeS * 1000);

/** The latest time at which the member's daemon may have started. An evacuation changes the status without a restart. */
function returnedAtMs(member: Member): number {
  const isEvacuation = member.status !== 'Online' && member.maintenance?.kind === 'evacuate';
  return Math.max(
    member.probe.since.atMs,
    isEvacuation ? 0 : member.statusSince.atMs,
    bootedAtMs(member) ?? 0,
  );
}

const stoppedSince = ({ cause, noticedAtMs, lastRunningAtMs }: Absence): Since =>
  cause === 'unobserved'
    ? { atMs: noticedAtMs, witnessed: false }
    : { atMs: Math.min(noticedAtMs, lastRunningAtMs ?? noticedAtMs), witnessed: true };

function findWork(absence: Absence, { instance, members }: InstanceObservation): Absence['work'] {
  const origin = members.get(instance.evacuatedFrom ?? instance.location);
  if (origin !== undefined && runningMaintenance(origin) === 'restore')
    return { member: origin.server_name, kind: 'restore' };
  const home = members.get(absence.member);
  if (home === undefined || home.evacuatedBy !== undefined) return undefined;
  // The member failed before its evacuation reached the instance.
  const result = evacuationBehind(home)?.state;
  if (absence.outage !== undefined && (result === 'failed' || result === 'unknown')) return undefined;
  // An evacuation does not turn an earlier outage into planned downtime.
  const lost = absence.outage?.since;
  const workAtMs = home.maintenance?.startedAtMs ?? home.statusSince.atMs;
  if (lost !== undefined && lost.atMs + (lost.witnessed ? 0 : SAME_POLL_MS) < workAtMs) return undefined;
  // An exit before the evacuation is unplanned. Only an operation's start time uses the same clock as the event.
  const isExact = home.maintenance !== undefined && home.maintenance.id === home.maintenance.operation;
  const hasExited = absence.cause === 'exit' && !instance.stoppedWithMember;
  if (isExact && hasExited && (absence.lastRunningAtMs ?? Infinity) < workAtMs) return undefined;
  // An instance that an evacuation left running can still fail later, which only its event can show.
  const isLater =
    hasExited && absence.noticedAtMs > (home.maintenance?.endedAtMs ?? home.statusSince.atMs + SHUTDOWN_MS);
  const isEvacuation = home.maintenance?.kind === 'evacuate' || isEvacuatedByOperator(home);
  return runningMaintenance(home) === 'evacuate' || (isEvacuation && !isLater)
    ? { member: absence.member, kind: 'evacuate' }
    : undefined;
}

/** Keeps the result of the work, which the member shows only briefly. */
function followWork(work: NonNullable<Absence['work']>, owner: Member): NonNullable<Absence['work']> {
  const { maintenance, status } = owner;
  const running = runningMaintenance(owner);
  if (running !== null) return { ...work, kind: running, failed: false };
  // A request that the server rejected has no operation and changed nothing.
  const attempt =
    maintenance?.kind === 'restore' || status !== 'Evacuated' ? maintenance : evacuationBehind(owner);
  if (attempt?.state === 'failed' && (attempt.operation !== null || !work.parked))
    return { ...work, kind: attempt.kind, failed: true };
  if (work.failed) return work;
  if (isEvacuatedByOperator(owner)) return { ...work, parked: true };
  return work.parked ? { ...work, kind: 'restore' } : work;
}

/** Adds the outage or the work that explains an absence. */
export function withCircumstances(absence: Absence, observed: InstanceObservation): Absence {
  const { instance, member, members, snapshot } = observed;
  if (absence.lastRunningAtMs === null) return absence;
  // Events keep the old name of a renamed member.
  if (!members.has(absence.member))
    return withCircumstances({ ...absence, member: instance.location }, observed);
  if (isUnreadable(observed)) {
    if (absence.outage !== undefined || absence.work !== undefined) return absence;
    // A member that fails only because of a certificate has no outage.
    if (['untrusted', 'pin-mismatch'].includes(member.probe.failure?.kind ?? '')) return absence;
    const lost = downSince(member);
    const isLostSince =
      absence.cause === 'unobserved' && lost && lost.atMs > snapshot.observedAtMs - MINUTE_MS;
    return {
      ...absence,
      outage: { member: absence.member, since: isLostSince ? lost : stoppedSince(absence) },
    };
  }
  const work = absence.work ?? findWork(absence, observed);
  if (work === undefined) return absence;
  return { ...absence, work: followWork(work, members.get(work.member) ?? member) };
}

type Diagnosis = Pick<InstanceProblem, 'kind' | 'since' | 'lastRunningAtMs' | 'cause'>;

/** The problem to report if the instance is still down at `dueAtMs`. It is null for a requested stop. */
type Deadline = { dueAtMs: number; problem: Diagnosis | null; isBooting?: boolean };

export type Allowances = {
  /** When the instance was last excused, or else when this process first compared it. */
  excusedAtMs: number;
  /** When the member last started an absent instance. */
  busyAtMs: number;
  /** The longest `boot.autostart.delay` among the member's running instances. */
  bootDelayMs(): number;
  isLooping: boolean;
};

/** Whether the instance cannot be judged now, or is down as planned. */
export function isExcused(absence: Absence, observed: InstanceObservation): boolean {
  const { member, members, snapshot } = observed;
  const { work, noticedAtMs, lastRunningAtMs } = absence;
  if (isUnreadable(observed) || member.status === 'Offline' || member.status === 'Blocked') return true;
  // A member that only Rollcall cannot reach still reports its instances through the other members.
  if ((unreachableSinceMs(member) ?? -Infinity) >= noticedAtMs) return true;
  if (lastRunningAtMs === null) return member.status !== 'Online' || missingResource(observed) !== undefined;
  if (work === undefined) return false;
  const owner = members.get(work.member) ?? member;
  if (runningMaintenance(owner) === null) return !work.failed && isEvacuatedByOperator(owner);
  const startedAtMs = Math.max(noticedAtMs, owner.maintenance?.startedAtMs ?? owner.statusSince.atMs);
  return snapshot.observedAtMs - startedAtMs < MAINTENANCE_MS;
}

function afterHostOutage(
  absence: Absence,
  observed: InstanceObservation,
  allowed: Allowances,
): Deadline | null {
  const { instance, member, members, snapshot } = observed;
  const { cause, noticedAtMs, outage } = absence;
  const lastRunningAtMs = absence.lastRunningAtMs ?? noticedAtMs;
  const isHealed = members.get(absence.member)?.evacuatedBy !== undefined;
  // A stop event can precede the member's first probe. That probe is not evidence of a restart.
  const isFirstProbe =
    outage === undefined &&
    noticedAtMs >= snapshot.watchedSinceMs &&
    !member.probe.since.witnessed &&
    member.probe.since.atMs > noticedAtMs;
  const hasRestarted =
    cause === 'unobserved'
      ? outage !== undefined && (bootedAtMs(member) ?? 0) > lastRunningAtMs
      : (isFirstProbe ? (bootedAtMs(member) ?? 0) : returnedAtMs(member)) > noticedAtMs;
  const wentDownWithHost = instance.stoppedWithMember === true || hasRestarted;
  if (!wentDownWithHost && !isHealed) return null;
  const backAtMs = Math.max(returnedAtMs(member), snapshot.watchedSinceMs);
  const isBack =
    outage !== undefined || isHealed || backAtMs > (cause === 'unobserved' ? lastRunningAtMs : noticedAtMs);
  return {
    dueAtMs:
      Math.max(backAtMs, allowed.excusedAtMs, allowed.busyAtMs) +
      (isBack ? AUTOSTART_MS + allowed.bootDelayMs() : SHUTDOWN_MS),
    isBooting: isBack,
    problem: {
      kind: 'not-restarted',
      // If only the daemon was down, the instance stopped at an unknown time during the outage.
      ...(wentDownWithHost || cause !== 'unobserved'
        ? { since: outage?.since ?? stoppedSince(absence) }
        : { since: { atMs: allowed.excusedAtMs, witnessed: false }, lastRunningAtMs }),
      cause: { kind: isHealed ? 'healing' : 'outage', member: absence.member },
    },
  };
}

/** Applies to an instance that is neither running nor excused. */
export function deadlineOf(absence: Absence, observed: InstanceObservation, allowed: Allowances): Deadline {
  const { instance, member, snapshot } = observed;
  const { cause, noticedAtMs, lastRunningAtMs, outage, work } = absence;
  const { excusedAtMs, busyAtMs } = allowed;
  const since = stoppedSince(absence);
  const requested = { dueAtMs: noticedAtMs + CONFIRM_STOP_MS, problem: null };
  if (instance.status === 'Error')
    return {
      dueAtMs: Math.max(excusedAtMs, returnedAtMs(member)) + CONFIRM_ERROR_MS,
      problem: {
        kind: 'error',
        since: outage?.since ?? since,
        ...(outage && { cause: { kind: 'outage', member: outage.member } }),
      },
    };
  if (lastRunningAtMs === null || instance.ephemeral) return requested;
  if (work !== undefined && (outage === undefined || work.parked || work.kind === 'evacuate'))
    return {
      dueAtMs: work.failed ? excusedAtMs + CONFIRM_STOP_MS : Math.max(excusedAtMs, busyAtMs) + AUTOSTART_MS,
      problem: {
        kind: 'stopped',
        // The time until the restore was planned downtime.
        since: work.parked ? { atMs: excusedAtMs, witnessed: member.statusSince.witnessed } : since,
        cause: { kind: work.kind, member: work.member, ...(work.failed && { failed: true }) },
      },
    };
  // Only a user moves an instance away from a member that is in service.
  if (
    instance.location !== absence.member &&
    outage === undefined &&
    instance.evacuatedFrom !== absence.member
  )
    return requested;
  const afterOutage = afterHostOutage(absence, observed, allowed);
  if (afterOutage !== null) return afterOutage;
  if (cause === 'server') return requested;

  const mayReboot =
    instance.type === 'virtual-machine' && (cause !== 'exit' || snapshot.cluster.product !== 'incus');
  const pauseMs = allowed.isLooping ? LOOP_PAUSE_MS : mayReboot ? GUEST_REBOOT_MS : 0;
  if (cause === 'exit')
    return { dueAtMs: noticedAtMs + Math.max(CONFIRM_STOP_MS, pauseMs), problem: { kind: 'stopped', since } };
  const isRequested = snapshot.operations.some(
    (operation) => stopsInstance(operation, absence) && (operation.updatedAtMs ?? 0) >= lastRunningAtMs,
  );
  if (isRequested) return requested;
  return {
    dueAtMs: excusedAtMs + Math.max(LATE_EVENT_MS, pauseMs),
    problem: {
      kind: 'stopped',
      since: outage ? { atMs: excusedAtMs, witnessed: false } : since,
      lastRunningAtMs,
    },
  };
}
