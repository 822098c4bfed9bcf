/**
 * Compares the expected with the observed state of instances for every snapshot. History stores the problems, the
 * absences and the instances, so a new tracker continues where the last one ended.
 */
import { isFresh } from '../../domain/freshness.ts';
import type { ObservedSnapshot, Workload } from '../../domain/instances/instance-evidence.ts';
import {
  type Absence,
  CONFIRM_STOP_MS,
  type InstanceObservation,
  bootedAtMs,
  deadlineOf,
  isExcused,
  isRunningStatus,
  isUnreadable,
  missingResource,
  withCircumstances,
} from '../../domain/instances/instance-expectation.ts';
import { limitProblems, problemId, withInstanceProblems } from '../../domain/instances/instance-problems.ts';
import { type WatchPatterns, isWatched, isWorkload } from '../../domain/instances/instance-watch.ts';
import { UNKNOWN, instanceId } from '../../domain/instances/instance.ts';
import { runningMaintenance } from '../../domain/maintenance/maintenance.ts';
import { DETECTION_MS } from '../../domain/members/reboot.ts';
import { jsonEqual } from '../../domain/members/same-listing.ts';
import type { LifecycleEvent } from '../../wire/event.ts';
import type { InstanceProblem, InstanceRef } from '../../wire/instance-problem.ts';
import type { Instance } from '../../wire/instance.ts';
import type { Operation } from '../../wire/operation.ts';
import type { ClusterSnapshot, Since } from '../../wire/snapshot.ts';
import {
  type ExpectedInstances,
  type TrackedAbsence,
  applyEvent,
  applyList,
  byId,
  endProblem,
  findMoveCopy,
  release,
} from './expected-instances.ts';
import type { Instances } from './instances.ts';
import { createRestartCounter } from './restart-counter.ts';
import { createWorkloads } from './workloads.ts';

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
  apply(snapshot: ClusterSnapshot, isListed: boolean): ObservedSnapshot;
};

type ClusterObservation = Pick<InstanceObservation, 'members' | 'snapshot'>;

/** Store format 4 has no absence for an instance with a problem. */
const absenceBehind = ({ project, name, member, kind, since }: InstanceProblem): Absence => ({
  project,
  name,
  member,
  cause: 'unobserved',
  noticedAtMs: since.atMs,
  lastRunningAtMs: kind === 'error' ? null : since.atMs,
});

/** The server's start time is used only if it fits the observations, because its clock can differ. */
function startOf(tracked: TrackedAbsence, { instance, snapshot }: InstanceObservation): Since | undefined {
  const atMs = tracked.startedAtMs ?? instance.lastUsedAtMs ?? 0;
  const isPlausible =
    atMs >= (tracked.seenDownAtMs ?? tracked.absence.noticedAtMs) && atMs <= snapshot.observedAtMs;
  return isPlausible ? { atMs, witnessed: true } : undefined;
}

function bootDelaysOf(list: Iterable<Instance>): Map<string, number> {
  const delays = new Map<string, number>();
  for (const { location, status, autostartDelayS } of list)
    if (autostartDelayS !== undefined && isRunningStatus(status))
      delays.set(location, Math.max(delays.get(location) ?? 0, autostartDelayS * 1000));
  return delays;
}

export function createInstanceProblemTracker(deps: InstanceProblemTrackerDeps): InstanceProblemTracker {
  const { first, instances } = deps;
  const saved = instances.resume(first.rings.instances.observedAtMs);
  let published = first.instanceProblems ?? [];
  const stored = [
    ...published.filter(({ kind }) => kind !== 'restart-loop').map(absenceBehind),
    ...(saved?.absences ?? []),
  ];
  const state: ExpectedInstances = {
    instances: byId(saved?.list ?? []),
    absent: new Map(stored.map((absence) => [instanceId(absence), { absence }])),
    problems: byId(published),
    ends: new Map(),
    requests: new Map(),
    restarts: createRestartCounter(),
  };
  const { absent, problems, requests, restarts } = state;
  for (const [id, { kind }] of problems)
    if (kind === 'restart-loop') restarts.resume(id, first.watchedSinceMs);
  const workloads = createWorkloads(first.problems ?? []);
  const busyAtMs = new Map<string, number>();
  let hasAccess = true;
  let comparedList: readonly Instance[] | null = null;
  let comparedAtMs = saved?.readAtMs ?? 0;
  let bootDelays: Map<string, number> | undefined;
  let toRead: InstanceRef[] = [];

  const stopProblemOf = (id: string): InstanceProblem | undefined =>
    problems.get(id)?.kind === 'restart-loop' ? undefined : problems.get(id);
  /** Whether the instance holds up the end of its member's outage. */
  const isAwaited = (id: string, { outage, work }: Absence): boolean => {
    if (outage === undefined || work?.parked || work?.kind === 'evacuate' || stopProblemOf(id)) return false;
    const instance = state.instances.get(id);
    return instance === undefined || isWorkload(instance, deps.watch());
  };

  /** Retries become less frequent, because an instance can be unreadable or in transition for a long time. */
  const read = (tracked: TrackedAbsence, dueAtMs: number, nowMs: number): void => {
    if (nowMs < dueAtMs) return deps.publishWithin(Math.min(dueAtMs - nowMs, MAX_READ_INTERVAL_MS));
    const intervalMs = Math.min(MAX_READ_INTERVAL_MS, Math.max(MIN_READ_INTERVAL_MS, (nowMs - dueAtMs) / 4));
    if (nowMs - (tracked.readRequestedAtMs ?? -Infinity) < intervalMs) return;
    tracked.readRequestedAtMs = nowMs;
    toRead.push(tracked.absence);
  };

  /** A list can omit an instance that is new, is being moved or is on a renamed member, so it is read once more. */
  const onUnlisted = (
    id: string,
    tracked: TrackedAbsence,
    { members, snapshot }: ClusterObservation,
  ): void => {
    const { absence } = tracked;
    const atMs = (tracked.unlistedAtMs ??= snapshot.observedAtMs);
    const owner = absence.work && members.get(absence.work.member);
    if (snapshot.rings.instances.failure !== null || (owner && runningMaintenance(owner) !== null)) return;
    const dueAtMs = atMs + (members.has(absence.member) || !absence.outage ? CONFIRM_STOP_MS : -Infinity);
    if (instances.readAtMs(absence) < dueAtMs) return read(tracked, dueAtMs, snapshot.observedAtMs);
    if (isAwaited(id, absence)) workloads.settle(absence, 'removed');
    release(state, id, { outcome: 'removed', at: { atMs, witnessed: true } });
  };

  const onRunning = (id: string, tracked: TrackedAbsence, observed: InstanceObservation): void => {
    const { absence, startedAtMs, seenDownAtMs } = tracked;
    const {
      instance: { location, lastUsedAtMs },
      member,
      members,
      snapshot: { observedAtMs: nowMs },
    } = observed;
    // A reading from just after a stop event can still show the instance as running.
    const dueAtMs =
      absence.cause === 'unobserved' ? 0 : (startedAtMs ?? absence.noticedAtMs + CONFIRM_STOP_MS);
    if (instances.readAtMs(absence) < dueAtMs) return read(tracked, dueAtMs, nowMs);
    const at = startOf(tracked, observed);
    // An outage that Rollcall found at its start includes a reboot during the data gap.
    const { since } = absence.outage ?? {};
    const isFromGap = since?.witnessed === false && since.atMs < first.watchedSinceMs + DETECTION_MS;
    const upAtMs = Math.min(absence.lastRunningAtMs ?? 0, isFromGap ? first.observedAtMs : Infinity);
    const hasKeptRunning =
      location === absence.member &&
      lastUsedAtMs === absence.lastUsedAtMs &&
      seenDownAtMs === undefined &&
      (bootedAtMs(member) ?? 0) < upAtMs;
    const isHealed = location !== absence.member && members.get(absence.member)?.evacuatedBy !== undefined;
    if (isAwaited(id, absence)) {
      const result = hasKeptRunning ? 'keptRunning' : isHealed ? 'healed' : 'restarted';
      const back = hasKeptRunning && member.probe.state === 'answering' ? member.probe.since : at;
      workloads.settle(absence, result, { member: location, at: back ?? { atMs: nowMs, witnessed: false } });
    }
    if (absence.outage ?? absence.work ?? absence.noticedAtMs < member.probe.since.atMs)
      busyAtMs.set(location, nowMs);
    absent.delete(id);
    if (stopProblemOf(id)) endProblem(state, id, { outcome: 'recovered', ...(at && { at }) });
  };

  const onDown = (id: string, tracked: TrackedAbsence, observed: InstanceObservation): void => {
    const { instance, snapshot } = observed;
    const { project, name, location, status } = instance;
    const { parts, observedAtMs: nowMs } = snapshot;
    const open = stopProblemOf(id);
    const readAtMs = instances.readAtMs(instance);
    const isListFresh = isFresh(parts.members, snapshot, nowMs);
    if (status === 'Stopped') {
      const { cause, outage } = tracked.absence;
      // The instance was only unreadable until now, so it can have stopped at any time since.
      if (tracked.seenDownAtMs === undefined && open === undefined && cause === 'unobserved' && !outage)
        tracked.absence = { ...tracked.absence, noticedAtMs: nowMs };
      tracked.seenDownAtMs = readAtMs;
    }
    if (open === undefined) {
      const explained = withCircumstances(tracked.absence, observed);
      if (!jsonEqual(explained, tracked.absence)) tracked.absence = explained;
    } else if ((open.kind === 'error') === (status === 'Error')) return;
    const { absence } = tracked;
    if (!isListFresh || isExcused(absence, observed)) {
      tracked.excusedAtMs = nowMs;
      return;
    }
    const { dueAtMs, problem, isBooting } = deadlineOf(absence, observed, {
      excusedAtMs: (tracked.excusedAtMs ??= nowMs),
      busyAtMs: busyAtMs.get(location) ?? 0,
      bootDelayMs: () => (bootDelays ??= bootDelaysOf(state.instances.values())).get(location) ?? 0,
      isLooping: problems.get(id)?.kind === 'restart-loop',
    });
    // The outage itself can have been too short to observe, or fallen into a data gap.
    if (isBooting && problem && !absence.outage && snapshot.rings.operations.status !== 'pending')
      tracked.absence = { ...absence, outage: { member: absence.member, since: problem.since } };
    if (readAtMs < dueAtMs || (status !== 'Stopped' && status !== 'Error'))
      return read(tracked, dueAtMs, nowMs);
    if (problem === null) return release(state, id, { outcome: 'stopped' });
    if (isAwaited(id, absence)) workloads.settle(absence, 'failed');
    problems.set(id, { project, name, member: location, watched: false, ...problem });
  };

  const hadOomKill = (problem: InstanceProblem): boolean =>
    (problem.kind === 'stopped' || problem.kind === 'restart-loop') &&
    problem.cause === undefined &&
    (deps.lastOomKillAtMs(problem) ?? -Infinity) >=
      (problem.lastRunningAtMs ?? problem.since.atMs) - OOM_WINDOW_MS;

  const refresh = (
    id: string,
    { needs: _needs, ...problem }: InstanceProblem,
    observed: InstanceObservation,
  ): void => {
    const { instance, snapshot } = observed;
    const { kind, since, cause } = problem;
    const needs = missingResource(observed);
    if (kind === 'restart-loop' && !restarts.has(id) && !absent.has(id))
      return endProblem(state, id, { outcome: 'recovered' });
    const isExplained =
      kind === 'stopped'
        ? !cause &&
          since.witnessed &&
          instance.stoppedWithMember &&
          snapshot.observedAtMs - since.atMs < LATE_SHUTDOWN_MS
        : needs !== undefined && absent.get(id)?.absence.lastRunningAtMs === null;
    if (isExplained) return endProblem(state, id, { outcome: 'superseded' });
    const counts = cause?.kind === 'outage' || cause?.kind === 'healing' ? isWorkload : isWatched;
    problems.set(id, {
      ...problem,
      member: instance.location,
      watched: counts(instance, deps.watch()),
      ...(needs && { needs }),
      ...(hadOomKill(problem) && { outOfMemory: true }),
    });
  };

  const compare = (snapshot: ClusterSnapshot, list: readonly Instance[]): Map<string, Workload> => {
    if (comparedList !== list) applyList(state, list, comparedAtMs, snapshot.observedAtMs);
    [comparedList, comparedAtMs, bootDelays, toRead] = [list, instances.readAtMs(), undefined, []];
    for (const [id, atMs] of requests) {
      const instance = state.instances.get(id);
      if (instance?.status !== UNKNOWN && instances.readAtMs(instance) > atMs + REQUEST_EFFECT_MS)
        requests.delete(id);
    }
    const members = new Map(snapshot.members.map((member) => [member.server_name, member]));
    const observe = (id: string): InstanceObservation | undefined => {
      const instance = state.instances.get(id) ?? findMoveCopy(state, id);
      const member = instance && members.get(instance.location);
      return instance && member && { instance, member, members, snapshot };
    };
    for (const [id, tracked] of absent) {
      const observed = observe(id);
      if (observed === undefined) onUnlisted(id, tracked, { members, snapshot });
      else {
        tracked.unlistedAtMs = undefined;
        if (isRunningStatus(observed.instance.status)) onRunning(id, tracked, observed);
        else onDown(id, tracked, observed);
      }
      if (absent.has(id) && isAwaited(id, tracked.absence))
        workloads.awaits(tracked.absence, observed !== undefined && !isUnreadable(observed));
    }
    for (const [id, problem] of problems) {
      const observed = observe(id);
      if (observed !== undefined) refresh(id, problem, observed);
      else if (!absent.has(id)) absent.set(id, { absence: absenceBehind(problem) });
    }
    const watched = toRead
      .flatMap((ref) => state.instances.get(instanceId(ref)) ?? [])
      .filter((instance) => isWatched(instance, deps.watch()));
    if (toRead.length > 0) deps.read([...watched, ...toRead]);
    return workloads.collect(members);
  };

  return {
    onEvent(event, operations, nowMs) {
      // LXD 5.0 sends events even without access to the instances, but nothing could confirm them.
      if (hasAccess) applyEvent(state, event, operations, nowMs);
    },
    apply(snapshot, isListed) {
      hasAccess = snapshot.rings.instances.status !== 'refused';
      const hasMembers = snapshot.parts.members.status !== 'pending';
      const list = isListed && hasMembers && hasAccess ? instances.list() : null;
      restarts.expire(snapshot.observedAtMs);
      const instanceEvidence = { ends: state.ends, workloads: list && compare(snapshot, list) };
      const dismissed = deps.dismissed();
      for (const [id, problem] of problems)
        if (dismissed.has(problemId(problem))) release(state, id, { outcome: 'dismissed' });
      const open = limitProblems([...problems.values()], snapshot.observedAtMs);
      const kept = new Set(open);
      for (const [id, problem] of problems)
        if (!kept.has(problem)) release(state, id, { outcome: 'unmonitored' });
      if (!jsonEqual(open, published)) published = open;
      instances.setAbsences(Array.from(absent.values(), ({ absence }) => absence));
      // Problems are not tracked until the first member list arrives.
      if (hasMembers) state.ends = new Map();
      return { ...withInstanceProblems(snapshot, published), instanceEvidence };
    },
  };
}
