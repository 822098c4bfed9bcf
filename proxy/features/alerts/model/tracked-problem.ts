/** Copies what a notification needs from a problem's record. */

import { causeOf } from '../../../core/domain/problems/describe.ts';
import type { Described } from '../../../core/domain/problems/finding.ts';
import { UPGRADE_KEY } from '../../../core/domain/problems/record.ts';
import { KINDS } from '../../../core/domain/problems/registry.ts';
import type { TrackedProblem } from '../../../core/history/stored/incident-state.ts';
import type { Severity } from '../../../core/wire/incident.ts';
import type { ProblemRecord } from '../../../core/wire/problem.ts';

/** False for an alert of an older version that matches no kind. */
export const hasKind = <T extends TrackedProblem>(problem: T): problem is T & Described =>
  problem.code in KINDS;

/** That no member responds at the end of an upgrade is no escalation. */
export const severityOf = ({ key, level }: ProblemRecord): Severity =>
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
