/**
 * Follows the latest request to start or stop each instance. A start that fails begins an interruption of its own,
 * because the instance should now run, whatever explained its stop before.
 */

import { isFinal } from '#core/domain/activity/operation.ts';
import { STOP_EVENTS, isMoveCopy } from '#core/domain/instances/instance-events.ts';
import {
  hasSucceeded,
  instanceNamesOf,
  isCreation,
  isPlainStop,
  isStart,
} from '#core/domain/instances/instance-requests.ts';
import { UNKNOWN, instanceId, isRunningStatus } from '#core/domain/instances/instance.ts';
import { type InstanceRecord, diagnosisOf, isUndecided } from '#core/domain/instances/interruption.ts';
import { isOfFailedStart, toEvidence } from '#core/domain/instances/stop-evidence.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { InstanceProblem, InstanceRef } from '#core/wire/instance-problem.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { Operation } from '#core/wire/operation.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import { type Readings, type Records, openRecord } from './open-interruptions.ts';
import type { ExplainStart } from './start-logs.ts';

type FailedStart = NonNullable<InstanceProblem['failedStart']>;

/**
 * - `starting`: its stop events are held back, because the server also sends one when it undoes a start.
 * - `failed`: it awaits a reading, the log, or the decision about an earlier interruption.
 * - `applied`: the record has it. `retry` is set if the instance was already down for another cause.
 * - `over`: it is a stop, or the instance has started.
 */
type RequestState =
  | { is: 'starting'; held: (() => void)[] }
  | { is: 'failed'; atMs: number }
  | { is: 'applied'; retry?: FailedStart }
  | { is: 'over' };

type LatestRequest = { instance: InstanceRef; operation: Operation; seenAtMs: number; state: RequestState };

export type FailedStarts = {
  /** Takes a stop, start or restart. Calls `apply` once it is known not to be part of a failed start. */
  screen(id: string, event: LifecycleEvent, nowMs: number, apply: () => void): void;
  /** Adds the failures to the records. Returns the readings that are still needed. */
  advance(readings: Readings, nowMs: number): { instance: InstanceRef; fromMs: number }[];
  /** Whether a start is under way, or has failed and is not in the record yet. */
  isInDoubt(id: string): boolean;
  /** Returns the failed attempt to start an instance that was already down for another cause. */
  failedRetry(instance: InstanceRef): FailedStart | undefined;
};

const createdAtMs = (operation: Operation): number => operation.createdAtMs ?? 0;

/** A creation can be part of a move or a copy, which also names its source. It counts only as a launch that failed. */
function subjectsOf(operation: Operation): string[] {
  if (!isStart(operation) && !isPlainStop(operation)) return [];
  const names = instanceNamesOf(operation).filter((name) => !isMoveCopy(name));
  const mayBeFailedLaunch = isFinal(operation) && !hasSucceeded(operation) && names.length === 1;
  return isCreation(operation) && !mayBeFailedLaunch ? [] : names;
}

function enter(request: LatestRequest, state: RequestState): void {
  const { state: before } = request;
  request.state = state;
  if (before.is === 'starting' && state.is === 'over') for (const apply of before.held) apply();
}

/**
 * A start also fails if the instance already runs. A creation leaves its instance behind only if the start failed, but
 * it also fails if the name is taken. See `instanceCreateFinish` in lxd/instances_post.go. `lxc start --all` also tries
 * protected templates, and the instances of an evacuated member, which refuses a single start without an operation.
 */
const isLeftStopped = (instance: MonitoredInstance, operation: Operation): boolean =>
  !isRunningStatus(instance.status) &&
  !instance.ephemeral &&
  !instance.placement?.startProtected &&
  operation.err !== 'Cluster member is evacuated' &&
  (!isCreation(operation) || (instance.createdAtMs ?? 0) >= createdAtMs(operation));

const isOpen = (record: InstanceRecord): boolean => isUndecided(record) || diagnosisOf(record) !== undefined;

/** A start can be read as running before it fails, which opens a record as any stop does. */
function hasOtherCause(record: InstanceRecord, { operation, seenAtMs }: LatestRequest): boolean {
  if (!isOpen(record) || isOfFailedStart(record) || isCreation(operation)) return false;
  return record.by !== undefined || record.noticedAtMs < seenAtMs;
}

export function trackFailedStarts(
  records: Records,
  operations: () => readonly Operation[],
  explain: ExplainStart,
): FailedStarts {
  const latest = new Map<string, LatestRequest>();
  /** A failed operation stays listed for longer than the successful one that follows it. */
  const taken = new WeakSet<Operation>();

  const take = (instance: InstanceRef, operation: Operation, nowMs: number): void => {
    const id = instanceId(instance);
    let request = latest.get(id);
    if (request?.operation.id !== operation.id) {
      if (request && createdAtMs(request.operation) > createdAtMs(operation)) return;
      if (request) enter(request, { is: 'over' });
      request = { instance, operation, seenAtMs: nowMs, state: { is: 'starting', held: [] } };
      latest.set(id, request);
    }
    request.operation = operation;
    if (request.state.is !== 'starting') return;
    if (!isStart(operation) || hasSucceeded(operation)) enter(request, { is: 'over' });
    else if (isFinal(operation)) enter(request, { is: 'failed', atMs: nowMs });
  };

  const takeNew = (listed: readonly Operation[], nowMs: number): void => {
    for (const operation of listed) {
      if (taken.has(operation)) continue;
      taken.add(operation);
      for (const name of subjectsOf(operation))
        take({ project: operation.project ?? 'default', name }, operation, nowMs);
    }
  };

  /** Returns undefined while the failure has to wait. */
  const apply = (
    request: LatestRequest,
    instance: Instance,
    failedAtMs: number,
    nowMs: number,
  ): RequestState | undefined => {
    const attempt = toEvidence(request.operation);
    const error = explain(instance, attempt.id, attempt.error ?? '');
    if (error === undefined) return undefined;
    const id = instanceId(instance);
    const record = records.get(id);
    if (record && hasOtherCause(record, request)) {
      if (isUndecided(record)) return undefined;
      const { cause, operation } = diagnosisOf(record) ?? {};
      // An evacuation, a restore or a move can start its instance through the API, and then has this error too.
      const isQuoted = cause?.failed ? record.state.is === 'down' && record.state.atMs >= failedAtMs : false;
      if (isQuoted || operation?.error?.includes(error)) return { is: 'applied' };
      // A start that fails late has set `last_used_at`, by the member's clock.
      return { is: 'applied', retry: { atMs: Math.max(failedAtMs, instance.lastUsedAtMs ?? 0), error } };
    }
    const isRepeated = record !== undefined && isOpen(record) && isOfFailedStart(record);
    const open = isRepeated ? record : { ...openRecord(instance, null, nowMs), noticedAtMs: failedAtMs };
    records.set(id, { ...open, evidence: { operation: { ...attempt, error } } });
    return { is: 'applied' };
  };

  return {
    screen(id, event, nowMs, applyEvent) {
      takeNew(operations(), nowMs);
      const request = latest.get(id);
      if (request === undefined || event.atMs < createdAtMs(request.operation)) return applyEvent();
      if (!STOP_EVENTS.has(event.action)) enter(request, { is: 'over' });
      if (request.state.is === 'over') applyEvent();
      else if (request.state.is === 'starting') request.state.held.push(applyEvent);
    },
    advance(readings, nowMs) {
      const listed = operations();
      takeNew(listed, nowMs);
      const ids = new Set(latest.size === 0 ? [] : listed.map(({ id }) => id));
      return [...latest].flatMap(([id, request]) => {
        const { state, operation } = request;
        const instance = readings.byId.get(id);
        if (state.is === 'failed') {
          if (readings.readAtMs(id) <= state.atMs || instance?.status === UNKNOWN)
            return { instance: request.instance, fromMs: state.atMs + 1 };
          const isStopped = instance !== undefined && isLeftStopped(instance, operation);
          enter(request, (isStopped ? apply(request, instance, state.atMs, nowMs) : { is: 'over' }) ?? state);
        } else if (!ids.has(operation.id)) {
          enter(request, { is: 'over' });
          latest.delete(id);
        } else if (state.is === 'applied' && isRunningStatus(instance?.status ?? ''))
          enter(request, { is: 'over' });
        return [];
      });
    },
    isInDoubt(id) {
      const state = latest.get(id)?.state;
      return state?.is === 'starting' || state?.is === 'failed';
    },
    failedRetry(instance) {
      const state = latest.get(instanceId(instance))?.state;
      return state?.is === 'applied' ? state.retry : undefined;
    },
  };
}
