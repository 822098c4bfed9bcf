/** Creates tracked problems from records, and has the predicates that the alert rules share. */

import { isClusterOutage } from '#core/domain/account/seriousness.ts';
import { causeOf } from '#core/domain/problems/describe.ts';
import type { Described } from '#core/domain/problems/finding.ts';
import { UPGRADE_KEY, isMemberOutage } from '#core/domain/problems/record.ts';
import { KINDS } from '#core/domain/problems/registry.ts';
import type { Situation } from '#core/domain/problems/situation.ts';
import { HOUR_MS } from '#core/domain/time.ts';
import type { TrackedProblem } from '#core/history/stored/incident-state.ts';
import type { Severity } from '#core/wire/incident.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';

export type EndedProblem = TrackedProblem & { endedAtMs: number };

/** `changed` lists the open problems that have a new revision. */
export type Changes = { changed: TrackedProblem[]; ended: EndedProblem[] };

export type RecordsByKey = ReadonlyMap<string, ProblemRecord>;

export type Moment = { afterMs: number; nowMs: number; situation: Situation };

/** False for a problem of a rebuilt state that no record has described. */
export const hasKind = <T extends TrackedProblem>(problem: T): problem is T & Described =>
  problem.code in KINDS;

/** That no member responds at the end of an upgrade is no escalation. */
export const severityOf = ({ key, level }: Pick<ProblemRecord, 'key' | 'level'>): Severity =>
  level === 'notice' || key === UPGRADE_KEY ? 'degraded' : level;

type Description = Pick<TrackedProblem, 'key' | 'subject' | 'cause' | 'code' | 'params'>;

export function descriptionOf(record: ProblemRecord): Description {
  const { key, subject, code, params } = record;
  return { key, subject, code, params, cause: causeOf(record) };
}

export function createProblem(
  description: Description,
  severity: Severity,
  since: ProblemRecord['since'],
  nowMs: number,
): TrackedProblem {
  const startedAtMs = Math.min(nowMs, since.atMs);
  return {
    ...description,
    severity,
    startedAtMs,
    witnessed: since.witnessed,
    ...(since.afterMs !== undefined && { startedAfterMs: Math.min(since.afterMs, startedAtMs) }),
    firstSeenMs: nowMs,
    isOpen: false,
    status: 'present',
    presentSinceMs: startedAtMs,
    clearSinceMs: null,
    clearAfterMs: null,
    clearSeenMs: null,
    outcome: null,
    follows: null,
    recurrences: 0,
    isFlapping: false,
    isNotice: false,
    isSilenced: false,
    revision: 0,
    change: 'began',
    alertedRevision: 0,
    notified: [],
    isAcknowledged: false,
  };
}

/** A subject that was removed, or that an operator has dealt with, has no recovery that must last. */
export const isDamped = ({ isFlapping, outcome }: TrackedProblem): boolean =>
  isFlapping && (outcome === null || outcome === 'superseded');

/** Whether the subject was healthy for a part of the problem's time. */
export const hasRecurred = ({ recurrences, presentSinceMs, startedAtMs }: TrackedProblem): boolean =>
  recurrences > 0 && presentSinceMs > startedAtMs;

/** How long a flapping problem must keep its state before that is reported. It is 10 minutes by default. */
export const dampingOf = (afterMs: number): number => Math.max(Math.min(40 * afterMs, HOUR_MS), 2 * afterMs);

export const delayOf = (problem: TrackedProblem, afterMs: number): number =>
  Math.max(afterMs, hasKind(problem) ? (KINDS[problem.code].delayMs ?? 0) : 0);

export const revise = (problem: TrackedProblem, change: TrackedProblem['change']): TrackedProblem =>
  problem.isOpen ? { ...problem, change, revision: problem.revision + 1 } : problem;

export const isPending = ({ isOpen, status }: TrackedProblem): boolean => !isOpen && status === 'present';

export const openByKey = (
  problems: readonly TrackedProblem[],
): Map<string | null | undefined, TrackedProblem> =>
  new Map(problems.filter(({ isOpen }) => isOpen).map((problem) => [problem.key, problem]));

export const causesOf = (open: readonly TrackedProblem[]): Set<string> =>
  new Set(open.flatMap(({ key, causedBy }) => [key, causedBy ?? key]));

/** One failure of a host or a daemon can show as any of these. */
export const isOutage = (problem: TrackedProblem): boolean =>
  isMemberOutage(problem) ||
  isClusterOutage(problem) ||
  problem.code === 'electing' ||
  problem.key === UPGRADE_KEY;

export const isDaemonOutage = (problem: TrackedProblem): boolean =>
  isMemberOutage(problem) && problem.params.isDaemonOnly === true;
