/** Maintains the record of an incident: its summary, problems and history, all of bounded size. */
import type { Situation } from '../../../domain/problems/situation.ts';
import type { IncidentState, TrackedProblem } from '../../../history/stored/incident-state.ts';
import type {
  Acknowledgment,
  Incident,
  IncidentEntry,
  IncidentSummary,
  Problem,
} from '../../../wire/incident.ts';
import { asPastTitle, inTense, spanOf, titleOf } from './clauses.ts';
import { idOf, revisionsOf } from './ids.ts';
import { compareSeriousness, worstSeverity } from './seriousness.ts';
import type { Changes } from './tracking.ts';
import { describeChanges, describeResolution } from './wording.ts';

/** Applies separately to open and to ended problems. */
const MAX_PROBLEMS = 500;
const MAX_ENTRIES = 200;

export function summaryOf(incident: Incident): IncidentSummary {
  const { id, cluster, title, severity, currentSeverity, startedAtMs, endedAtMs, acknowledgment } = incident;
  const bound = incident.endedAfterMs === undefined ? {} : { endedAfterMs: incident.endedAfterMs };
  return { id, cluster, title, severity, currentSeverity, startedAtMs, endedAtMs, ...bound, acknowledgment };
}

/** Whether the incident already has this acknowledgment, as when a client retries after a timeout. */
export const hasAcknowledgment = (
  { acknowledgment }: Incident,
  { by, comment }: Pick<Acknowledgment, 'by' | 'comment'>,
): boolean => acknowledgment?.by === by && acknowledgment.comment === comment;

/** Drops entries from the middle, because a review needs the beginning and the end. */
export function withEntry(incident: Incident, entry: IncidentEntry): Incident {
  const history = [...incident.history, entry];
  return {
    ...incident,
    history: history.toSpliced(MAX_ENTRIES / 2, Math.max(0, history.length - MAX_ENTRIES)),
  };
}

function toProblem(problem: TrackedProblem, endedAtMs: number | null): Problem {
  const { key, subject, cause, severity, causedBy, isSilenced, isFlapping, change, recurrences } = problem;
  const hasRecurred = recurrences > 0 && problem.presentSinceMs > problem.startedAtMs;
  const flaps = isFlapping || change === 'settled' || hasRecurred ? { flaps: recurrences } : {};
  return {
    key,
    subject,
    cause,
    severity,
    text: titleOf([problem], inTense('present')),
    pastText: titleOf([problem], inTense('past')),
    ...spanOf(problem, endedAtMs),
    ...(causedBy !== undefined && { causedBy }),
    ...(isSilenced && { silenced: true }),
    ...flaps,
  };
}

const byStart = (a: Problem, b: Problem): number => a.startedAtMs - b.startedAtMs;

/** Keeps the first and the last problem, which bound the incident, and then the most serious ones. */
function limit(problems: readonly Problem[]): readonly Problem[] {
  if (problems.length <= MAX_PROBLEMS) return problems;
  const first = problems.reduce((a, b) => (byStart(a, b) <= 0 ? a : b));
  const last = problems.reduce((a, b) => ((a.endedAtMs ?? 0) > (b.endedAtMs ?? 0) ? a : b));
  return [...new Set([first, last, ...problems.toSorted(compareSeriousness)])].slice(0, MAX_PROBLEMS);
}

function entryOf(
  incident: Incident,
  changes: Changes,
  situation: Situation | null,
  nowMs: number,
): IncidentEntry {
  if (incident.endedAtMs !== null)
    return { atMs: nowMs, kind: 'resolved', text: describeResolution(incident, changes.ended, situation) };
  const text = describeChanges(changes, situation, nowMs);
  if (incident.history.length === 0) return { atMs: nowMs, kind: 'opened', text };
  const isFlapping = changes.changed.some(({ change }) => change === 'flapping');
  return { atMs: nowMs, kind: isFlapping ? 'flapping' : 'updated', text };
}

/** A resolved incident is named after its most serious problem, which may have ended long before. */
function finalTitle(problems: readonly Problem[], { ended }: Changes): Pick<Incident, 'title' | 'pastTitle'> {
  const [worst] = problems.toSorted(compareSeriousness);
  const isLast = worst === undefined || ended.some((each) => compareSeriousness(each, worst) <= 0);
  return isLast
    ? { title: titleOf(ended), pastTitle: titleOf(ended, asPastTitle) }
    : { title: worst.text, pastTitle: worst.pastText ?? worst.text };
}

/** The end is a bound unless a problem was observed to last until then. */
function endOf(ended: readonly Problem[]): Pick<Incident, 'endedAtMs' | 'endedAfterMs'> {
  const endedAtMs = Math.max(...ended.map((each) => each.endedAtMs ?? 0));
  const endedAfterMs = Math.max(...ended.map((each) => each.endedAfterMs ?? each.endedAtMs ?? 0));
  return { endedAtMs, ...(endedAfterMs < endedAtMs && { endedAfterMs }) };
}

/** Returns the incident after the changes, or null if there is none. `open` lists the open problems. */
export function updateRecord(
  state: IncidentState,
  open: readonly TrackedProblem[],
  changes: Changes,
  situation: Situation | null,
  nowMs: number,
): { incident: Incident; droppedProblems: number } | null {
  const { cluster, incident: before } = state;
  if (open.length === 0 && changes.ended.length === 0) return null;
  const earlier = before?.problems.filter(({ endedAtMs }) => endedAtMs !== null) ?? [];
  const ends = new Map([...earlier, ...changes.ended].map(({ key, endedAtMs }) => [key, endedAtMs]));
  for (const { key } of open) ends.set(key, Infinity);
  // A consequence is listed only if it outlasts its cause, which otherwise stands for it.
  const listed = (problem: TrackedProblem, endedAtMs: number | null): Problem[] =>
    (endedAtMs ?? Infinity) > (ends.get(problem.follows ?? '') ?? -Infinity)
      ? [toProblem(problem, endedAtMs)]
      : [];
  const allOpen = open.flatMap((problem) => listed(problem, null));
  const allEnded = [...earlier, ...changes.ended.flatMap((problem) => listed(problem, problem.endedAtMs))];
  const ended = limit(allEnded);
  const droppedProblems = state.droppedProblems + allEnded.length - ended.length;
  const omittedProblems = droppedProblems + Math.max(0, allOpen.length - MAX_PROBLEMS);
  const problems = [...ended, ...limit(allOpen)].toSorted(byStart);
  const isResolved = open.length === 0;
  const incident: Incident = {
    id: before?.id ?? idOf(cluster, revisionsOf(open.filter(({ follows }) => follows === null))[0]),
    cluster,
    ...(isResolved ? finalTitle(problems, changes) : { title: titleOf(open) }),
    severity: worstSeverity(problems),
    currentSeverity: isResolved ? null : worstSeverity(open),
    startedAtMs: problems[0]?.startedAtMs ?? nowMs,
    ...(isResolved ? endOf(ended) : { endedAtMs: null }),
    acknowledgment: before?.acknowledgment ?? null,
    problems,
    ...(omittedProblems > 0 && { omittedProblems }),
    history: before?.history ?? [],
  };
  const entry =
    changes.changed.length + changes.ended.length > 0 && entryOf(incident, changes, situation, nowMs);
  return { incident: entry && entry.text !== '' ? withEntry(incident, entry) : incident, droppedProblems };
}
