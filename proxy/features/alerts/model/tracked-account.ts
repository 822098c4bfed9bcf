/** Builds the account of an open incident from its tracked problems. */

import { accountOf } from '#core/domain/account/account.ts';
import { UPGRADE_KEY } from '#core/domain/problems/record.ts';
import type { Situation } from '#core/domain/problems/situation.ts';
import type { IncidentState, TrackedProblem } from '#core/history/stored/incident-state.ts';
import type { Account, AccountProblem } from '#core/wire/account.ts';
import type { Span } from '#core/wire/span.ts';
import { hasKind, hasRecurred, isDamped } from './tracked-problem.ts';

type Tracked = TrackedProblem & { endedAtMs?: number };

/** An election or a missing vote after a failure is not news, but the instances of the failed member are. */
export const isSideEffect = ({ follows, code }: TrackedProblem): boolean =>
  follows !== null && code !== 'workload-down';

export const spanOf = (
  { startedAtMs, witnessed, startedAfterMs, clearAfterMs }: TrackedProblem,
  endedAtMs: number | null,
): Span => ({
  startedAtMs,
  witnessed,
  ...(startedAfterMs !== undefined && { startedAfterMs }),
  endedAtMs,
  ...(endedAtMs !== null && clearAfterMs !== null && { endedAfterMs: Math.min(clearAfterMs, endedAtMs) }),
});

/** Returns nothing for an adopted alert that matches no kind. */
export function toAccountProblem(problem: Tracked): AccountProblem[] {
  if (!hasKind(problem)) return [];
  const { key, code, subject, params, severity, causedBy, status, outcome, isFlapping } = problem;
  const { endedAtMs = null, recurrences, presentSinceMs } = problem;
  // An end that is not confirmed yet need not be a recovery.
  const endingState = outcome === null || outcome === 'superseded' ? 'recovering' : outcome;
  const openState = status === 'clear' ? endingState : status;
  return [
    {
      key,
      code,
      subject,
      params,
      severity,
      state: endedAtMs === null ? openState : (outcome ?? 'recovered'),
      ...spanOf(problem, endedAtMs),
      // The subject has been healthy since the problem first began.
      ...(endedAtMs === null && recurrences > 0 && !isFlapping && { startedAtMs: presentSinceMs }),
      ...(causedBy !== undefined && { causedBy }),
      ...(endedAtMs !== null && hasRecurred(problem) && { recurred: true }),
      ...(isFlapping && { flapping: true }),
    },
  ];
}

/** A text states a recovery as soon as it is observed. Only the decision to notify waits until it has lasted. */
export const asObserved = (problem: Tracked): Tracked =>
  problem.endedAtMs === undefined && problem.status === 'clear' && !isDamped(problem)
    ? {
        ...problem,
        endedAtMs: Math.max(problem.startedAtMs, problem.clearSinceMs ?? problem.clearSeenMs ?? 0),
      }
    : problem;

/** Instances must not be called running again while the problem that they had recovered from continues. */
const isContinued = ({ key, code, startedAtMs, endedAtMs }: Tracked, all: readonly Tracked[]): boolean =>
  code === 'workload-down' &&
  endedAtMs !== undefined &&
  all.some((each) => each.key === key && each.startedAtMs === startedAtMs && each.endedAtMs === undefined);

export const accountOfTracked = (problems: readonly Tracked[], situation: Situation | null): Account =>
  accountOf(
    problems
      .filter((each) => (!isSideEffect(each) || each.key === UPGRADE_KEY) && !isContinued(each, problems))
      .flatMap(toAccountProblem),
    { situation },
  );

export const accountOfState = ({ problems, ended }: IncidentState, situation: Situation | null): Account =>
  accountOfTracked([...ended, ...problems.filter(({ isOpen }) => isOpen).map(asObserved)], situation);
