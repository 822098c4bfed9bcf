/** Records every problem as an interval. No later step decides whether something is wrong. */

import type { ProblemRecord } from '#core/wire/problem.ts';
import type { Since } from '#core/wire/since.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { survivorParams } from '../database/cut-off.ts';
import { areInstancesLive, isFresh } from '../freshness.ts';
import type { ObservedSnapshot } from '../instances/instance-evidence.ts';
import { jsonEqual } from '../members/same-listing.ts';
import { detectPastProblems, detectProblems } from './detect.ts';
import type { Detected } from './finding.ts';
import {
  isRetrospective,
  LEVEL_RANK,
  STABLE_MS,
  WITHDRAWN,
  asUnobserved,
  atWorst,
  isFlapping,
  isMemberOutage,
  isOpenProblem,
  isWithdrawn,
} from './record.ts';
import { isListReadable } from './recovery.ts';
import { KINDS } from './registry.ts';
import { type Situation, situationOf } from './situation.ts';

/** The evidence of planned work can arrive this much later than its effect. */
const LATE_PLAN_MS = 15_000;
/** A shorter lack of observations, as during an election, does not make an end uncertain. */
const MIN_GAP_MS = 10_000;
const MAX_EARLIER_STARTS = 200;

/**
 * Whether a record has ended although its fault can have gone on: it was no longer watched, it was a notice until it
 * became watched, or it was a member's restart until an upgrade took over.
 */
const mayResume = (problem: ProblemRecord): boolean =>
  problem.end?.outcome === 'unmonitored' ||
  (problem.end?.outcome === 'superseded' && (problem.level === 'notice' || isMemberOutage(problem)));

function begin(found: Detected, previous: ProblemRecord | undefined, first: Since): ProblemRecord {
  const { atMs, witnessed, afterMs } = found.since ?? first;
  const isResumed = previous !== undefined && mayResume(previous) && atMs === previous.since.atMs;
  const previousEndMs = previous?.end && !isWithdrawn(previous) && !isResumed ? previous.end.atMs : -Infinity;
  const isRecurrence =
    previous?.end?.outcome === 'recovered' &&
    !previous.planned &&
    !isWithdrawn(previous) &&
    previousEndMs - previous.since.atMs < STABLE_MS;
  // The cluster can report an outage after its end. That and its side effects are no new occurrence.
  const isLateReport =
    atMs <= previousEndMs && (found.state === 'recovering' || KINDS[found.code].notifies === 'none');
  const earlierStarts = isRecurrence
    ? [...(previous.earlierStarts ?? []), ...(isLateReport ? [] : [previous.since.atMs])]
    : [];
  const clamped = (ms: number): number => Math.min(first.atMs, Math.max(ms, previousEndMs));
  return {
    ...found,
    since: {
      atMs: clamped(atMs),
      witnessed,
      ...(!witnessed && afterMs !== undefined && { afterMs: clamped(afterMs) }),
    },
    seenAtMs: first.atMs,
    ...(earlierStarts.length > 0 && { earlierStarts: earlierStarts.slice(-MAX_EARLIER_STARTS) }),
  };
}

function advance(problem: ProblemRecord, { planned, ...found }: Detected, lastMs: number): ProblemRecord {
  const { since, seenAtMs, earlierStarts, causedBy } = problem;
  const { code, level, params } = atWorst(problem);
  const isMilder = found.state === 'recovering' || LEVEL_RANK[found.level] < LEVEL_RANK[level];
  const lastPresentAtMs = problem.lastPresentAtMs ?? lastMs;
  const beganAs = problem.params.beganAs ?? problem.code;
  return {
    ...found,
    ...(isMemberOutage(found) && beganAs !== found.code && { params: { ...found.params, beganAs } }),
    since,
    seenAtMs,
    ...(earlierStarts && { earlierStarts }),
    ...(causedBy !== undefined && { causedBy }),
    ...(isMilder && { worst: { code, level, params } }),
    ...(found.state !== 'present' && { lastPresentAtMs }),
    ...(planned && (problem.planned ?? lastMs - seenAtMs < LATE_PLAN_MS) && { planned }),
  };
}

/** Whether the data became stale although no request failed, as when Rollcall itself was paused. */
function wasOnlyStale({ code, since }: ProblemRecord, before: ClusterSnapshot): boolean {
  if (code !== 'unreachable' && code !== 'list-failing') return false;
  const list = before.parts.members;
  const listedAtMs = list.observedAtMs ?? Infinity;
  return (
    list.status === 'ok' &&
    !isFresh(list, before, before.observedAtMs) &&
    since.atMs >= listedAtMs &&
    before.members.every(({ probe }) => probe.failure === null || probe.since.atMs < listedAtMs)
  );
}

/** Ends a problem that is no longer detected, but only on evidence of its recovery. */
function conclude(problem: ProblemRecord, situation: Situation, before: ClusterSnapshot): ProblemRecord {
  const { observedAtMs: lastMs, parts } = before;
  const recovery = KINDS[problem.code].recovery(problem, situation);
  if (typeof recovery === 'string') return { ...asUnobserved(problem, lastMs), state: recovery };
  const { nowMs } = situation;
  // Only a problem that was first seen during its recovery can have no duration.
  const earliestEndMs = problem.since.atMs + (problem.state === 'recovering' ? 0 : 1);
  const { awaitsEvidence: _awaitsEvidence, lastPresentAtMs, ...rest } = problem;
  // Only the member list shows a removal, and probes keep failing while that list is unreadable.
  const isRemoved = recovery.outcome === 'removed' && problem.subject.kind === 'member';
  const afterMs =
    lastPresentAtMs ??
    recovery.afterMs ??
    (isRemoved ? Math.max(problem.since.atMs, parts.members.observedAtMs ?? 0) : undefined);
  const { atMs, witnessed } =
    recovery.at !== undefined && recovery.at.atMs >= earliestEndMs && recovery.at.atMs <= nowMs
      ? recovery.at
      : {
          atMs: Math.max(nowMs, problem.since.atMs),
          witnessed: problem.state !== 'unobserved' && !isRemoved,
        };
  const isBound = !witnessed && afterMs !== undefined && atMs - afterMs > MIN_GAP_MS;
  return {
    ...rest,
    params: wasOnlyStale(problem, before) ? WITHDRAWN : (recovery.params ?? rest.params),
    // History describes a problem by its most serious phase.
    ...(rest.worst?.code === rest.code && {
      worst: { ...rest.worst, params: { ...rest.worst.params, ...recovery.params } },
    }),
    end: { atMs, ...(isBound && { afterMs }), outcome: recovery.outcome },
  };
}

/** Whether a current list lacks the subject, because it was deleted or renamed. */
function isUnlisted({ subject }: ProblemRecord, situation: Situation): boolean {
  const { kind, name, project = 'default' } = subject;
  const { findInstance, rings } = situation.snapshot;
  if (name === null || !isListReadable(situation)) return false;
  if (kind === 'member') return situation.memberNamed(name) === undefined;
  return (
    kind === 'instance' &&
    areInstancesLive(rings.instances, situation.nowMs) &&
    findInstance !== undefined &&
    findInstance({ project, name }) === undefined
  );
}

function amend(problem: ProblemRecord, situation: Situation): ProblemRecord {
  const amended = KINDS[problem.code].amend?.(problem, situation);
  // A snapshot that is published again has no new evidence.
  if (amended === undefined && !(isFlapping(problem) && situation.snapshot.findInstance)) return problem;
  const { isUnlisted: _before, ...own } = amended ?? problem.params;
  // Its incident is still open, and would wait for a subject that no longer exists to become stable.
  const isGone =
    isFlapping(problem) && problem.end?.outcome === 'recovered' && isUnlisted(problem, situation);
  const params = isGone ? { ...own, isUnlisted: true } : own;
  return jsonEqual(params, problem.params) ? problem : { ...problem, params };
}

/** Adds what is learned of an outage after its end, to whichever phase describes it. */
function withAftermath(problem: ProblemRecord, { snapshot }: Situation): ProblemRecord {
  const { end, subject, params, worst } = problem;
  const isRemoved = end?.outcome === 'removed' && isMemberOutage(problem);
  const learned = isRemoved
    ? snapshot.removals?.get(subject.member ?? '')
    : survivorParams(problem, snapshot);
  if (!learned) return problem;
  return {
    ...problem,
    params: { ...learned, ...params },
    ...(worst && { worst: { ...worst, params: { ...learned, ...worst.params } } }),
  };
}

function withCause(
  problem: ProblemRecord,
  all: ReadonlyMap<string, ProblemRecord>,
  nowMs: number,
): ProblemRecord {
  const { causedBy: find, notifies } = KINDS[problem.code];
  const { causedBy, ...rest } = problem;
  // A cause is permanent, except that a side effect which outlasts its cause becomes a problem of its own.
  if (find === undefined || !isOpenProblem(problem) || (causedBy !== undefined && notifies !== 'uncaused'))
    return problem;
  const cause = find(problem, all, nowMs);
  return cause === undefined ? rest : { ...rest, causedBy: cause.key };
}

/** Returns `observed` with its problems. `before` is the previous result, or the last stored snapshot. */
export function trackProblems(
  before: ClusterSnapshot,
  {
    instanceEvidence,
    findInstance,
    reboots = [],
    readings,
    removals,
    risesOf,
    vanishedOperations = [],
    ...observed
  }: ObservedSnapshot,
): ClusterSnapshot {
  const { problems: recorded, observedAtMs: lastMs } = before;
  const snapshot = { ...observed, ...(recorded && { problems: recorded }) };
  // Until the first poll ends, the snapshot shows the state from before Rollcall started.
  if (snapshot.parts.members.status === 'pending') return snapshot;

  const { observedAtMs: nowMs } = snapshot;
  const situation = situationOf(
    {
      ...snapshot,
      reboots,
      vanishedOperations,
      ...(instanceEvidence && { instanceEvidence }),
      ...(findInstance && { findInstance }),
      ...(readings && { readings }),
      ...(removals && { removals }),
      ...(risesOf && { risesOf }),
    },
    nowMs,
  );
  const found = detectProblems(situation);
  const known = new Map(
    recorded
      ?.filter(
        (each) =>
          Math.abs(nowMs - (isRetrospective(each) ? each.seenAtMs : (each.end?.atMs ?? nowMs))) < STABLE_MS,
      )
      .map((problem) => [problem.key, problem]),
  );
  let earlier: Situation | undefined;
  const wasObservable = (problem: Detected): boolean =>
    before.parts.members.status !== 'pending' &&
    KINDS[problem.code].recovery(problem, (earlier ??= situationOf(before, lastMs))) !== 'unobserved';

  const next = new Map(known);
  for (const [key, problem] of known)
    if (!found.has(key))
      next.set(
        key,
        isOpenProblem(problem) ? conclude(problem, situation, before) : amend(problem, situation),
      );
  for (const [key, finding] of found) {
    const problem = known.get(key);
    next.set(
      key,
      problem !== undefined && isOpenProblem(problem)
        ? advance(problem, finding, lastMs)
        : begin(finding, problem, { atMs: nowMs, witnessed: wasObservable(finding) }),
    );
  }
  for (const problem of detectPastProblems(situation)) next.set(problem.key, problem);
  // The store returns records in the order of their keys, and a past verdict must equal the live one.
  const problems = [...next.values()]
    .map((problem) => withCause(withAftermath(problem, situation), next, nowMs))
    .toSorted((a, b) => (a.key < b.key ? -1 : 1));
  return {
    ...snapshot,
    problems: recorded !== undefined && jsonEqual(recorded, problems) ? recorded : problems,
  };
}
