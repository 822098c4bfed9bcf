/** Derives `instanceProblems`, and the evidence for the kinds of problem, from the states of the instances. */

import { GRACE_MS } from '#core/domain/disruptions/grace.ts';
import { isStatusMasked } from '#core/domain/instances/attribution.ts';
import { delayingInstance, failedStartOf } from '#core/domain/instances/autostart.ts';
import { downtimeOf } from '#core/domain/instances/downtime.ts';
import type {
  InstanceEvidence,
  InstanceProblemEnd,
  ObservedSnapshot,
  Workload,
} from '#core/domain/instances/instance-evidence.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import {
  limitProblems,
  missingResource,
  problemId,
  withInstanceProblems,
} from '#core/domain/instances/instance-problems.ts';
import { type WatchRules, isWatched, isWorkload } from '#core/domain/instances/instance-watch.ts';
import { UNKNOWN, instanceId, isRunningStatus } from '#core/domain/instances/instance.ts';
import {
  type InstanceRecord,
  diagnosisOf,
  isByHost,
  isUndecided,
  outcomeOf,
} from '#core/domain/instances/interruption.ts';
import { awaitsStop, isShutDown } from '#core/domain/instances/shutdown.ts';
import { isGuestReboot, restartOf } from '#core/domain/instances/stop-evidence.ts';
import { resultOf, workloadOf } from '#core/domain/instances/workloads.ts';
import { jsonEqual } from '#core/domain/members/same-listing.ts';
import { waitsUnprobed } from '#core/domain/members/upgrade.ts';
import type { Outage } from '#core/wire/disruption.ts';
import type { InstanceProblem, InstanceRef } from '#core/wire/instance-problem.ts';
import type { InstanceReason } from '#core/wire/instance-reason.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { Instances } from '../state/instances.ts';
import type { InstanceStates, Observe } from './instance-tracker.ts';

/** Usage is read once a minute, so the reading that showed an OOM kill can be this much older than the stop. */
const OOM_WINDOW_MS = 150_000;

export type InstanceFindingsDeps = {
  first: ClusterSnapshot;
  states: InstanceStates;
  instances: Instances;
  watch(): WatchRules | undefined;
  /** Who dismissed each problem, by `problemId`. */
  dismissed(): ReadonlyMap<string, string | null>;
  lastOomKillAtMs(instance: InstanceRef): number | null;
};

/** Returns the bounds of the downtime's end, if it has any, so that the messages and the lane give one length. */
function endBounds(
  problem: InstanceProblem,
  record: InstanceRecord | undefined,
): Partial<InstanceProblemEnd> {
  if (record === undefined) return {};
  const { endedAtMs: atMs, endedAfterMs: afterMs } = downtimeOf(record, problem);
  return afterMs === undefined || atMs === null ? {} : { at: { atMs, witnessed: false }, afterMs };
}

function endOf(
  problem: InstanceProblem,
  record: InstanceRecord | undefined,
  isRunning: boolean,
): InstanceProblemEnd {
  const { kind } = problem;
  const state = record?.state;
  if (state?.is === 'idle') return { outcome: outcomeOf(state.reason), ...endBounds(problem, record) };
  if (kind === 'restart-loop' || (kind === 'frozen' && isRunning)) return { outcome: 'recovered' };
  if (state?.is !== 'running') return { outcome: 'superseded' };
  const by = record && restartOf(record.evidence)?.by;
  return {
    outcome: 'recovered',
    at: state.since,
    afterMs: state.afterMs,
    ...endBounds(problem, record),
    ...(by && { by }),
  };
}

const hasUnplannedReboot = (outage: Outage | undefined): boolean =>
  outage?.rebooted === true && !outage.planned;

/** Divides the instances that an outage has interrupted by whether they are part of their member's workload. */
function interruptedOf(
  { states, watch }: InstanceFindingsDeps,
  observe: Observe,
): Partial<Record<'awaited' | 'excluded', InstanceRecord[]>> {
  const interrupted = [...states.records.values()].filter(({ by }) => by?.kind === 'outage');
  return Object.groupBy(interrupted, (record) => {
    const { instance } = observe(record);
    return instance === undefined || isWorkload(instance, watch()) ? 'awaited' : 'excluded';
  });
}

function workloadsOf(
  { instances, watch }: InstanceFindingsDeps,
  awaited: readonly InstanceRecord[],
  excluded: readonly InstanceRecord[],
  observe: Observe,
  snapshot: ClusterSnapshot,
): Map<string, Workload> {
  const workloads = new Map<string, Workload>();
  for (const [member, records] of Map.groupBy(awaited, (record) => record.member)) {
    const outage = records[0] && observe(records[0]).disruptionOf(member)?.outage;
    const workload = workloadOf(records, outage, {
      isStateUnknown(record) {
        const observed = observe(record);
        const { instance } = observed;
        // Around a daemon's restart, only the status Stopped shows that an instance is down.
        const isInDoubt = instance?.status !== 'Stopped' && !isByHost(record);
        return instance === undefined || isInDoubt || (isStatusMasked(observed) && !isShutDown(record));
      },
      isWatched(record) {
        const instance = instances.lastReading(record);
        return instance !== undefined && isWatched(instance, watch());
      },
      unawaited: excluded.filter((record) => record.member === member),
      awaitsStop: (record) => awaitsStop(record, observe(record)),
      queuedBehind(pending) {
        const hosted = instances.byMember().get(member) ?? [];
        const host = snapshot.members.find(({ server_name }) => server_name === member);
        const delaying = delayingInstance(pending.map(instances.lastReading), hosted, host, snapshot);
        return delaying && qualifiedName(delaying);
      },
      isLocal(record) {
        const rootPool = instances.lastReading(record)?.placement?.rootPool;
        return snapshot.pools.some(({ name, remote }) => name === rootPool && remote === false);
      },
    });
    if (workload) workloads.set(member, workload);
  }
  return workloads;
}

/** Returns the instances that have not been read for too long, although no outage explains it. */
function unreadOf({ instances, states }: InstanceFindingsDeps, snapshot: ClusterSnapshot): Instance[] {
  const { rings: slowPolls, members, observedAtMs, watchedSinceMs } = snapshot;
  const isFailing = slowPolls.instances.status === 'failed';
  if (!isFailing && instances.outdatedMembers().length === 0) return [];
  const away = members.flatMap((member) =>
    member.disruption?.phase === 'away' || waitsUnprobed(member) ? member.server_name : [],
  );
  return instances.lastKnown().filter((instance) => {
    const { status, atMs } = instance.lastKnown ?? {
      status: instance.status,
      atMs: instances.readAtMs(instance),
    };
    return (
      (isFailing || instance.status === UNKNOWN) &&
      isRunningStatus(status) &&
      observedAtMs - Math.max(atMs, watchedSinceMs) > GRACE_MS.unread &&
      !away.includes(instance.location) &&
      states.records.get(instanceId(instance))?.by === undefined
    );
  });
}

function leftStoppedOn({ instances, states, watch }: InstanceFindingsDeps, member: string): string[] {
  // If the evacuation preceded Rollcall's first list, only the server's mark shows what the restore will start.
  const isWaiting = (instance: Instance): boolean =>
    instance.reason?.kind === 'planned-work' ||
    (instance.stoppedWithMember === true &&
      instance.reason?.kind !== 'dismissed' &&
      !states.records.has(instanceId(instance)));
  return instances
    .on(member)
    .filter((each) => isWaiting(each) && isWatched(each, watch()))
    .map(qualifiedName);
}

const lastRunningOf = ({ instances, watch }: InstanceFindingsDeps): string[] =>
  instances
    .lastKnown()
    .filter((each) => isRunningStatus(each.lastKnown?.status ?? each.status) && isWorkload(each, watch()))
    .map(qualifiedName);

/** Returns the evidence that concerns problems which have already ended. */
function lateEvidenceOf({
  states,
  instances,
  watch,
}: InstanceFindingsDeps): Pick<InstanceEvidence, 'guestReboots' | 'undecided'> {
  const [guestReboots, undecided] = [new Map<string, number>(), new Map<string, string>()];
  for (const [id, record] of states.records) {
    const { evidence, state, member } = record;
    if (evidence.stop && isGuestReboot(evidence)) guestReboots.set(id, evidence.stop.seenAtMs);
    const instance = state.is === 'due' ? instances.lastReading(record) : undefined;
    if (instance && isWorkload(instance, watch())) undecided.set(id, member);
  }
  return { guestReboots, undecided };
}

/** The returned pass advances the states, and adds what follows from them to the snapshot. */
export function deriveInstanceFindings(
  deps: InstanceFindingsDeps,
): (snapshot: ClusterSnapshot) => ObservedSnapshot {
  const { states, instances } = deps;
  const { records, loops } = states;
  let published = deps.first.instanceProblems ?? [];

  const hadOomKill = (problem: InstanceProblem): boolean =>
    (problem.kind === 'stopped' || problem.kind === 'restart-loop') &&
    problem.cause === undefined &&
    (deps.lastOomKillAtMs(problem) ?? -Infinity) >=
      (problem.lastRunningAtMs ?? problem.since.atMs) - OOM_WINDOW_MS;

  /** A host's incident is already open, so its message is sent as soon as the instance has a problem. */
  const readLogEarly = (
    record: InstanceRecord,
    observe: Observe,
    warnings: ClusterSnapshot['warnings'],
  ): void => {
    const { instance, host } = observe(record);
    const since = { atMs: record.lastRunningAtMs ?? record.noticedAtMs, witnessed: false };
    const attempt = instance && failedStartOf({ since }, [], { instance, host, warnings });
    if (attempt) states.explainStart(record, attempt.atMs, attempt.error);
  };

  const problemsOf = (observe: Observe, { warnings }: ClusterSnapshot): InstanceProblem[] => {
    const known = new Map(published.map((problem) => [problemId(problem), problem]));
    const stops = [...records.values()].flatMap((record): InstanceProblem[] => {
      const { project, name, member, state } = record;
      const diagnosis = diagnosisOf(record);
      if (isUndecided(record)) readLogEarly(record, observe, warnings);
      if (diagnosis === undefined) return [];
      return [
        {
          project,
          name,
          member,
          watched: false,
          ...diagnosis,
          ...(state.is === 'unreadable' && { unresponsive: true }),
        },
      ];
    });
    // An instance has one problem at a time.
    const frozen = states.frozen().filter((each) => !loops.problems.has(instanceId(each)));
    return [...stops, ...loops.problems.values(), ...frozen].map(({ needs: _needs, ...problem }) => {
      const { instance, host } = observe(problem);
      const previous = known.get(problemId(problem));
      if (instance === undefined) return previous ?? problem;
      const by = records.get(instanceId(problem))?.by;
      // A shutdown that cuts an evacuation short marks its stops in the same way.
      const isOfHost =
        by?.kind === 'outage'
          ? (by.downSince ?? problem.cause) !== undefined
          : problem.cause?.failed === true && hasUnplannedReboot(host?.disruption?.outage);
      const needs = missingResource(instance, host);
      const attempts = [previous?.failedStart, states.failedRetry(problem)];
      const attempt = failedStartOf(problem, attempts, { instance, host, warnings });
      const failedStart = attempt && {
        ...attempt,
        error: states.explainStart(problem, attempt.atMs, attempt.error) ?? attempt.error,
      };
      return {
        ...problem,
        member: instance.location,
        watched: (isOfHost ? isWorkload : isWatched)(instance, deps.watch()),
        ...(needs && { needs }),
        ...(failedStart && { failedStart }),
        ...((previous?.outOfMemory ?? hadOomKill(problem)) && { outOfMemory: true }),
      };
    });
  };

  return (snapshot) => {
    // Problems are not tracked until the first member list arrives.
    if (snapshot.parts.members.status === 'pending') return withInstanceProblems(snapshot, published);
    const { observedAtMs: atMs } = snapshot;
    const observe = states.advance(snapshot);
    const found = observe === null ? published : problemsOf(observe, snapshot);
    const isDismissed = (problem: InstanceProblem): boolean => deps.dismissed().has(problemId(problem));
    const open = limitProblems(
      found.filter((problem) => !isDismissed(problem)),
      atMs,
    );
    const openIds = new Set(open.map(instanceId));
    const isClosed = (problem: InstanceProblem): boolean => !openIds.has(instanceId(problem));
    const ends = new Map(
      published
        .filter(isClosed)
        .map((each) => [
          instanceId(each),
          endOf(each, records.get(instanceId(each)), isRunningStatus(observe?.(each).instance?.status ?? '')),
        ]),
    );
    for (const problem of found.filter(isClosed)) {
      const id = instanceId(problem);
      const record = records.get(id);
      const reason: InstanceReason = isDismissed(problem)
        ? { kind: 'dismissed', by: deps.dismissed().get(problemId(problem)) ?? null, atMs }
        : { kind: 'unwatched' };
      if (problem.kind === 'frozen') states.freezes.explain(id, reason);
      else if (record) records.set(id, { ...record, state: { is: 'idle', atMs, reason } });
      loops.forget(id);
      ends.set(id, {
        outcome: outcomeOf(reason),
        ...(problem.kind !== 'frozen' && endBounds(problem, records.get(id))),
        ...(reason.kind === 'dismissed' && reason.by !== null && { by: reason.by }),
      });
    }
    if (!jsonEqual(open, published)) published = open;
    states.commit();
    const hidden = new Set(
      open.filter((each) => observe === null || isStatusMasked(observe(each))).map(instanceId),
    );
    const { awaited = [], excluded = [] } = observe === null ? {} : interruptedOf(deps, observe);
    const { watched = [], unwatched = [] } = Object.groupBy(unreadOf(deps, snapshot), (instance) =>
      isWatched(instance, deps.watch()) ? 'watched' : 'unwatched',
    );
    const stillDown = excluded.filter((record) => resultOf(record) === 'pending');
    return {
      ...withInstanceProblems(snapshot, published),
      instanceEvidence: {
        ends,
        hidden,
        ...lateEvidenceOf(deps),
        workloads: observe && workloadsOf(deps, awaited, excluded, observe, snapshot),
        countUnawaited: (member) =>
          awaited.some((each) => each.member === member)
            ? 0
            : stillDown.filter((each) => each.member === member).length,
        leftStopped: (member) => leftStoppedOn(deps, member),
        lastRunning: () => lastRunningOf(deps),
        unread: watched.map(qualifiedName).toSorted(),
        unwatched: new Set([...unwatched, ...stillDown].map(qualifiedName)),
      },
      findInstance: instances.lastReading,
    };
  };
}
