/**
 * Follows the instances of a cluster and adds their problems to the snapshot. History stores the problems, the
 * pending stops and the instances, so a new tracker continues where the last one ended.
 */
import { isMoveCopy } from '../../domain/instance-events.ts';
import { limitProblems, problemId, withInstanceProblems } from '../../domain/instance-problems.ts';
import {
  type PendingStop,
  assessStop,
  isRunningStatus,
  needsUnavailableResource,
} from '../../domain/instance-stops.ts';
import { type WatchPatterns, isWatched } from '../../domain/instance-watch.ts';
import { UNKNOWN, instanceId } from '../../domain/instance.ts';
import { jsonEqual } from '../../domain/same-listing.ts';
import type { LifecycleEvent } from '../../wire/event.ts';
import type { InstanceProblem, InstanceRef } from '../../wire/instance-problem.ts';
import type { Instance } from '../../wire/instance.ts';
import type { Operation } from '../../wire/operation.ts';
import type { ClusterSnapshot, Member } from '../../wire/snapshot.ts';
import { type ProblemState, applyEvent } from './instance-problem-events.ts';
import type { Instances } from './instances.ts';
import { createRestartCounter } from './restart-counter.ts';

/** A reading this long after a request is certain to show its effect. */
const REQUEST_EFFECT_MS = 10_000;
/** Usage is read once a minute, so the reading that showed an OOM kill can be this much older than the stop. */
const OOM_WINDOW_MS = 150_000;
/** A slow server can mark a stop as part of a host shutdown after the stop was reported. */
const LATE_SHUTDOWN_MS = 30_000;
const MIN_READ_INTERVAL_MS = 1000;
const MAX_READ_INTERVAL_MS = 30_000;

export type InstanceProblemTrackerDeps = {
  /** The snapshot from which polling starts. */
  first: ClusterSnapshot;
  instances: Instances;
  watch(): WatchPatterns | undefined;
  /** The `problemId` of each dismissed problem. */
  dismissed(): ReadonlySet<string>;
  lastOomKillAtMs(instance: InstanceRef): number | null;
  /** Fetches these instances in order, and then publishes a snapshot. */
  read(instances: readonly InstanceRef[]): void;
  publishWithin(ms: number): void;
};

export type InstanceProblemTracker = {
  onEvent(event: LifecycleEvent, operations: () => readonly Operation[], nowMs: number): void;
  /** Returns the snapshot with `instanceProblems`. `isListed` is false until the first list has arrived. */
  apply(snapshot: ClusterSnapshot, isListed: boolean): ClusterSnapshot;
};

const byId = <T extends InstanceRef>(items: readonly T[]): Map<string, T> =>
  new Map(items.map((item) => [instanceId(item), item]));

export function createInstanceProblemTracker(deps: InstanceProblemTrackerDeps): InstanceProblemTracker {
  const { first, instances } = deps;
  const saved = instances.resume(first.rings.instances.observedAtMs);
  let published = first.instanceProblems ?? [];
  const state: ProblemState = {
    instances: byId(saved?.list ?? []),
    problems: byId(published),
    pending: byId(saved?.pendingStops ?? []),
    requests: new Map(),
    restarts: createRestartCounter(),
    busyAtMs: new Map(),
  };
  const { problems, pending, requests, restarts, busyAtMs } = state;
  for (const [id, { kind }] of problems)
    if (kind === 'restart-loop') restarts.resume(id, first.watchedSinceMs);
  let hasAccess = true;
  let comparedList: readonly Instance[] | null = null;
  let comparedAtMs = saved?.readAtMs ?? 0;
  const blockedAtMs = new WeakMap<PendingStop, number>();
  const readRequestedAtMs = new WeakMap<PendingStop, number>();

  /** Finds the instances that stopped or failed without an event. */
  const compare = (list: readonly Instance[], nowMs: number): void => {
    const previous = state.instances;
    state.instances = byId(list);
    for (const [id, instance] of state.instances) {
      const { project, name, location: member, status } = instance;
      const old = previous.get(id);
      if (old === instance || (status !== 'Stopped' && status !== 'Error')) continue;
      // An instance with another creation time was deleted and created again.
      const isSame = old !== undefined && old.createdAtMs === instance.createdAtMs;
      const before = isSame ? (old.lastKnown ?? { status: old.status, atMs: comparedAtMs }) : null;
      if (before?.status === status || pending.has(id) || isMoveCopy(name)) continue;
      const wasRunning = before !== null && (isRunningStatus(before.status) || before.status === 'Stopping');
      const isUnexplained = wasRunning && old?.location === member && !requests.has(id);
      if (!isUnexplained && status !== 'Error') continue;
      const lastRunningAtMs = isUnexplained ? before.atMs : null;
      pending.set(id, { project, name, member, cause: 'unobserved', noticedAtMs: nowMs, lastRunningAtMs });
    }
  };

  /** Retries become less frequent, because an instance can be unreadable or in transition for a long time. */
  const needsRead = (stop: PendingStop, nowMs: number): boolean => {
    const ageMs = nowMs - stop.noticedAtMs;
    const intervalMs = Math.min(MAX_READ_INTERVAL_MS, Math.max(MIN_READ_INTERVAL_MS, ageMs / 4));
    if (nowMs - (readRequestedAtMs.get(stop) ?? -Infinity) < intervalMs) return false;
    readRequestedAtMs.set(stop, nowMs);
    return true;
  };

  const assessPending = (snapshot: ClusterSnapshot, members: ReadonlyMap<string, Member>): void => {
    const { observedAtMs: nowMs } = snapshot;
    const toRead: Instance[] = [];
    const unlisted: InstanceRef[] = [];
    for (const [id, stop] of pending) {
      const instance = state.instances.get(id);
      const member = members.get(instance?.location ?? '');
      if (instance === undefined || member === undefined) {
        // During a burst of events, a new instance can stop before it is listed.
        if (instances.readAtMs(stop) > stop.noticedAtMs) pending.delete(id);
        else if (needsRead(stop, nowMs)) unlisted.push(stop);
        continue;
      }
      const outcome = assessStop(stop, {
        instance,
        readAtMs: instances.readAtMs(stop),
        member,
        snapshot,
        busyAtMs: Math.max(busyAtMs.get(stop.member) ?? 0, blockedAtMs.get(stop) ?? 0),
        isLooping: problems.get(id)?.kind === 'restart-loop',
      });
      if (outcome.kind === 'blocked') blockedAtMs.set(stop, nowMs);
      else if (outcome.kind === 'wait') deps.publishWithin(outcome.untilMs - nowMs);
      else if (outcome.kind !== 'read') pending.delete(id);
      else if (needsRead(stop, nowMs)) toRead.push(instance);
      if (outcome.kind !== 'problem') continue;
      const { project, name } = stop;
      problems.set(id, { project, name, member: stop.member, watched: false, ...outcome.problem });
    }
    const watched = toRead.filter((instance) => isWatched(instance, deps.watch()));
    if (toRead.length + unlisted.length > 0) deps.read([...watched, ...toRead, ...unlisted]);
  };

  const hasEnded = ({ kind }: InstanceProblem, { status }: Instance, id: string): boolean => {
    if (kind === 'restart-loop') return !restarts.has(id);
    return kind === 'error' ? status !== 'Error' && status !== UNKNOWN : isRunningStatus(status);
  };

  /** Returns a problem to the pending stops if a cause has become known since it was reported. */
  const withdraw = (problem: InstanceProblem, instance: Instance, member: Member, nowMs: number): boolean => {
    const { project, name, kind, since } = problem;
    const isExplained =
      kind === 'stopped'
        ? since.witnessed && instance.stoppedWithMember === true && nowMs - since.atMs < LATE_SHUTDOWN_MS
        : kind !== 'restart-loop' && needsUnavailableResource(instance, member);
    if (!isExplained) return false;
    const cause = kind === 'stopped' ? 'exit' : 'unobserved';
    const times = { noticedAtMs: since.atMs, lastRunningAtMs: kind === 'error' ? null : since.atMs - 1 };
    pending.set(instanceId(problem), { project, name, member: instance.location, cause, ...times });
    return true;
  };

  const hadOomKill = (problem: InstanceProblem): boolean =>
    (problem.kind === 'stopped' || problem.kind === 'restart-loop') &&
    (deps.lastOomKillAtMs(problem) ?? -Infinity) >=
      (problem.lastRunningAtMs ?? problem.since.atMs) - OOM_WINDOW_MS;

  const updateProblems = (snapshot: ClusterSnapshot, members: ReadonlyMap<string, Member>): void => {
    for (const [id, problem] of problems) {
      const instance = state.instances.get(id);
      if (instance === undefined) {
        // If some projects could not be read, a missing instance may still exist.
        if (snapshot.rings.instances.failure === null) problems.delete(id);
        continue;
      }
      const member = members.get(instance.location);
      if (
        hasEnded(problem, instance, id) ||
        (member && withdraw(problem, instance, member, snapshot.observedAtMs))
      ) {
        problems.delete(id);
        continue;
      }
      problems.set(id, {
        ...problem,
        member: instance.location,
        watched: isWatched(instance, deps.watch()),
        ...(hadOomKill(problem) && { outOfMemory: true }),
      });
    }
  };

  const update = (snapshot: ClusterSnapshot, list: readonly Instance[]): void => {
    const { observedAtMs: nowMs } = snapshot;
    if (comparedList !== list) compare(list, nowMs);
    [comparedList, comparedAtMs] = [list, instances.readAtMs()];
    for (const [id, { atMs }] of requests) {
      const instance = state.instances.get(id);
      if (instance?.status !== UNKNOWN && instances.readAtMs(instance) > atMs + REQUEST_EFFECT_MS)
        requests.delete(id);
    }
    if (pending.size + problems.size === 0) return;
    const members = new Map(snapshot.members.map((member) => [member.server_name, member]));
    assessPending(snapshot, members);
    updateProblems(snapshot, members);
  };

  return {
    onEvent(event, operations, nowMs) {
      // LXD 5.0 sends events even without access to the instances, but nothing could confirm them.
      if (hasAccess) applyEvent(state, event, operations, nowMs);
    },
    apply(snapshot, isListed) {
      hasAccess = snapshot.rings.instances.status !== 'refused';
      const list = isListed ? instances.list() : null;
      restarts.expire(snapshot.observedAtMs);
      if (list !== null) update(snapshot, list);
      const dismissed = deps.dismissed();
      for (const [id, problem] of problems) {
        if (!dismissed.has(problemId(problem))) continue;
        problems.delete(id);
        restarts.delete(id);
      }
      const open = limitProblems([...problems.values()], snapshot.observedAtMs);
      if (open.length < problems.size) {
        problems.clear();
        for (const problem of open) problems.set(instanceId(problem), problem);
      }
      if (!jsonEqual(open, published)) published = open;
      instances.setPendingStops([...pending.values()]);
      return withInstanceProblems(snapshot, published);
    },
  };
}
