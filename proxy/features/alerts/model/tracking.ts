/** Follows each problem from its first evidence to its end, with the delay and flap damping. */
import { LEVEL_RANK } from '../../../domain/problems/record.ts';
import { HOUR_MS, SECOND_MS } from '../../../domain/time.ts';
import type { IncidentState, TrackedProblem } from '../../../history/stored/incident-state.ts';
import { delayOf, isOutage } from './causes.ts';
import type { Finding } from './findings.ts';
import type { Observation } from './observation.ts';

export type EndedProblem = TrackedProblem & { endedAtMs: number };

/** `changed` lists the open problems that have a new revision. */
export type Changes = { changed: TrackedProblem[]; ended: EndedProblem[] };

/** A problem is flapping when it occurs for the third time. */
const FLAPPING_RECURRENCES = 2;
const MAX_RECENT = 2000;

/** How much longer an end waits for similar problems, so that they share one notification. */
const MAX_BATCH_MS = 10 * SECOND_MS;

/** A state that lasts this long is stable. It is 10 minutes with the default delay. */
const stableAfter = (afterMs: number): number => Math.max(Math.min(40 * afterMs, HOUR_MS), 2 * afterMs);

export function createProblem(
  { key, subject, cause, severity, label, predicate, since }: Omit<Finding, 'detail' | 'role'>,
  nowMs: number,
  previous?: IncidentState['recent'][number],
): TrackedProblem {
  const startedAtMs = Math.min(nowMs, Math.max(since?.atMs ?? nowMs, previous?.endedAtMs ?? -Infinity));
  return {
    key,
    subject,
    cause,
    severity,
    label,
    predicate,
    startedAtMs,
    witnessed: since?.witnessed ?? true,
    firstSeenMs: nowMs,
    isOpen: false,
    status: 'present',
    presentSinceMs: startedAtMs,
    clearSinceMs: null,
    clearSeenMs: null,
    outcome: null,
    recurrences: previous === undefined ? 0 : previous.recurrences + 1,
    isFlapping: false,
    revision: 0,
    change: 'began',
    alertedRevision: 0,
    notified: [],
    isAcknowledged: false,
  };
}

const revise = (problem: TrackedProblem, change: TrackedProblem['change']): TrackedProblem =>
  problem.isOpen ? { ...problem, change, revision: problem.revision + 1 } : problem;

/** Clamps to the current time, so that a clock that was set backwards does not delay notifications. */
const clampTimes = (problem: TrackedProblem, nowMs: number): TrackedProblem => ({
  ...problem,
  startedAtMs: Math.min(problem.startedAtMs, nowMs),
  firstSeenMs: Math.min(problem.firstSeenMs, nowMs),
  presentSinceMs: Math.min(problem.presentSinceMs, nowMs),
  clearSinceMs: problem.clearSinceMs === null ? null : Math.min(problem.clearSinceMs, nowMs),
  clearSeenMs: problem.clearSeenMs === null ? null : Math.min(problem.clearSeenMs, nowMs),
});

function withFinding(problem: TrackedProblem, finding: Finding, nowMs: number): TrackedProblem {
  const { subject, cause, severity, label, predicate, role, since } = finding;
  const next: TrackedProblem = {
    ...problem,
    status: 'present',
    clearSinceMs: null,
    clearSeenMs: null,
    outcome: null,
  };
  if (problem.clearSinceMs !== null && role !== 'recovering') {
    next.presentSinceMs = Math.min(nowMs, Math.max(since?.atMs ?? nowMs, problem.clearSinceMs));
    if (problem.isFlapping) next.recurrences += 1;
  }
  // The election that follows a database outage is the last phase of that outage.
  if (role === 'recovering' || (cause === 'electing' && problem.cause !== cause))
    return { ...next, status: 'recovering' };
  const described = { ...next, subject, cause, label, predicate };
  return LEVEL_RANK[severity] > LEVEL_RANK[problem.severity]
    ? revise({ ...described, severity, isAcknowledged: false }, 'escalated')
    : described;
}

function update(problem: TrackedProblem, observation: Observation, nowMs: number): TrackedProblem {
  const finding = observation.findings.get(problem.key);
  if (finding !== undefined && (problem.isOpen || finding.role !== 'expected'))
    return withFinding(problem, finding, nowMs);
  if (!problem.isOpen) return { ...problem, status: 'clear', clearSinceMs: problem.clearSinceMs ?? nowMs };
  const absence = observation.absenceOf(problem);
  if (absence.status !== 'clear') return { ...problem, status: absence.status, clearSeenMs: null };
  const clearSinceMs = problem.clearSinceMs ?? absence.atMs;
  return {
    ...problem,
    status: 'clear',
    clearSinceMs,
    clearSeenMs: problem.clearSeenMs ?? nowMs,
    outcome: absence.outcome,
  };
}

const isPending = ({ isOpen, status }: TrackedProblem): boolean => !isOpen && status === 'present';

/** Opens the problems that are due, and with them the younger ones that are part of the same failure. */
function openDue(problems: readonly TrackedProblem[], afterMs: number, nowMs: number): TrackedProblem[] {
  const isDue = (problem: TrackedProblem): boolean =>
    nowMs - problem.firstSeenMs >= delayOf(problem, afterMs);
  const groupOf = (problem: TrackedProblem): string => (isOutage(problem) ? 'outage' : problem.cause);
  const dueGroups = new Set(problems.filter((each) => isPending(each) && isDue(each)).map(groupOf));
  return problems.map((problem) => {
    if (!isPending(problem) || !dueGroups.has(groupOf(problem))) return problem;
    if (nowMs - problem.firstSeenMs < delayOf(problem, afterMs) - afterMs) return problem;
    const isFlapping = problem.recurrences >= FLAPPING_RECURRENCES;
    return revise({ ...problem, isOpen: true, isFlapping }, isFlapping ? 'flapping' : 'began');
  });
}

function settle(problem: TrackedProblem, afterMs: number, nowMs: number): TrackedProblem {
  const isStable = problem.status === 'present' && nowMs - problem.presentSinceMs >= stableAfter(afterMs);
  const wasReportedLongAgo = nowMs - problem.firstSeenMs >= stableAfter(afterMs);
  return problem.isFlapping && isStable && wasReportedLongAgo
    ? revise({ ...problem, isFlapping: false }, 'settled')
    : problem;
}

function findEnded(problems: readonly TrackedProblem[], afterMs: number, nowMs: number): TrackedProblem[] {
  const open = problems.filter(({ isOpen }) => isOpen);
  const overdueMs = ({ clearSeenMs, isFlapping }: TrackedProblem): number =>
    nowMs - (clearSeenMs ?? nowMs) - (isFlapping ? stableAfter(afterMs) : afterMs);
  const batchMs = Math.min(afterMs, MAX_BATCH_MS);
  const clearing = open.filter((each) => each.status === 'clear' && overdueMs(each) >= -batchMs);
  const ended = [...Map.groupBy(clearing, ({ cause }) => cause).values()].flatMap((group) => {
    const due = group.filter((each) => overdueMs(each) >= 0);
    return due.length === group.length || due.some((each) => overdueMs(each) >= batchMs) ? due : [];
  });
  // Do not resolve the incident while another problem is about to join it.
  const isJoining = problems.some((each) => isPending(each) && delayOf(each, afterMs) === afterMs);
  return isJoining && ended.length === open.length ? [] : ended;
}

export function track(
  state: IncidentState,
  observation: Observation,
  afterMs: number,
  nowMs: number,
): Changes & Pick<IncidentState, 'problems' | 'recent'> {
  const known = new Map(state.problems.map((problem) => [problem.key, problem]));
  const stableMs = stableAfter(afterMs);
  const recent = new Map(
    state.recent.filter(({ endedAtMs }) => Math.abs(nowMs - endedAtMs) < stableMs).map((r) => [r.key, r]),
  );
  const added = [...observation.findings.values()]
    .filter(({ key, role }) => role === 'fault' && !known.has(key))
    .map((finding) => createProblem(finding, nowMs, recent.get(finding.key)));
  const updated = state.problems
    .map((problem) => settle(update(clampTimes(problem, nowMs), observation, nowMs), afterMs, nowMs))
    .filter(({ isOpen, clearSinceMs }) => isOpen || clearSinceMs === null || nowMs - clearSinceMs < afterMs);
  const all = openDue([...updated, ...added], afterMs, nowMs);

  // The first snapshots after Rollcall's start can be incomplete.
  const hasJustStarted = Math.abs(nowMs - observation.snapshot.watchedSinceMs) < afterMs;
  const ending = new Set(hasJustStarted ? [] : findEnded(all, afterMs, nowMs));
  const ended = [...ending].map((problem) => ({
    ...problem,
    endedAtMs: Math.max(problem.startedAtMs, problem.clearSinceMs ?? nowMs),
  }));
  for (const { key, endedAtMs, presentSinceMs, recurrences } of ended)
    recent.set(key, { key, endedAtMs, recurrences: endedAtMs - presentSinceMs < stableMs ? recurrences : 0 });
  const problems = all.filter((problem) => !ending.has(problem));
  return {
    problems,
    recent: [...recent.values()].slice(-MAX_RECENT),
    changed: problems.filter(({ key, revision }) => revision > (known.get(key)?.revision ?? 0)),
    ended,
  };
}
