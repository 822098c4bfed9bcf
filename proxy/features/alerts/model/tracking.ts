/** Decides when the start and the end of each recorded problem are reported. */

import { isInstanceOutage } from '../../../core/domain/account/instance-groups.ts';
import { isClusterOutage } from '../../../core/domain/account/seriousness.ts';
import { isLeader } from '../../../core/domain/database/roles.ts';
import { countOf, namesIn } from '../../../core/domain/instances/instance-lists.ts';
import { qualifiedName } from '../../../core/domain/instances/instance-name.ts';
import { isConsequence, isFault } from '../../../core/domain/problems/interval.ts';
import {
  LEVEL_RANK,
  UPGRADE_KEY,
  isFlapping,
  isOpenProblem,
  isMemberOutage,
  memberDownKey,
} from '../../../core/domain/problems/record.ts';
import { KINDS } from '../../../core/domain/problems/registry.ts';
import type { Situation } from '../../../core/domain/problems/situation.ts';
import { HOUR_MS, SECOND_MS } from '../../../core/domain/time.ts';
import type { TrackedProblem } from '../../../core/history/stored/incident-state.ts';
import type { ProblemRecord } from '../../../core/wire/problem.ts';
import { createProblem, descriptionOf, hasKind, isDamped, severityOf } from './tracked-problem.ts';

export type EndedProblem = TrackedProblem & { endedAtMs: number };

/** `changed` lists the open problems that have a new revision. */
export type Changes = { changed: TrackedProblem[]; ended: EndedProblem[] };

export type RecordsByKey = ReadonlyMap<string, ProblemRecord>;

type Moment = { afterMs: number; nowMs: number; situation: Situation };

/** How much longer an end waits for similar problems, so that they share one notification. */
const MAX_BATCH_MS = 10 * SECOND_MS;

/** How long a flapping problem must keep its state before that is reported. It is 10 minutes by default. */
export const dampingOf = (afterMs: number): number => Math.max(Math.min(40 * afterMs, HOUR_MS), 2 * afterMs);

const delayOf = (problem: TrackedProblem, afterMs: number): number =>
  Math.max(afterMs, hasKind(problem) ? (KINDS[problem.code].delayMs ?? 0) : 0);

export const isNotified = (record: ProblemRecord): boolean => isOpenProblem(record) && isFault(record);

/** An outage of the whole cluster stands for the outages of its members, and an upgrade for its restarts. */
const standsFor = (problem: TrackedProblem, { params }: ProblemRecord): boolean =>
  isClusterOutage(problem) || (problem.key === UPGRADE_KEY && params.isDaemonOnly === true);

/**
 * Whether the record is a consequence that no incident would cover, because its cause ended too soon to be notified,
 * or was found only afterward.
 */
export function isOrphan(record: ProblemRecord, tracked: readonly TrackedProblem[]): boolean {
  if (KINDS[record.code].notifies !== 'with-cause' || !isOpenProblem(record) || !isConsequence(record))
    return false;
  return !tracked.some(
    (each) => (each.isOpen || isPending(each)) && (each.key === record.causedBy || standsFor(each, record)),
  );
}

const revise = (problem: TrackedProblem, change: TrackedProblem['change']): TrackedProblem =>
  problem.isOpen ? { ...problem, change, revision: problem.revision + 1 } : problem;

/** Clamps to the current time, so that a clock that was set backwards does not delay notifications. */
function clampTimes(problem: TrackedProblem, nowMs: number): TrackedProblem {
  const next = { ...problem };
  for (const field of [
    'startedAtMs',
    'firstSeenMs',
    'presentSinceMs',
    'clearSinceMs',
    'clearSeenMs',
  ] as const)
    if ((next[field] ?? nowMs) > nowMs) next[field] = nowMs;
  return next;
}

function update(
  problem: TrackedProblem,
  record: ProblemRecord | undefined,
  nowMs: number,
  isOrphaned = false,
): TrackedProblem {
  const isClear = problem.status === 'clear';
  if (record === undefined || (record.planned && (isClear || !problem.isOpen)))
    return { ...problem, status: 'clear', clearSeenMs: problem.clearSeenMs ?? nowMs };
  const { state, end, causedBy, since } = record;
  const { causedBy: _causedBy, ...rest } = problem;
  const next: TrackedProblem = {
    ...rest,
    // A phase of the recovery does not rename the problem.
    ...(hasKind(problem) && (state === 'present' || record.code === problem.code) && descriptionOf(record)),
    ...(causedBy !== undefined && { causedBy }),
    isNotice: record.level === 'notice',
    status: end === undefined ? state : 'clear',
    presentSinceMs: Math.max(problem.startedAtMs, since.atMs),
    recurrences: Math.max(problem.recurrences, record.earlierStarts?.length ?? 0),
    isFlapping: problem.isOpen ? problem.isFlapping : isFlapping(record),
    clearSinceMs: end?.atMs ?? null,
    clearAfterMs: end?.afterMs ?? null,
    clearSeenMs: end === undefined ? null : (problem.clearSeenMs ?? nowMs),
    outcome: end === undefined || end.outcome === 'recovered' ? null : end.outcome,
  };
  if (record.params.isUnlisted === true && problem.isFlapping) {
    next.outcome = 'removed';
    // A list can omit an instance for a moment, so its absence gets the delay of any other end.
    if (problem.outcome === null) next.clearSeenMs = nowMs;
  }
  if (problem.isOpen && isMemberOutage(problem))
    next.params = { ...next.params, notifiedAs: problem.params.notifiedAs ?? problem.code };
  if (next.status !== 'present') return next;
  if (!isNotified(record))
    return next.isOpen || isOrphaned ? next : { ...next, status: 'recovering', firstSeenMs: nowMs };
  if (next.follows !== null) return revise({ ...next, follows: null }, 'began');
  const severity = severityOf(record);
  // The last message said that the instance was still running, if only between restarts.
  const hasGoneDown =
    isInstanceOutage(record) &&
    (problem.code === 'instance-restart-loop' || problem.code === 'instance-frozen');
  return LEVEL_RANK[severity] > LEVEL_RANK[problem.severity] || hasGoneDown
    ? revise({ ...next, severity, isAcknowledged: false }, 'escalated')
    : next;
}

export const fromRecord = (record: ProblemRecord, nowMs: number): TrackedProblem =>
  update(createProblem(descriptionOf(record), severityOf(record), record.since, nowMs), record, nowMs);

export const isPending = ({ isOpen, status }: TrackedProblem): boolean => !isOpen && status === 'present';

const openByKey = (problems: readonly TrackedProblem[]): Map<string | null | undefined, TrackedProblem> =>
  new Map(problems.filter(({ isOpen }) => isOpen).map((problem) => [problem.key, problem]));

const causesOf = (open: readonly TrackedProblem[]): Set<string> =>
  new Set(open.flatMap(({ key, causedBy }) => [key, causedBy ?? key]));

/** One failure of a host or a daemon can show as any of these. */
const isOutage = (problem: TrackedProblem): boolean =>
  isMemberOutage(problem) ||
  isClusterOutage(problem) ||
  problem.code === 'electing' ||
  problem.key === UPGRADE_KEY;

/** Opens the problems that are due, and with them the younger ones that are part of the same failure. */
function openDue(
  problems: readonly TrackedProblem[],
  { afterMs, nowMs, situation }: Moment,
): TrackedProblem[] {
  const causes = causesOf(problems.filter(({ isOpen }) => isOpen));
  const failed = new Set(problems.flatMap((each) => (each.isOpen ? namesIn(each, 'failed') : [])));
  // An instance that an open outage left down has already lasted for the delay, even if its cause is unknown.
  const isLeftDown = ({ code, causedBy = '', subject: { project, name } }: TrackedProblem): boolean =>
    (code === 'instance-not-restarted' && causes.has(causedBy)) ||
    (code === 'instance-stopped' &&
      failed.has(qualifiedName({ project: project ?? 'default', name: name ?? '' })));
  const away = new Set(problems.flatMap((each) => (each.isOpen && isMemberOutage(each) ? each.key : [])));
  const isLeaderAway = situation.snapshot.members.every(
    ({ roles, server_name }) => !isLeader(roles) || away.has(memberDownKey(server_name)),
  );
  const leftMs = (problem: TrackedProblem): number => {
    // The election after the leader's notified outage is no news. One that outlasts its limit becomes `database-silent`.
    if (problem.code === 'electing' && away.has(problem.causedBy ?? '') && isLeaderAway) return Infinity;
    return isLeftDown(problem) ? 0 : problem.firstSeenMs + delayOf(problem, afterMs) - nowMs;
  };
  // A message about a member must not omit that it is down.
  const failing = new Set(
    problems.filter((each) => isPending(each) && isMemberOutage(each)).map(({ subject }) => subject.name),
  );
  const groupOf = (problem: TrackedProblem): string =>
    isOutage(problem) || (problem.subject.kind === 'member' && failing.has(problem.subject.name))
      ? 'outage'
      : problem.cause;
  const dueGroups = new Set(problems.filter((each) => isPending(each) && leftMs(each) <= 0).map(groupOf));
  return problems.map((problem) =>
    isPending(problem) && dueGroups.has(groupOf(problem)) && leftMs(problem) <= afterMs
      ? revise({ ...problem, isOpen: true }, problem.isFlapping ? 'flapping' : 'began')
      : problem,
  );
}

/** Adds the faults that an open problem has caused and that are not notified themselves. */
function withConsequences(
  problems: readonly TrackedProblem[],
  records: RecordsByKey,
  nowMs: number,
): TrackedProblem[] {
  const open = openByKey(problems);
  const ofCluster = [...open.values()].filter(({ subject }) => subject.kind === 'cluster');
  const pending = new Set(
    problems.filter((each) => isPending(each) && isClusterOutage(each)).map(({ key }) => key),
  );
  const all = new Map(problems.map((problem) => [problem.key, problem]));
  for (const record of records.values()) {
    const { key, causedBy, state: status } = record;
    const cause =
      causedBy === undefined
        ? undefined
        : (open.get(causedBy) ?? ofCluster.find((each) => standsFor(each, record)));
    // It joins with the message about its own cause.
    if (pending.has(causedBy ?? '')) continue;
    if (cause === undefined || open.has(key) || !isOpenProblem(record) || !isConsequence(record)) continue;
    all.set(key, {
      ...fromRecord(record, nowMs),
      status,
      follows: cause.key,
      isOpen: true,
      isFlapping: false,
      revision: 1,
    });
  }
  return [...all.values()];
}

/** An upgrade that shows only at its end joins the outages that its restarts have opened, without a message. */
function withLateUpgrade(
  problems: TrackedProblem[],
  records: RecordsByKey,
  { afterMs, nowMs }: Moment,
): TrackedProblem[] {
  const record = records.get(UPGRADE_KEY);
  const open = openByKey(problems);
  if (record?.state !== 'recovering' || open.has(UPGRADE_KEY)) return problems;
  // It would otherwise join again after its own end has been notified.
  if (nowMs - (record.end?.atMs ?? nowMs) > afterMs / 2) return problems;
  const cause = [...open.values()].find(
    (each) => (isClusterOutage(each) || isMemberOutage(each)) && each.startedAtMs >= record.since.atMs,
  );
  if (cause === undefined) return problems;
  const upgrade = { ...fromRecord(record, nowMs), follows: cause.key, isOpen: true, revision: 1 };
  return [...problems.filter(({ key }) => key !== UPGRADE_KEY), upgrade];
}

function settle(problem: TrackedProblem, { afterMs, nowMs }: Moment): TrackedProblem {
  const stableMs = nowMs - Math.max(problem.presentSinceMs, problem.firstSeenMs);
  return problem.isFlapping && problem.status === 'present' && stableMs >= dampingOf(afterMs)
    ? revise({ ...problem, isFlapping: false }, 'settled')
    : problem;
}

function findEnded(
  problems: readonly TrackedProblem[],
  records: RecordsByKey,
  { afterMs, nowMs }: Moment,
): TrackedProblem[] {
  const open = openByKey(problems);
  const overdueMs = (problem: TrackedProblem): number =>
    records.get(problem.key)?.params.isInDoubt === true
      ? -Infinity
      : nowMs - (problem.clearSeenMs ?? nowMs) - (isDamped(problem) ? dampingOf(afterMs) : afterMs);
  const batchMs = Math.min(afterMs, MAX_BATCH_MS);
  const clear = [...open.values()].filter(({ status }) => status === 'clear');
  // A problem and its consequences share one notification if they recover together.
  const waiting = new Set(clear.filter((each) => overdueMs(each) < 0).map(({ follows }) => follows));
  const groups = Map.groupBy(
    clear.filter((each) => overdueMs(each) >= -batchMs),
    ({ cause }) => cause,
  );
  const ready = new Set(
    [...groups.values()].flatMap((group) => {
      const due = group.filter((each) => overdueMs(each) >= 0 && !waiting.has(each.key));
      return due.length === group.length || due.some((each) => overdueMs(each) >= batchMs) ? due : [];
    }),
  );
  const ended = [...ready].filter(({ follows }) => {
    const cause = open.get(follows);
    return cause === undefined || ready.has(cause) || (cause.status === 'present' && !cause.isFlapping);
  });
  // Do not resolve the incident while another problem is about to join it.
  const causes = causesOf([...open.values()]);
  const isJoining = problems.some((each) =>
    causes.has(each.causedBy ?? '')
      ? !each.isOpen && each.status !== 'clear'
      : isPending(each) && delayOf(each, afterMs) === afterMs,
  );
  return isJoining && ended.length === open.size ? [] : ended;
}

/** An outage can turn into a wider one or into an upgrade. Any other problem is replaced only if its subject is renamed. */
const lineageOf = (problem: TrackedProblem): string =>
  isOutage(problem) ? 'outage' : `${problem.code} ${problem.startedAtMs}`;

/** Only a recovery stops the delay. What replaces or hides a waiting problem takes over the time that it has waited. */
function withInheritedDelays(
  problems: readonly TrackedProblem[],
  before: readonly TrackedProblem[],
): TrackedProblem[] {
  const wasPending = new Set(before.filter(isPending).map(({ key }) => key));
  const replaced = Map.groupBy(
    problems.filter(
      ({ key, status, outcome }) =>
        wasPending.has(key) && (status === 'unobserved' || outcome === 'superseded'),
    ),
    lineageOf,
  );
  return problems.map((problem) => {
    const earlier = isPending(problem) ? replaced.get(lineageOf(problem)) : undefined;
    if (earlier === undefined) return problem;
    return {
      ...problem,
      firstSeenMs: earlier.reduce((ms, each) => Math.min(ms, each.firstSeenMs), problem.firstSeenMs),
    };
  });
}

const asEnded = (problem: TrackedProblem, nowMs: number): EndedProblem => ({
  ...problem,
  endedAtMs: Math.max(problem.startedAtMs, problem.clearSinceMs ?? nowMs),
});

/** Whether instances were down or lost in the outage. */
const hadImpact = (problem: TrackedProblem): boolean =>
  problem.code === 'workload-down'
    ? countOf(problem, 'restarted') + countOf(problem, 'healed') + countOf(problem, 'removed') > 0
    : isMemberOutage(problem) && problem.outcome === 'removed';

/**
 * A subject that fails again before its end is notified stays one problem, but its new record describes only the new
 * outage. That includes a new member with the name of a removed one. Returns the earlier outages that the account keeps.
 */
export const findReplacedOutages = (
  before: readonly TrackedProblem[],
  records: RecordsByKey,
  nowMs: number,
): EndedProblem[] =>
  before
    .filter((each) => each.isOpen && each.status === 'clear' && hadImpact(each))
    .filter(({ key, presentSinceMs }) => {
      const record = records.get(key);
      return (
        record !== undefined && isOpenProblem(record) && !record.planned && record.since.atMs > presentSinceMs
      );
    })
    .map((each) => asEnded(each, nowMs));

export function track(
  known: readonly TrackedProblem[],
  records: RecordsByKey,
  moment: Moment,
): Changes & { problems: TrackedProblem[] } {
  const { afterMs, nowMs } = moment;
  const { watchedSinceMs } = moment.situation.snapshot;
  // This precedes the update, so that a recurrence after a pause of Rollcall does not inherit an expired delay.
  const before = known.filter(
    ({ isOpen, clearSeenMs }) => isOpen || nowMs - (clearSeenMs ?? nowMs) <= afterMs,
  );
  const revisions = new Map(before.map(({ key, revision }) => [key, revision]));
  const isChanged = ({ key, revision, follows }: TrackedProblem): boolean =>
    revision > (revisions.get(key) ?? 0) && follows === null;
  const orphans = new Set([...records.values()].flatMap((each) => (isOrphan(each, before) ? each.key : [])));
  const added = [...records.values()]
    .filter((record) => !revisions.has(record.key) && (isNotified(record) || orphans.has(record.key)))
    .filter(({ state, causedBy }) => state === 'present' || causedBy !== undefined)
    .toSorted((a, b) => a.key.localeCompare(b.key, 'en', { numeric: true }))
    .map((record) => fromRecord(record, nowMs));
  // When a cluster returns, its members appear one by one. Each gets the delay, as if it had just failed.
  // An upgrade hides its members in the same way.
  const hasClusterOutage = before.some(
    (each) => each.isOpen && (isClusterOutage(each) || each.key === UPGRADE_KEY),
  );
  const updated = before
    // A recurrence must not inherit the delay of a problem that turned out to be none.
    .filter(
      ({ key, isOpen, subject }) =>
        isOpen || subject.kind === 'member' || !records.get(key)?.params.isWithdrawn,
    )
    .map((each) =>
      hasClusterOutage && !each.isOpen && each.status === 'unobserved'
        ? { ...each, firstSeenMs: nowMs }
        : each,
    )
    .map((problem) => update(problem, records.get(problem.key), nowMs, orphans.has(problem.key)))
    .map((problem) => settle(clampTimes(problem, nowMs), moment));
  const current = withInheritedDelays([...updated, ...added], before);
  const opened = withLateUpgrade(openDue(current, moment), records, moment);
  const all = withConsequences(opened, records, nowMs);

  // The first snapshots after Rollcall's start can be incomplete.
  const ending = new Set(Math.abs(nowMs - watchedSinceMs) < afterMs ? [] : findEnded(all, records, moment));
  const ended = [...ending].map((problem) => asEnded(problem, nowMs));
  const problems = all.filter((problem) => !ending.has(problem));
  return { problems, changed: problems.filter(isChanged), ended };
}
