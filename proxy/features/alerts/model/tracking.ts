/** Takes the tracked problems one step further: updates them from their records, opens them and ends them. */

import { isClusterOutage } from '#core/domain/account/seriousness.ts';
import { UPGRADE_KEY, isMemberOutage } from '#core/domain/problems/record.ts';
import type { TrackedProblem } from '#core/history/stored/incident-state.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { Decision } from './decisions.ts';
import { asEnded, findEnded } from './ending.ts';
import { isOrphan, openDue } from './opening.ts';
import { fromRecord, isNotified, update } from './problem-update.ts';
import {
  type Changes,
  type Moment,
  type RecordsByKey,
  dampingOf,
  isDaemonOutage,
  isOutage,
  isPending,
  revise,
} from './tracked-problem.ts';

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

function settle(problem: TrackedProblem, { afterMs, nowMs }: Moment): TrackedProblem {
  const stableMs = nowMs - Math.max(problem.presentSinceMs, problem.firstSeenMs);
  return problem.isFlapping && problem.status === 'present' && stableMs >= dampingOf(afterMs)
    ? revise({ ...problem, isFlapping: false }, 'settled')
    : problem;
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
    const candidates = isPending(problem) ? replaced.get(lineageOf(problem)) : undefined;
    if (candidates === undefined) return problem;
    // The upgrade takes over from one member's restart. The next member's outage does not.
    const earlier = candidates.filter(
      (each) => !(isMemberOutage(problem) && isDaemonOutage(each) && each.outcome === 'superseded'),
    );
    return {
      ...problem,
      firstSeenMs: earlier.reduce((ms, each) => Math.min(ms, each.firstSeenMs), problem.firstSeenMs),
    };
  });
}

/** A problem that ended before it was notified is remembered for one delay, so that a recurrence continues it. */
const isRemembered = ({ isOpen, clearSeenMs }: TrackedProblem, { afterMs, nowMs }: Moment): boolean =>
  isOpen || nowMs - (clearSeenMs ?? nowMs) <= afterMs;

/** A recurrence must not inherit the delay of a problem that turned out to be none. */
const wasMistaken = ({ isOpen, subject }: TrackedProblem, record: ProblemRecord | undefined): boolean =>
  !isOpen && subject.kind !== 'member' && record?.params.isWithdrawn === true;

/**
 * When a cluster returns, its members appear one by one. Each gets the delay, as if it had just failed. An upgrade
 * hides its members in the same way.
 */
function withRestartedDelays(problems: readonly TrackedProblem[], nowMs: number): readonly TrackedProblem[] {
  const hidesMembers = problems.some(
    (each) => each.isOpen && (isClusterOutage(each) || each.key === UPGRADE_KEY),
  );
  if (!hidesMembers) return problems;
  return problems.map((each) =>
    !each.isOpen && each.status === 'unobserved' ? { ...each, firstSeenMs: nowMs } : each,
  );
}

export function track(
  known: readonly TrackedProblem[],
  records: RecordsByKey,
  moment: Moment,
): Changes & { problems: TrackedProblem[]; decisions: Decision[] } {
  const { nowMs } = moment;
  // This precedes the update, so that a recurrence after a pause of Rollcall does not inherit an expired delay.
  const before = known.filter((each) => isRemembered(each, moment));
  const revisions = new Map(before.map(({ key, revision }) => [key, revision]));
  const isChanged = ({ key, revision, follows }: TrackedProblem): boolean =>
    revision > (revisions.get(key) ?? 0) && follows === null;
  const orphans = new Set([...records.values()].flatMap((each) => (isOrphan(each, before) ? each.key : [])));
  const added = [...records.values()]
    .filter((record) => !revisions.has(record.key) && (isNotified(record) || orphans.has(record.key)))
    .filter(({ state, causedBy }) => state === 'present' || causedBy !== undefined)
    .toSorted((a, b) => a.key.localeCompare(b.key, 'en', { numeric: true }))
    .map((record) => fromRecord(record, nowMs));
  const updated = withRestartedDelays(before, nowMs)
    .filter((problem) => !wasMistaken(problem, records.get(problem.key)))
    .map((problem) => update(problem, records.get(problem.key), nowMs, orphans.has(problem.key)))
    .map((problem) => settle(clampTimes(problem, nowMs), moment));
  const current = withInheritedDelays([...updated, ...added], before);
  const excused = new Set(before.flatMap(({ key, follows }) => (follows === UPGRADE_KEY ? key : [])));
  const unexcused = current.filter((each) => excused.has(each.key) && isChanged(each));
  const { problems: all, decisions } = openDue(current, unexcused, records, moment);
  const ending = new Set(findEnded(all, records, moment));
  const ended = [...ending].map((problem) => asEnded(problem, nowMs));
  const problems = all.filter((problem) => !ending.has(problem));
  return { problems, changed: problems.filter(isChanged), ended, decisions };
}
