/** Decides whether an instance that is no longer running has a problem. */
import type { LifecycleEvent } from '../wire/event.ts';
import type { InstanceProblem, InstanceRef } from '../wire/instance-problem.ts';
import type { Instance } from '../wire/instance.ts';
import type { Operation } from '../wire/operation.ts';
import type { ClusterSnapshot, Member } from '../wire/snapshot.ts';
import { isFresh } from './freshness.ts';
import { UNKNOWN } from './instance.ts';
import { isFinal, maintenanceOf } from './operation.ts';
import { MINUTE_MS } from './time.ts';
import { unreachableSinceMs } from './unknown-instances.ts';

/**
 * A host shutdown sends the same event as a stop from inside. It differs only in `volatile.last_state.power`,
 * which the server sets shortly after the event.
 */
const CONFIRM_STOP_MS = 1500;
/** A list can show a stop before its event arrives. */
const LATE_EVENT_MS = 5000;
/** An instance can be in Error briefly while it starts or stops. */
const CONFIRM_ERROR_MS = 10_000;
/** A daemon responds to requests while it is still starting its instances, one after another. */
const AUTOSTART_MS = 30_000;
/** If a member still responds this long after it stopped its instances, its restart was too short to observe. */
const SHUTDOWN_MS = 5 * MINUTE_MS;
/** An instance in a restart loop is expected to start again. */
const LOOP_PAUSE_MS = 30_000;

/**
 * An instance that stopped or failed, and that has not been assessed yet.
 * - `exit`: a shutdown event had no requestor.
 * - `server`: the server stopped the instance, which it also does when its host shuts down.
 * - `unobserved`: there was no event.
 */
export type PendingStop = InstanceRef & {
  member: string;
  cause: 'exit' | 'server' | 'unobserved';
  noticedAtMs: number;
  /** The time of the event, or else of the last reading. Null if the instance was not running. */
  lastRunningAtMs: number | null;
};

const RUNNING: ReadonlySet<string> = new Set(['Running', 'Ready', 'Frozen', 'Freezing', 'Thawed']);
export const isRunningStatus = (status: string): boolean => RUNNING.has(status);

/** Depending on the server version, an event without a request has no requestor or one with empty fields. */
export const hasRequestor = ({ requestor }: LifecycleEvent): boolean =>
  requestor !== null && requestor.username + requestor.protocol + requestor.address !== '';

/** Operations that can stop an instance. Others, such as a command or a backup, do not explain a stop. */
const STOPPING_OPERATION =
  /^(?:Stopping|Restarting|Deleting|Rebuilding|Moving|(?:Live[- ]m|M)igrating) (?:instance|container)$|^Restoring (?:instance )?snapshot$/;

function stopsInstance(operation: Operation, { project, name }: InstanceRef): boolean {
  if (!STOPPING_OPERATION.test(operation.description)) return false;
  // The operation list of LXD 5.0 omits the project.
  if (operation.project !== undefined && operation.project !== project) return false;
  return operation.subjects.some((path) => path.split('/')[3] === encodeURIComponent(name));
}

/** Whether a running operation explains why the instance stopped. */
export const isStoppedByOperation = (
  instance: InstanceRef & Pick<Instance, 'location' | 'evacuatedFrom'>,
  operations: readonly Operation[],
): boolean =>
  operations.some((operation) => {
    if (isFinal(operation)) return false;
    const maintenance = maintenanceOf(operation);
    if (maintenance === null) return stopsInstance(operation, instance);
    return (
      maintenance.member === (maintenance.kind === 'evacuate' ? instance.location : instance.evacuatedFrom)
    );
  });

export const needsUnavailableResource = ({ pools, networks, project }: Instance, member: Member): boolean =>
  member.unavailable?.some((resource) =>
    resource.kind === 'pool'
      ? pools?.includes(resource.name)
      : (resource.project ?? project) === project && networks?.includes(resource.name),
  ) === true;

/** The latest time at which the member's daemon may have started. */
function returnedAtMs({ probe, statusSince, vitals }: Member): number {
  const { stateAtMs, uptimeS } = vitals;
  const bootAtMs = stateAtMs === null || uptimeS === null ? 0 : Math.round(stateAtMs - uptimeS * 1000);
  return Math.max(probe.since.atMs, statusSince.atMs, bootAtMs);
}

/** An instance that an evacuation left running can still fail later, which only its event can show. */
function isPartOfMaintenance(
  { cause, noticedAtMs }: PendingStop,
  instance: Instance,
  member: Member,
): boolean {
  const { status, statusSince, maintenance } = member;
  if (maintenance?.state === 'running' || status === 'Evacuating' || status === 'Restoring') return true;
  if (status !== 'Evacuated') return false;
  const endedAtMs = maintenance?.endedAtMs ?? statusSince.atMs + SHUTDOWN_MS;
  return cause !== 'exit' || instance.stoppedWithMember === true || noticedAtMs <= endedAtMs;
}

export type StopContext = {
  instance: Instance;
  /** When the request that returned `instance` was sent. */
  readAtMs: number;
  member: Member;
  snapshot: ClusterSnapshot;
  /** When the member last started or stopped an instance on its own, or the instance was last unable to start. */
  busyAtMs: number;
  isLooping: boolean;
};

export type NewProblem = Pick<InstanceProblem, 'kind' | 'since' | 'lastRunningAtMs'>;

/**
 * - `expected`: there is no problem.
 * - `blocked`: the instance belongs to a problem of its member, or the member's state is unknown.
 * - `read`: the decision needs a newer reading of the instance.
 */
export type StopOutcome =
  | { kind: 'expected' | 'blocked' | 'read' }
  | { kind: 'wait'; untilMs: number }
  | { kind: 'problem'; problem: NewProblem };

export function assessStop(stop: PendingStop, context: StopContext): StopOutcome {
  const { instance, readAtMs, member, snapshot } = context;
  const { parts, observedAtMs: nowMs } = snapshot;
  if (instance.ephemeral && instance.status !== 'Error') return { kind: 'expected' };
  if (parts.members.status === 'pending' || !isFresh(parts.members, snapshot, nowMs))
    return { kind: 'blocked' };
  if (instance.location !== stop.member || isPartOfMaintenance(stop, instance, member))
    return { kind: 'expected' };
  if (instance.status === UNKNOWN || (member.status !== 'Online' && member.status !== 'Evacuated'))
    return { kind: 'blocked' };

  const isCurrent = stop.cause === 'unobserved' || readAtMs >= stop.noticedAtMs + CONFIRM_STOP_MS;
  if (isRunningStatus(instance.status) && isCurrent) return { kind: 'expected' };
  // A member that only Rollcall cannot reach still reports its instances through the other members.
  const unreachableMs = unreachableSinceMs(member);
  if (unreachableMs !== null && (unreachableMs >= stop.noticedAtMs || instance.stoppedWithMember))
    return { kind: 'blocked' };
  if (needsUnavailableResource(instance, member)) return { kind: 'blocked' };

  const { dueAtMs, problem } = isCurrent
    ? diagnose(stop, context)
    : { dueAtMs: stop.noticedAtMs + CONFIRM_STOP_MS, problem: null };
  if (nowMs < dueAtMs) return { kind: 'wait', untilMs: dueAtMs };
  if (readAtMs < dueAtMs || !['Stopped', 'Error'].includes(instance.status)) return { kind: 'read' };
  return problem === null ? { kind: 'expected' } : { kind: 'problem', problem };
}

/** Returns the problem that the instance has if it is still in the same state at `dueAtMs`. */
function diagnose(
  { cause, noticedAtMs, lastRunningAtMs, ...ref }: PendingStop,
  { instance, member, snapshot, busyAtMs, isLooping }: StopContext,
): { dueAtMs: number; problem: NewProblem | null } {
  const returnedMs = returnedAtMs(member);
  const noticed = { atMs: noticedAtMs, witnessed: false };
  if (instance.status === 'Error')
    return {
      dueAtMs: Math.max(noticedAtMs, returnedMs) + CONFIRM_ERROR_MS,
      problem: { kind: 'error', since: noticed },
    };
  if (lastRunningAtMs === null) return { dueAtMs: noticedAtMs, problem: null };

  if (instance.stoppedWithMember || (cause !== 'unobserved' && returnedMs > noticedAtMs)) {
    const backAtMs = Math.max(returnedMs, snapshot.watchedSinceMs);
    const isBack = backAtMs > (cause === 'unobserved' ? lastRunningAtMs : noticedAtMs);
    const since = isBack
      ? { atMs: backAtMs, witnessed: lastRunningAtMs >= snapshot.watchedSinceMs }
      : noticed;
    return {
      dueAtMs: Math.max(since.atMs, busyAtMs) + (isBack ? AUTOSTART_MS : SHUTDOWN_MS),
      problem: { kind: 'not-restarted', since },
    };
  }
  if (cause === 'server') return { dueAtMs: noticedAtMs, problem: null };
  const pauseMs = isLooping ? LOOP_PAUSE_MS : 0;
  if (cause === 'exit')
    return {
      dueAtMs: noticedAtMs + Math.max(CONFIRM_STOP_MS, pauseMs),
      problem: { kind: 'stopped', since: { atMs: lastRunningAtMs, witnessed: true } },
    };
  const isRequested = snapshot.operations.some(
    (operation) => stopsInstance(operation, ref) && (operation.updatedAtMs ?? 0) >= lastRunningAtMs,
  );
  if (isRequested) return { dueAtMs: noticedAtMs, problem: null };
  return {
    dueAtMs: noticedAtMs + Math.max(LATE_EVENT_MS, pauseMs),
    problem: { kind: 'stopped', since: noticed, lastRunningAtMs },
  };
}
