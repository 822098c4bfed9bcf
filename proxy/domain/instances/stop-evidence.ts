/** Collects the events, operations and readings that are evidence of why an instance stopped. */
import type { LifecycleEvent } from '../../wire/event.ts';
import type { Instance } from '../../wire/instance.ts';
import type { Operation } from '../../wire/operation.ts';
import { isFinal } from '../activity/operation.ts';
import { actorOf } from '../activity/operator.ts';
import { GRACE_MS } from '../disruptions/grace.ts';
import type { InstanceRecord, StopEvidence } from './instance-record.ts';
import { hasRequestor, isTimedOutStop } from './instance-requests.ts';

const SUCCESS = 200;

const later = <T extends { atMs: number }>(known: T | undefined, next: T): T =>
  known !== undefined && known.atMs > next.atMs ? known : next;

/** Takes a stop, start or restart. */
export function withEvent(evidence: StopEvidence, event: LifecycleEvent, nowMs: number): StopEvidence {
  const { action, atMs } = event;
  // The event's own time is more exact, unless the clocks differ.
  const time = { atMs, seenAtMs: atMs <= nowMs && nowMs - atMs < GRACE_MS.lateEvent ? atMs : nowMs };
  if (action === 'instance-started' || action === 'instance-restarted') {
    const by = actorOf(event);
    return { ...evidence, start: later(evidence.start, { ...time, ...(by !== null && { by }) }) };
  }
  return {
    ...evidence,
    stop: later(evidence.stop, { ...time, isExit: action === 'instance-shutdown' }),
    ...(hasRequestor(event) && { requestedAtMs: Math.max(evidence.requestedAtMs ?? 0, atMs) }),
  };
}

/** `operation` is one that can stop the instance. It can end before the stop event is sent. */
export function withOperation(record: InstanceRecord, operation: Operation): StopEvidence {
  const { evidence, lastUsedAtMs, lastRunningAtMs } = record;
  const atMs = operation.createdAtMs ?? 0;
  const stoppedAtMs = evidence.stop?.seenAtMs ?? evidence.seenDownAtMs;
  if (stoppedAtMs === undefined || atMs > Math.max(stoppedAtMs, evidence.stop?.atMs ?? 0)) return evidence;
  const isStop = operation.description.startsWith('Stopping');
  if (isFinal(operation)) {
    const hasEffect = isStop
      ? operation.status_code === SUCCESS || isTimedOutStop(operation)
      : (operation.updatedAtMs ?? 0) + GRACE_MS.stop >= (evidence.stop?.seenAtMs ?? lastRunningAtMs ?? 0);
    if (!hasEffect || atMs < (lastUsedAtMs ?? 0)) return evidence;
  }
  return {
    ...evidence,
    requestedAtMs: Math.max(evidence.requestedAtMs ?? 0, atMs),
    ...(isStop && { stopOperationAtMs: Math.max(evidence.stopOperationAtMs ?? 0, atMs) }),
  };
}

export function withReading(record: InstanceRecord, instance: Instance, nowMs: number): StopEvidence {
  const { evidence, lastUsedAtMs, state, by } = record;
  if (instance.status !== 'Stopped' && instance.status !== 'Error') return evidence;
  // If the instance has started since its stop event, that event does not date this stop.
  const { stop, ...withoutStop } = evidence;
  const hasRunSince =
    instance.lastUsedAtMs !== lastUsedAtMs && (instance.lastUsedAtMs ?? 0) > (stop?.atMs ?? Infinity);
  if (hasRunSince && state.is === 'due' && by === undefined) return { ...withoutStop, seenDownAtMs: nowMs };
  return {
    ...evidence,
    seenDownAtMs: evidence.seenDownAtMs ?? nowMs,
    ...(instance.stoppedWithMember && { withMember: true }),
  };
}

/** Whether evidence from this time concerns the latest stop, and not one before the last start. */
export const isCurrent = (atMs: number | undefined, { start }: StopEvidence): boolean =>
  atMs !== undefined && atMs > (start?.atMs ?? -Infinity);

export const isRequested = (evidence: StopEvidence): boolean => isCurrent(evidence.requestedAtMs, evidence);

/** Returns the start event that followed the latest stop. */
export const restartOf = ({ start, stop }: StopEvidence): StopEvidence['start'] =>
  start !== undefined && start.atMs > (stop?.atMs ?? -Infinity) ? start : undefined;

/** Returns the time from which a reading counts. Just after a stop event, it can still show the instance as running. */
export const readableFromMs = (evidence: StopEvidence): number =>
  restartOf(evidence)?.seenAtMs ?? (evidence.stop === undefined ? 0 : evidence.stop.seenAtMs + GRACE_MS.stop);

/** Returns the stop event with which the interruption began. A later one ends an Error or a hang. */
export const firstStopOf = ({ stop, seenDownAtMs = Infinity }: StopEvidence): StopEvidence['stop'] =>
  stop !== undefined && stop.seenAtMs <= seenDownAtMs + GRACE_MS.lateEvent ? stop : undefined;
