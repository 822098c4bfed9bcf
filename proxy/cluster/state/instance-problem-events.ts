/** Applies lifecycle events to the state of the instance problem tracker. */
import { instanceOf, isMoveCopy } from '../../domain/instance-events.ts';
import { type PendingStop, hasRequestor, isStoppedByOperation } from '../../domain/instance-stops.ts';
import { UNKNOWN, instanceId } from '../../domain/instance.ts';
import type { LifecycleEvent } from '../../wire/event.ts';
import type { InstanceProblem, InstanceRef } from '../../wire/instance-problem.ts';
import type { Instance } from '../../wire/instance.ts';
import type { Operation } from '../../wire/operation.ts';
import { type RestartCounter, isLoop } from './restart-counter.ts';

/** Except for `busyAtMs`, the maps are keyed by `instanceId`. */
export type ProblemState = {
  /** The instances as of the last published snapshot. */
  instances: Map<string, Instance>;
  problems: Map<string, InstanceProblem>;
  pending: Map<string, PendingStop>;
  /** Requests whose effect the instance list may not show yet. */
  requests: Map<string, { atMs: number; isStop: boolean }>;
  restarts: RestartCounter;
  /** When each member last started or stopped an instance as part of its own startup or shutdown. */
  busyAtMs: Map<string, number>;
};

/** One requested stop can send two events, of which only one has the requestor. */
const SAME_STOP_MS = 2000;

type EventContext = { ref: InstanceRef; id: string; member: string; event: LifecycleEvent; nowMs: number };

export function applyEvent(
  state: ProblemState,
  event: LifecycleEvent,
  operations: () => readonly Operation[],
  nowMs: number,
): void {
  const ref = instanceOf(event);
  if (ref === null || isMoveCopy(ref.name)) return;
  const id = instanceId(ref);
  const instance = state.instances.get(id);
  const member = event.location ?? instance?.location ?? '';
  const context = { ref, id, member, event, nowMs };
  const isRequested = (): boolean =>
    hasRequestor(event) || isStoppedByOperation({ ...instance, ...ref, location: member }, operations());

  switch (event.action) {
    case 'instance-shutdown':
    case 'instance-stopped':
      return isRequested() ? onRequestedStop(state, context) : onUnrequestedStop(state, context);
    case 'instance-started':
    case 'instance-restarted':
      return onStart(state, context, isRequested());
    case 'instance-migrated':
    case 'instance-restored':
    case 'instance-deleted':
      state.pending.delete(id);
      state.requests.set(id, { atMs: nowMs, isStop: false });
  }
}

function onRequestedStop(state: ProblemState, { id, nowMs }: EventContext): void {
  state.requests.set(id, { atMs: nowMs, isStop: true });
  state.pending.delete(id);
  state.problems.delete(id);
  state.restarts.delete(id);
}

function onUnrequestedStop(state: ProblemState, { ref, id, member, event, nowMs }: EventContext): void {
  const request = state.requests.get(id);
  if (request?.isStop === true && nowMs - request.atMs < SAME_STOP_MS) return;
  const cause = event.action === 'instance-shutdown' ? 'exit' : 'server';
  // The event explains the stop, so the list must not report it a second time.
  state.requests.set(id, { atMs: nowMs, isStop: false });
  state.pending.set(id, { ...ref, member, cause, noticedAtMs: nowMs, lastRunningAtMs: event.atMs });
}

function onStart(state: ProblemState, context: EventContext, isRequested: boolean): void {
  const { id, member, event, nowMs } = context;
  const [instance, stop, problem] = [state.instances.get(id), state.pending.get(id), state.problems.get(id)];
  state.requests.delete(id);
  state.pending.delete(id);
  if (problem?.kind === 'stopped' || problem?.kind === 'not-restarted') state.problems.delete(id);
  if (isRequested) return;

  if (event.action === 'instance-restarted') countRestart(state, context, 'restarted');
  else if (instance?.stoppedWithMember === true || instance?.status === UNKNOWN)
    state.busyAtMs.set(member, nowMs);
  else if (stop?.cause === 'exit' || problem?.kind === 'stopped') countRestart(state, context, 'started');
}

function countRestart(state: ProblemState, context: EventContext, event: 'started' | 'restarted'): void {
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
