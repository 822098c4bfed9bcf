/** Collects the events, operations and readings that are evidence of why an instance stopped. */

import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { Operation } from '#core/wire/operation.ts';
import { isFinal } from '../activity/operation.ts';
import { actorOf, requestorLabel, actorOfOperation } from '../activity/operator.ts';
import { GRACE_MS } from '../disruptions/grace.ts';
import {
  hasRequestor,
  hasSucceeded,
  isEffectiveStop,
  isPlainStop,
  isStart,
  isStopRequest,
  operationNoun,
} from './instance-requests.ts';
import {
  type InstanceRecord,
  type OperationEvidence,
  type StopEvidence,
  isUndecided,
} from './interruption.ts';

const later = <T extends { atMs: number }>(known: T | undefined, next: T): T =>
  known !== undefined && known.atMs > next.atMs ? known : next;

/** Takes a stop, start or restart. */
export function withEvent(evidence: StopEvidence, event: LifecycleEvent, nowMs: number): StopEvidence {
  const { action, atMs } = event;
  // The event's own time is more exact, unless the clocks differ.
  const time = { atMs, seenAtMs: atMs <= nowMs && nowMs - atMs < GRACE_MS.lateEvent ? atMs : nowMs };
  const by = actorOf(event);
  if (action === 'instance-started' || action === 'instance-restarted') {
    const isReboot = action === 'instance-restarted' && !hasRequestor(event);
    const start = { ...time, ...(by !== null && { by }), ...(isReboot && { isReboot }) };
    return { ...evidence, start: later(evidence.start, start) };
  }
  return {
    ...evidence,
    stop: later(evidence.stop, { ...time, isExit: action === 'instance-shutdown' }),
    ...(hasRequestor(event) && { requestedAtMs: Math.max(evidence.requestedAtMs ?? 0, atMs) }),
    ...(by !== null && { requestedBy: by }),
  };
}

/** The first event of a user arrives before Rollcall has looked up their name. */
export function withActorName(evidence: StopEvidence, label: string, name: string): StopEvidence {
  const { requestedBy, start, operation } = evidence;
  if (requestedBy !== label && start?.by !== label && operation?.by !== label) return evidence;
  return {
    ...evidence,
    ...(requestedBy === label && { requestedBy: name }),
    ...(start?.by === label && { start: { ...start, by: name } }),
    ...(operation?.by === label && { operation: { ...operation, by: name } }),
  };
}

/** Whether the operation was under way when the instance stopped. It can end before the stop event is sent. */
function coversStop(
  { evidence, lastUsedAtMs, lastRunningAtMs }: InstanceRecord,
  operation: Operation,
): boolean {
  const atMs = operation.createdAtMs ?? 0;
  const stoppedAtMs = evidence.stop?.seenAtMs ?? evidence.seenDownAtMs;
  if (stoppedAtMs === undefined || atMs > Math.max(stoppedAtMs, evidence.stop?.atMs ?? 0)) return false;
  if (!isFinal(operation) || operation.id === evidence.operation?.id) return true;
  if (atMs < (lastUsedAtMs ?? 0)) return false;
  if (isEffectiveStop(operation)) return true;
  // `updated_at` can be earlier than the end of an operation, so a failure counts for as long as it is listed.
  if (!isStopRequest(operation) && !hasSucceeded(operation) && evidence.stop === undefined) return true;
  return (operation.updatedAtMs ?? 0) + GRACE_MS.stop >= (evidence.stop?.seenAtMs ?? lastRunningAtMs ?? 0);
}

export function toEvidence(operation: Operation): OperationEvidence {
  const { id, description, createdAtMs, err, status } = operation;
  const result = !isFinal(operation) ? 'running' : hasSucceeded(operation) ? 'done' : 'failed';
  const by = actorOfOperation(operation);
  return {
    id,
    description,
    by,
    atMs: createdAtMs ?? 0,
    result,
    error: result === 'failed' ? err || status : null,
  };
}

/** A move consists of several operations. It runs while any of them does, and has failed if any of them has. */
const PRECEDENCE: readonly OperationEvidence['result'][] = ['running', 'failed', 'unknown', 'done'];

/** Whether the interruption began with a start that failed. */
export const isOfFailedStart = ({ evidence: { operation } }: InstanceRecord): boolean =>
  operation !== undefined && isStart(operation);

/** A later stop takes the failed start back, although the server replies that the instance is already stopped. */
function withLaterStop({ evidence, project }: InstanceRecord, listed: readonly Operation[]): StopEvidence {
  const startedAtMs = evidence.operation?.atMs ?? 0;
  const stop = listed
    .filter((each) => isPlainStop(each) && (each.project ?? 'default') === project)
    .map(toEvidence)
    .findLast(({ atMs }) => atMs > startedAtMs);
  return stop
    ? { ...evidence, stopOperationAtMs: stop.atMs, ...(stop.by && { requestedBy: stop.by }) }
    : evidence;
}

/** `listed` are the known operations that can stop the instance. */
export function withOperations(record: InstanceRecord, listed: readonly Operation[]): StopEvidence {
  if (isOfFailedStart(record)) return withLaterStop(record, listed);
  const { operation: known, ...evidence } = record.evidence;
  const covering = listed.filter((each) => coversStop(record, each));
  const others = covering.filter((each) => !isEffectiveStop(each)).map(toEvidence);
  if (known !== undefined && covering.every(({ id }) => id !== known.id))
    others.push(known.result === 'running' ? { ...known, result: 'unknown' } : known);
  const [operation] = others.toSorted((a, b) => PRECEDENCE.indexOf(a.result) - PRECEDENCE.indexOf(b.result));
  for (const each of covering) {
    const atMs = each.createdAtMs ?? 0;
    if (isStopRequest(each) && !isEffectiveStop(each)) {
      // It counted as a request while it ran.
      if (evidence.stopOperationAtMs === atMs) delete evidence.stopOperationAtMs;
      if (evidence.requestedAtMs === atMs) delete evidence.requestedAtMs;
      continue;
    }
    evidence.requestedAtMs = Math.max(evidence.requestedAtMs ?? 0, atMs);
    if (!isStopRequest(each)) continue;
    evidence.stopOperationAtMs = Math.max(evidence.stopOperationAtMs ?? 0, atMs);
    if (each.requestor !== null) evidence.requestedBy ??= requestorLabel(each.requestor, each.requestorName);
  }
  return operation === undefined ? evidence : { ...evidence, operation };
}

export function withReading(record: InstanceRecord, instance: Instance, nowMs: number): StopEvidence {
  const { evidence, lastUsedAtMs, state, by } = record;
  if (instance.status !== 'Stopped' && instance.status !== 'Error') return evidence;
  // If the instance has started since its stop event, that event does not date this stop.
  const { stop, ...withoutStop } = evidence;
  const hasRunSince =
    instance.lastUsedAtMs !== lastUsedAtMs && (instance.lastUsedAtMs ?? 0) > (stop?.atMs ?? Infinity);
  if (hasRunSince && state.is === 'due' && by === undefined) return { ...withoutStop, seenDownAtMs: nowMs };
  // A reading in the middle of any stop can still have the old power state, so a later one overrules it.
  const { withMember, ...unmarked } = evidence;
  const isOverruled = instance.status === 'Stopped' && by === undefined && isUndecided(record);
  return {
    ...unmarked,
    seenDownAtMs: evidence.seenDownAtMs ?? nowMs,
    ...((instance.stoppedWithMember ?? (withMember && !isOverruled)) && { withMember: true }),
  };
}

/** Whether evidence from this time concerns the latest stop, and not one before the last start. */
export const isCurrent = (atMs: number | undefined, { start }: StopEvidence): boolean =>
  atMs !== undefined && atMs > (start?.atMs ?? -Infinity);

export const isRequested = (evidence: StopEvidence): boolean => isCurrent(evidence.requestedAtMs, evidence);

/** Returns the operation that concerns the latest stop, other than a stop that has had its effect. */
export const operationOf = (evidence: StopEvidence): OperationEvidence | undefined =>
  isCurrent(evidence.operation?.atMs, evidence) ? evidence.operation : undefined;

/** LXD 5.0 stops an instance for a move through its own API, so that stop has an operation like a user's. */
const isStepOfMove = (
  operation: OperationEvidence | undefined,
  { stopOperationAtMs = 0 }: StopEvidence,
): boolean =>
  operation !== undefined &&
  operationNoun(operation.description) === 'migration' &&
  operation.result !== 'done' &&
  operation.atMs <= stopOperationAtMs;

/** Whether the purpose of a request was the stop. The stop event of a restart or a move has a requestor too. */
export function isStopIntended(evidence: StopEvidence): boolean {
  const operation = operationOf(evidence);
  return (
    (isCurrent(evidence.stopOperationAtMs, evidence) && !isStepOfMove(operation, evidence)) ||
    (isRequested(evidence) && (operation === undefined || isStopRequest(operation)))
  );
}

/** Returns the start event that followed the latest stop. */
export const restartOf = ({ start, stop }: StopEvidence): StopEvidence['start'] =>
  start !== undefined && start.atMs > (stop?.atMs ?? -Infinity) ? start : undefined;

/** On LXD, a reboot from inside begins like a crash. See `onStop` in lxd/instance/drivers/driver_lxc.go. */
export const isGuestReboot = (evidence: StopEvidence): boolean =>
  evidence.stop?.isExit === true && restartOf(evidence)?.isReboot === true;

/** Returns the time from which a reading counts. Just after a stop event, it can still show the instance as running. */
export const readableFromMs = (evidence: StopEvidence): number =>
  restartOf(evidence)?.seenAtMs ?? (evidence.stop === undefined ? 0 : evidence.stop.seenAtMs + GRACE_MS.stop);

/** Returns the stop event with which the interruption began. A later one ends an Error or a hang. */
export const firstStopOf = ({ stop, seenDownAtMs = Infinity }: StopEvidence): StopEvidence['stop'] =>
  stop !== undefined && stop.seenAtMs <= seenDownAtMs + GRACE_MS.lateEvent ? stop : undefined;
