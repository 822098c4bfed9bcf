/** Follows frozen instances. The server freezes one for a snapshot or copy, and only the same process thaws it. */

import { isFinal } from '#core/domain/activity/operation.ts';
import { actorOf, actorOfOperation } from '#core/domain/activity/operator.ts';
import { GRACE_MS } from '#core/domain/disruptions/grace.ts';
import {
  type OperationsOf,
  isFreezeRequest,
  mayFreeze,
  mayFreezeAny,
} from '#core/domain/instances/instance-requests.ts';
import { UNKNOWN, instanceId } from '#core/domain/instances/instance.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { InstanceProblem } from '#core/wire/instance-problem.ts';
import type { InstanceReason } from '#core/wire/instance-reason.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { Operation } from '#core/wire/operation.ts';
import type { Since } from '#core/wire/since.ts';

const LIMIT_MS = 5 * MINUTE_MS;

type Freeze = {
  since: Since;
  /** Null while nothing explains the freeze. */
  reason: InstanceReason | null;
  /** When it last had a reason, or began. */
  explainedAtMs: number;
  /** Set from the first reading of the freeze until the operations are known. */
  awaitsOperations?: boolean;
};

/** An `instance-paused` event. */
type Pause = {
  atMs: number;
  by: string | null;
  /** Kept until a reading shows the freeze, because the operation can have left the list by then. */
  reason: InstanceReason | null;
};

type FreezeObservation = {
  nowMs: number;
  /** When the instance with this `instanceId` was last read. */
  readAtMs(id: string): number;
  operationsOf: OperationsOf;
  operations: readonly Operation[];
  seesOperations: boolean;
  /** False after a start of Rollcall, until the operations have been requested. */
  hasOperations: boolean;
};

/** The keys are values of `instanceId`. */
export type Freezes = {
  onEvent(id: string, event: LifecycleEvent, nowMs: number): void;
  /** `previous` has the status of each instance before `current`. */
  applyList(
    previous: ReadonlyMap<string, Instance>,
    current: ReadonlyMap<string, Instance>,
    nowMs: number,
  ): void;
  /** Returns the instances that have been frozen without a reason for too long. */
  advance(current: ReadonlyMap<string, Instance>, observed: FreezeObservation): InstanceProblem[];
  reasons(): Iterable<[id: string, reason: InstanceReason | null]>;
  explain(id: string, reason: InstanceReason): void;
  rename(from: string, to: string): void;
};

/** A container stays in Freezing if one of its processes cannot be frozen, and all the others already are. */
const isFrozen = (instance: Instance | undefined): boolean =>
  ['Frozen', 'Freezing'].includes(
    (instance?.status === UNKNOWN ? instance.lastKnown?.status : instance?.status) ?? '',
  );

/** Returns the reason if one of the instance's operations is a user's request for the freeze at `atMs`. */
function requestedReason(own: readonly Operation[], atMs: number, by?: string | null): InstanceReason | null {
  const request = own.find(
    (each) => isFreezeRequest(each) && (each.createdAtMs ?? 0) >= atMs - GRACE_MS.start,
  );
  if (request === undefined) return null;
  return { kind: 'requested', by: by ?? actorOfOperation(request), atMs };
}

/** `saved` and `stored` are the instances and the problems from history. */
export function trackFreezes(
  saved: readonly Instance[],
  stored: readonly InstanceProblem[],
  startedAtMs: number,
): Freezes {
  const freezes = new Map<string, Freeze>();
  /** The latest pause of each instance that has not resumed. */
  const pauses = new Map<string, Pause>();
  const begin = (since: Since, reason: InstanceReason | null): Freeze => ({
    since,
    reason,
    explainedAtMs: since.atMs,
  });
  for (const instance of saved.filter(isFrozen)) {
    const { reason = { kind: 'unrecorded' } } = instance;
    freezes.set(instanceId(instance), begin({ atMs: startedAtMs, witnessed: false }, reason));
  }
  for (const problem of stored)
    if (problem.kind === 'frozen') freezes.set(instanceId(problem), begin(problem.since, null));

  const reasonOf = (
    id: string,
    instance: Instance,
    { since }: Freeze,
    observed: FreezeObservation,
  ): InstanceReason | null => {
    const { operationsOf, operations, seesOperations, nowMs } = observed;
    const pause = pauses.get(id);
    const own = operationsOf(instance);
    const requested = requestedReason(own, since.atMs, pause?.by);
    if (requested !== null) return requested;
    // Every pause event has a requestor, so only the operation shows whether a user requested the freeze.
    if (!seesOperations && pause !== undefined)
      return { kind: 'requested', by: pause.by, atMs: since.atMs, assumed: true };
    // The reading that shows a brief freeze can arrive after its operation has ended.
    const isRecent = (atMs: number | null): boolean => atMs !== null && nowMs - atMs < GRACE_MS.lateEvent;
    const running = [
      ...own.filter(mayFreeze),
      ...operations.filter((each) => mayFreezeAny(each, instance.location)),
    ].find((each) => !isFinal(each) || (isRecent(since.atMs) && isRecent(each.updatedAtMs)));
    return running && nowMs - since.atMs < GRACE_MS.work
      ? { kind: 'operation', id: running.id, description: running.description }
      : null;
  };

  return {
    onEvent(id, event, nowMs) {
      if (event.action === 'instance-paused')
        pauses.set(id, { atMs: nowMs, by: actorOf(event), reason: null });
      else if (/^instance-(?:resumed|started|stopped|shutdown|deleted)$/.test(event.action))
        pauses.delete(id);
    },
    applyList(previous, current, nowMs) {
      for (const id of freezes.keys()) if (!isFrozen(current.get(id))) freezes.delete(id);
      for (const [id, instance] of current) {
        if (!isFrozen(instance) || freezes.has(id)) continue;
        const pause = pauses.get(id);
        const since = { atMs: pause?.atMs ?? nowMs, witnessed: pause !== undefined };
        const reason = previous.has(id) || pause ? null : ({ kind: 'never-seen-running' } as const);
        freezes.set(id, { ...begin(since, pause?.reason ?? reason), awaitsOperations: true });
        // A request explains one freeze, even if the events of the next one are lost.
        if (pause) pause.reason = null;
      }
    },
    advance(current, observed) {
      for (const [id, pause] of pauses) {
        const instance = current.get(id);
        if (freezes.has(id)) continue;
        // A later reading shows that the instance has resumed, even if that event was lost.
        const isRead = instance?.status !== UNKNOWN;
        if (isRead && observed.readAtMs(id) > pause.atMs + GRACE_MS.lateEvent) pauses.delete(id);
        else if (instance !== undefined)
          pause.reason ??= requestedReason(observed.operationsOf(instance), pause.atMs, pause.by);
      }
      return [...freezes].flatMap(([id, freeze]): InstanceProblem[] => {
        const instance = current.get(id);
        if (instance === undefined) return [];
        if (freeze.awaitsOperations && observed.hasOperations) {
          freeze.awaitsOperations = false;
          // An operation that begins later, or names no instance, may have found this one paused by a user.
          const own = observed.operationsOf(instance);
          const isAtWork = own.some((each) => mayFreeze(each) && !isFinal(each));
          if (isAtWork && freeze.reason?.kind === 'never-seen-running') freeze.reason = null;
        }
        if (freeze.reason === null || (freeze.reason.kind === 'operation' && observed.hasOperations)) {
          const reason = reasonOf(id, instance, freeze, observed);
          // The reading that shows the thaw comes after the operation's end, and the time between is no outage.
          const mayBeThawed = observed.nowMs - freeze.explainedAtMs < GRACE_MS.start;
          if (reason === null && freeze.reason !== null && mayBeThawed) return [];
          freeze.reason = reason;
        }
        if (freeze.reason !== null) freeze.explainedAtMs = observed.nowMs;
        if (observed.nowMs - freeze.explainedAtMs < LIMIT_MS) return [];
        const { project, name, location: member } = instance;
        return [{ project, name, member, kind: 'frozen', since: freeze.since, watched: false }];
      });
    },
    reasons: () =>
      Array.from(freezes, ([id, { reason, awaitsOperations }]) => [
        id,
        reason ?? (awaitsOperations ? { kind: 'unrecorded' } : null),
      ]),
    explain(id, reason) {
      const freeze = freezes.get(id);
      if (freeze) freeze.reason = reason;
    },
    rename(from, to) {
      const freeze = freezes.get(from);
      if (freeze && freezes.delete(from)) freezes.set(to, freeze);
    },
  };
}
