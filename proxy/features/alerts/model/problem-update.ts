/** Brings a tracked problem up to date with its record. */

import { isInstanceOutage } from '#core/domain/account/instance-groups.ts';
import { isFault } from '#core/domain/problems/interval.ts';
import {
  LEVEL_RANK,
  atWorst,
  isFlapping,
  isMemberOutage,
  isOpenProblem,
} from '#core/domain/problems/record.ts';
import type { TrackedProblem } from '#core/history/stored/incident-state.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { createProblem, descriptionOf, hasKind, revise, severityOf } from './tracked-problem.ts';

export const isNotified = (record: ProblemRecord): boolean => isOpenProblem(record) && isFault(record);

/** Copies the record's description, state and end. */
function withRecord(problem: TrackedProblem, record: ProblemRecord, nowMs: number): TrackedProblem {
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
  // The record learns only after its end which instances kept running.
  if (next.code === 'cut-off' && atWorst(record).code === 'cut-off') next.params = atWorst(record).params;
  if (problem.isOpen && isMemberOutage(problem))
    next.params = { ...next.params, notifiedAs: problem.params.notifiedAs ?? problem.code };
  return next;
}

/** The last message said that the instance was still running, if only between restarts. */
const hasGoneDown = ({ code }: TrackedProblem, record: ProblemRecord): boolean =>
  isInstanceOutage(record) && (code === 'instance-restart-loop' || code === 'instance-frozen');

export function update(
  problem: TrackedProblem,
  record: ProblemRecord | undefined,
  nowMs: number,
  isOrphaned = false,
): TrackedProblem {
  // Planned work does not withdraw a problem that has been notified and still lasts.
  const isPlanned = record?.planned && (problem.status === 'clear' || !problem.isOpen);
  if (record === undefined || isPlanned)
    return { ...problem, status: 'clear', clearSeenMs: problem.clearSeenMs ?? nowMs };
  const next = withRecord(problem, record, nowMs);
  if (next.status !== 'present') return next;
  if (!isNotified(record))
    return next.isOpen || isOrphaned ? next : { ...next, status: 'recovering', firstSeenMs: nowMs };
  // A consequence has become a fault of its own.
  if (next.follows !== null) return revise({ ...next, follows: null }, 'began');
  const severity = severityOf(record);
  const isWorse = LEVEL_RANK[severity] > LEVEL_RANK[problem.severity] || hasGoneDown(problem, record);
  return isWorse ? revise({ ...next, severity, isAcknowledged: false }, 'escalated') : next;
}

export const fromRecord = (record: ProblemRecord, nowMs: number): TrackedProblem =>
  update(createProblem(descriptionOf(record), severityOf(record), record.since, nowMs), record, nowMs);
