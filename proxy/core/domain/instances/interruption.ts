/**
 * One interruption of one instance: the evidence, the disruption behind it and the state that follows. An instance
 * without a record is running or idle, as its status says.
 */

import type { Disruption } from '#core/wire/disruption.ts';
import type { InstanceProblem, InstanceRef } from '#core/wire/instance-problem.ts';
import type { InstanceReason } from '#core/wire/instance-reason.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { Member, Since } from '#core/wire/snapshot.ts';

/** `atMs` is on the member's clock and orders the events. `seenAtMs` is the time on Rollcall's clock. */
export type EventTime = { atMs: number; seenAtMs: number };

/** An operation that can stop the instance. Its result is `unknown` if it disappeared, as with its daemon. */
export type OperationEvidence = {
  id: string;
  description: string;
  by: string | null;
  atMs: number;
  result: 'running' | 'done' | 'failed' | 'unknown';
  error: string | null;
};

/** Each field keeps the latest or the first value of its kind, so the order of arrival does not matter. */
export type StopEvidence = {
  /** `isExit` is set for `instance-shutdown`. The server sends `instance-stopped` if it forced the stop. */
  stop?: EventTime & { isExit: boolean };
  /** `by` is who requested the start. `isReboot` is set for a restart that nobody requested. */
  start?: EventTime & { by?: string; isReboot?: true };
  /** A stop event with a requestor, or an operation that stops the instance. */
  requestedAtMs?: number;
  /** The requestor of that event, or of the operation whose purpose is the stop. */
  requestedBy?: string;
  /** Any other operation that was under way at the stop, or the latest attempt if the record is of a failed start. */
  operation?: OperationEvidence;
  /** An operation whose purpose is the stop. An evacuation has none. */
  stopOperationAtMs?: number;
  /** The first reading as Stopped or in Error. */
  seenDownAtMs?: number;
  /** The server intends to start the instance again. See `stoppedWithMember`. */
  withMember?: true;
};

/** The part of a member's disruption that stopped the instance, or that hides it. */
export type Attribution =
  | { kind: 'evacuation' | 'restore'; member: string; planned: boolean }
  | {
      kind: 'outage';
      member: string;
      /** The start of the member's latest outage that concerns the instance. */
      outageAtMs: number;
      /** When the instance was lost. */
      since: Since;
      /** Set if it did not survive: since when it has been down. */
      downSince?: Since;
      /** Set if the host rebooted. */
      bootAtMs?: number;
      isShutdown?: true;
    };

export type Diagnosis = Pick<InstanceProblem, 'kind' | 'since' | 'lastRunningAtMs' | 'cause' | 'operation'>;

export type IdleReason = InstanceReason | { kind: 'removed' };

/**
 * - `due`: it is not seen running, and evidence is collected until `dueAtMs`.
 * - `excused`: planned work or a running operation explains that. Without a reason, it cannot be judged yet.
 * - `down`: it has a problem.
 * - `unreadable`: requests for it hang, although its member responds.
 * - `idle`: it is no longer expected to run.
 * - `running`: it is back on the member `on`. If `since` was not observed, it was still down at `afterMs`.
 *
 * `atMs` is the time of the transition.
 */
export type InstanceState =
  | { is: 'due'; atMs: number; dueAtMs: number }
  | { is: 'excused'; reason?: InstanceReason }
  | { is: 'down' | 'unreadable'; atMs: number; diagnosis: Diagnosis }
  | { is: 'idle'; atMs: number; reason: IdleReason }
  | {
      is: 'running';
      atMs: number;
      since: Since;
      afterMs: number;
      on: string;
      result: 'keptRunning' | 'restarted' | 'healed';
    };

export type InstanceRecord = InstanceRef & {
  /** Where the instance last ran, and the member that it had been evacuated from. */
  member: string;
  origin?: string;
  /** Identifies the interruption. */
  noticedAtMs: number;
  /** The last reading as running. Null if the instance was not running, but is in Error or has failed to start. */
  lastRunningAtMs: number | null;
  /** Its start time before the interruption, which is unchanged if it kept running. */
  lastUsedAtMs: number | null;
  /** Set if it was started and stopped again unobserved, or a start failed: the last reading as down before that. */
  mayHaveRunAfterMs?: number;
  evidence: StopEvidence;
  by?: Attribution;
  state: InstanceState;
};

/** The input of `nextRecord`. */
export type InstanceObservation = {
  nowMs: number;
  /** Undefined if the instance no longer exists. */
  instance: Instance | undefined;
  /** When this reading and the previous one were requested. */
  readAtMs: number;
  previousReadAtMs: number;
  /** The member that hosts the instance now. */
  host: Member | undefined;
  disruptionOf(member: string | undefined): Disruption | undefined;
  /** False while the member list is stale. */
  canDecide: boolean;
  /** Whether the server reports a reboot from inside a virtual machine as a shutdown. */
  hidesGuestReboots: boolean;
  isLooping: boolean;
  /** Whether a start can still fail, or has just failed. The instance runs for a moment before a late failure. */
  isStartInDoubt: boolean;
  databaseGap: DatabaseGap | null;
  /** Whether the certificate sees the operations on instances. */
  seesOperations: boolean;
};

export const diagnosisOf = ({ state }: InstanceRecord): Diagnosis | undefined =>
  state.is === 'down' || state.is === 'unreadable' ? state.diagnosis : undefined;

export const isUndecided = ({ state }: InstanceRecord): boolean =>
  state.is === 'due' || state.is === 'excused';

/** Whether the state is final. A new instance can take the name of a deleted one. */
export const isFinished = ({ state }: InstanceRecord): boolean =>
  state.is === 'running' || (state.is === 'idle' && state.reason.kind === 'removed');

/** Returns null while nothing explains why the instance is not running. */
export function reasonOf({ state }: InstanceRecord): InstanceReason | null {
  const reason = 'reason' in state ? state.reason : null;
  return reason?.kind === 'removed' ? null : reason;
}

/** Returns how a problem ends for this reason. */
export function outcomeOf({ kind }: IdleReason): 'removed' | 'dismissed' | 'unmonitored' | 'stopped' {
  if (kind === 'removed' || kind === 'dismissed') return kind;
  return kind === 'unwatched' ? 'unmonitored' : 'stopped';
}

/** The last time in which the cluster database failed for longer than a handover takes. */
export type DatabaseGap = { fromMs: number; toMs: number };

/** Whether the instance is known to have gone down with its host. */
export const isByHost = ({ by }: InstanceRecord): boolean =>
  by?.kind === 'outage' && by.downSince !== undefined;

/** Whether the instance was already seen down when its host went down. The server marks the stops of a shutdown. */
export const wasDownBeforeHost = ({ by, evidence }: InstanceRecord): boolean =>
  by?.kind === 'outage' &&
  evidence.withMember === undefined &&
  (evidence.seenDownAtMs ?? Infinity) < by.outageAtMs;
