/** Decides when the end of an open problem is reported. */

import { countOf } from '#core/domain/instances/instance-lists.ts';
import { isMemberOutage, isOpenProblem } from '#core/domain/problems/record.ts';
import { SECOND_MS } from '#core/domain/time.ts';
import type { TrackedProblem } from '#core/history/stored/incident-state.ts';
import {
  type EndedProblem,
  type Moment,
  type RecordsByKey,
  causesOf,
  dampingOf,
  delayOf,
  isDamped,
  isPending,
  openByKey,
} from './tracked-problem.ts';

/** How much longer an end waits for similar problems, so that they share one notification. */
const MAX_BATCH_MS = 10 * SECOND_MS;

/** Returns the problems whose recovery has lasted, and that wait for no similar problem or consequence. */
function findConfirmed(
  clear: readonly TrackedProblem[],
  records: RecordsByKey,
  { afterMs, nowMs }: Moment,
): Set<TrackedProblem> {
  const overdueMs = (problem: TrackedProblem): number =>
    records.get(problem.key)?.params.isInDoubt === true
      ? -Infinity
      : nowMs - (problem.clearSeenMs ?? nowMs) - (isDamped(problem) ? dampingOf(afterMs) : afterMs);
  const batchMs = Math.min(afterMs, MAX_BATCH_MS);
  // A problem and its consequences share one notification if they recover together.
  const waiting = new Set(clear.filter((each) => overdueMs(each) < 0).map(({ follows }) => follows));
  const groups = Map.groupBy(
    clear.filter((each) => overdueMs(each) >= -batchMs),
    ({ cause }) => cause,
  );
  return new Set(
    [...groups.values()].flatMap((group) => {
      const due = group.filter((each) => overdueMs(each) >= 0 && !waiting.has(each.key));
      return due.length === group.length || due.some((each) => overdueMs(each) >= batchMs) ? due : [];
    }),
  );
}

/** Whether a problem is about to join the incident, which must then not be resolved. */
function isAnyJoining(problems: readonly TrackedProblem[], afterMs: number): boolean {
  const causes = causesOf(problems.filter(({ isOpen }) => isOpen));
  return problems.some((each) =>
    causes.has(each.causedBy ?? '')
      ? !each.isOpen && each.status !== 'clear'
      : isPending(each) && delayOf(each, afterMs) === afterMs,
  );
}

export function findEnded(
  problems: readonly TrackedProblem[],
  records: RecordsByKey,
  moment: Moment,
): TrackedProblem[] {
  const { afterMs, nowMs, situation } = moment;
  // The first snapshots after Rollcall's start can be incomplete.
  if (Math.abs(nowMs - situation.snapshot.watchedSinceMs) < afterMs) return [];
  const open = openByKey(problems);
  const clear = [...open.values()].filter(({ status }) => status === 'clear');
  const confirmed = findConfirmed(clear, records, moment);
  const waitsForCause = ({ follows }: TrackedProblem): boolean => {
    const cause = open.get(follows);
    return cause !== undefined && !confirmed.has(cause) && (cause.status !== 'present' || cause.isFlapping);
  };
  const ended = [...confirmed].filter((each) => !waitsForCause(each));
  return ended.length === open.size && isAnyJoining(problems, afterMs) ? [] : ended;
}

export const asEnded = (problem: TrackedProblem, nowMs: number): EndedProblem => ({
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
