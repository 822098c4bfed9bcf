/** Updates the expected state of instances from lists and events. It does not decide whether a stop is a problem. */
import { instanceOf, isMoveCopy } from '../../domain/instances/instance-events.ts';
import type { InstanceProblemEnd } from '../../domain/instances/instance-evidence.ts';
import { type Absence, isRunningStatus } from '../../domain/instances/instance-expectation.ts';
import { hasRequestor, isTimedOutStop, stopsInstance } from '../../domain/instances/instance-requests.ts';
import { UNKNOWN, instanceId } from '../../domain/instances/instance.ts';
import { isFinal, maintenanceOf } from '../../domain/activity/operation.ts';
import type { LifecycleEvent } from '../../wire/event.ts';
import type { InstanceProblem, InstanceRef } from '../../wire/instance-problem.ts';
import type { Instance } from '../../wire/instance.ts';
import type { Operation } from '../../wire/operation.ts';
import { type RestartCounter, isLoop } from './restart-counter.ts';

/** An absence with the times that are not stored. */
export type TrackedAbsence = {
  absence: Absence;
  excusedAtMs?: number;
  seenDownAtMs?: number;
  /** When a start event arrived that no reading has confirmed yet. */
  startedAtMs?: number;
  unlistedAtMs?: number | undefined;
  readRequestedAtMs?: number;
};

/** The maps are keyed by `instanceId`. */
export type ExpectedInstances = {
  /** The instances as of the last published snapshot. */
  instances: Map<string, Instance>;
  absent: Map<string, TrackedAbsence>;
  problems: Map<string, InstanceProblem>;
  ends: Map<string, InstanceProblemEnd>;
  /** The times of requested stops that the instance list may not show yet. */
  requests: Map<string, number>;
  restarts: RestartCounter;
};

/** One requested stop can send two events, of which only one has the requestor. */
const SAME_STOP_MS = 2000;
/** The source and the target of a move have different clocks. */
const CLOCK_TOLERANCE_MS = 60_000;

export const byId = <T extends InstanceRef>(items: readonly T[]): Map<string, T> =>
  new Map(items.map((item) => [instanceId(item), item]));

export function endProblem(state: ExpectedInstances, id: string, end: InstanceProblemEnd): void {
  if (state.problems.delete(id)) state.ends.set(id, end);
}

/** Stops expecting the instance to run, until it is seen running again. */
export function release(state: ExpectedInstances, id: string, end: InstanceProblemEnd): void {
  state.absent.delete(id);
  state.restarts.delete(id);
  endProblem(state, id, end);
}

function rename(state: ExpectedInstances, oldId: string, { project, name }: InstanceRef): void {
  const [tracked, problem] = [state.absent.get(oldId), state.problems.get(oldId)];
  const id = instanceId({ project, name });
  release(state, oldId, { outcome: 'superseded' });
  if (tracked) state.absent.set(id, { ...tracked, absence: { ...tracked.absence, project, name } });
  if (problem) state.problems.set(id, { ...problem, project, name });
}

/** The creation time identifies an instance, except that a move can change it. */
const isReplaced = (old: Instance, { createdAtMs, location }: Instance): boolean =>
  old.createdAtMs !== createdAtMs &&
  old.createdAtMs !== null &&
  createdAtMs !== null &&
  old.location === location;

function followRenames(state: ExpectedInstances, previous: ReadonlyMap<string, Instance>): void {
  const gone = [...state.absent.keys()].flatMap((id) =>
    state.instances.has(id) ? [] : (previous.get(id) ?? []),
  );
  if (gone.length === 0) return;
  const added = Map.groupBy(
    [...state.instances.values()].filter((each) => !previous.has(instanceId(each)) && !isMoveCopy(each.name)),
    ({ createdAtMs }) => createdAtMs,
  );
  for (const old of gone) {
    // An offline member's instances are listed without a creation time, so match by project and member.
    const isNeighbor = ({ project, location }: Instance): boolean =>
      project === old.project && location === old.location;
    const unread =
      added.has(null) && gone.filter(isNeighbor).length === 1
        ? added.get(null)?.filter(isNeighbor)
        : undefined;
    const [renamed, other] = added.get(old.createdAtMs) ?? unread ?? [];
    if (old.createdAtMs !== null && renamed && !other) rename(state, instanceId(old), renamed);
  }
}

/**
 * Returns the temporary copy of an unlisted instance, under the instance's own name. LXD 5.0 deletes the original
 * before it renames the copy, so a move that fails in between must not count as a deletion.
 */
export function findMoveCopy(state: ExpectedInstances, id: string): Instance | undefined {
  const absence = state.absent.get(id)?.absence;
  if (absence?.work === undefined) return undefined;
  const earliestMs = (absence.lastRunningAtMs ?? absence.noticedAtMs) - CLOCK_TOLERANCE_MS;
  const copy = [...state.instances.values()].find(
    ({ project, name, createdAtMs }) =>
      project === absence.project && isMoveCopy(name) && (createdAtMs ?? Infinity) >= earliestMs,
  );
  return copy && { ...copy, name: absence.name };
}

/** `previousAtMs` is when the previous list was read. */
export function applyList(
  state: ExpectedInstances,
  list: readonly Instance[],
  previousAtMs: number,
  nowMs: number,
): void {
  const previous = state.instances;
  state.instances = byId(list);
  followRenames(state, previous);
  for (const [id, instance] of state.instances) {
    const { project, name, location, status } = instance;
    let old = previous.get(id);
    // Store format 4 has no absence for an instance that was already Unknown.
    if (old === instance && status !== UNKNOWN) continue;
    if (old !== undefined && isReplaced(old, instance)) {
      release(state, id, { outcome: 'removed' });
      old = undefined;
    }
    if (status !== 'Stopped' && status !== 'Error' && status !== UNKNOWN) continue;
    const before = instance.lastKnown ??
      old?.lastKnown ?? { status: old?.status ?? UNKNOWN, atMs: previousAtMs };
    if (before.status === status || state.absent.has(id) || isMoveCopy(name)) continue;
    const isExpected =
      (isRunningStatus(before.status) || before.status === 'Stopping') && !state.requests.has(id);
    if (!isExpected && status !== 'Error') continue;
    const absence: Absence = {
      project,
      name,
      member: old?.location ?? location,
      cause: 'unobserved',
      noticedAtMs: nowMs,
      lastRunningAtMs: isExpected ? before.atMs : null,
      lastUsedAtMs: instance.lastUsedAtMs,
    };
    state.absent.set(id, { absence });
  }
}

type EventContext = {
  ref: InstanceRef;
  id: string;
  member: string;
  event: LifecycleEvent;
  running(): Operation[];
  nowMs: number;
};

export function applyEvent(
  state: ExpectedInstances,
  event: LifecycleEvent,
  operations: () => readonly Operation[],
  nowMs: number,
): void {
  const ref = instanceOf(event);
  if (ref === null || isMoveCopy(ref.name)) return;
  const { action, previousName } = event;
  const id = instanceId(ref);
  const member = event.location ?? state.instances.get(id)?.location ?? '';
  // A stop that timed out stays in effect while it is listed, unless the instance has started since.
  const isPending = (operation: Operation): boolean =>
    isTimedOutStop(operation) && (state.instances.get(id)?.lastUsedAtMs ?? 0) <= (operation.createdAtMs ?? 0);
  const running = (): Operation[] => operations().filter((each) => !isFinal(each) || isPending(each));
  const context = { ref, id, member, event, running, nowMs };
  if (action === 'instance-shutdown' || action === 'instance-stopped') onStop(state, context);
  else if (action === 'instance-started' || action === 'instance-restarted') onStart(state, context);
  else if (previousName !== undefined) rename(state, instanceId({ ...ref, name: previousName }), ref);
}

function workBehind(
  state: ExpectedInstances,
  { ref, id, member, event, running }: EventContext,
): Absence['work'] {
  const origin = state.instances.get(id)?.evacuatedFrom;
  const operations = running();
  const work = operations
    .flatMap((operation) => maintenanceOf(operation) ?? [])
    .find((each) => each.member === (each.kind === 'evacuate' ? member : origin));
  // A restore stops instances through the API. An evacuation does not, so such a request is a user's.
  const isByUser =
    work?.kind === 'evacuate' &&
    hasRequestor(event) &&
    operations.some((each) => each.description.startsWith('Stopping') && stopsInstance(each, ref));
  return work === undefined || isByUser ? undefined : { member: work.member, kind: work.kind };
}

const isRequested = ({ event, ref, running }: EventContext): boolean =>
  hasRequestor(event) || running().some((operation) => stopsInstance(operation, ref));

function onStop(state: ExpectedInstances, context: EventContext): void {
  const { ref, id, member, event, nowMs } = context;
  if (nowMs - (state.requests.get(id) ?? -Infinity) < SAME_STOP_MS) return;
  const work = workBehind(state, context);
  if (work === undefined && isRequested(context)) {
    state.requests.set(id, nowMs);
    return release(state, id, { outcome: 'stopped', at: { atMs: nowMs, witnessed: true } });
  }
  const outage = state.absent.get(id)?.absence.outage;
  const absence: Absence = {
    ...ref,
    member,
    cause: event.action === 'instance-shutdown' ? 'exit' : 'server',
    noticedAtMs: nowMs,
    lastRunningAtMs: event.atMs,
    ...(outage && { outage }),
    ...(work && { work }),
  };
  state.absent.set(id, { absence });
}

function onStart(state: ExpectedInstances, context: EventContext): void {
  const { id, event, nowMs } = context;
  const tracked = state.absent.get(id);
  state.requests.delete(id);
  if (tracked !== undefined) tracked.startedAtMs ??= nowMs;
  if (isRequested(context)) return;
  if (event.action === 'instance-restarted') return countRestart(state, context, 'restarted');
  const { cause, outage, work } = tracked?.absence ?? {};
  const isByMember = outage !== undefined || work !== undefined || state.instances.get(id)?.stoppedWithMember;
  if (!isByMember && (cause === 'exit' || state.problems.get(id)?.kind === 'stopped'))
    countRestart(state, context, 'started');
}

function countRestart(state: ExpectedInstances, context: EventContext, event: 'started' | 'restarted'): void {
  const { ref, id, member, nowMs } = context;
  const times = state.restarts.add(id, event, nowMs);
  const problem = state.problems.get(id);
  if (times === null) return;
  if (problem?.kind === 'restart-loop')
    state.problems.set(id, { ...problem, restarts: (problem.restarts ?? 0) + 1 });
  else if (isLoop(times)) {
    const since = { atMs: times[0] ?? nowMs, witnessed: true };
    state.problems.set(id, {
      ...ref,
      kind: 'restart-loop',
      member,
      since,
      watched: false,
      restarts: times.length,
    });
  }
}
