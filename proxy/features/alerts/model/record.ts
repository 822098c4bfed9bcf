/** Maintains the record of an incident: its summary, problems and history, all of bounded size. */

import { isInstanceOutage } from '#core/domain/account/instance-groups.ts';
import { pastTitleOf } from '#core/domain/account/past-title.ts';
import { compareSeriousness, worstSeverity } from '#core/domain/account/seriousness.ts';
import { titleOf } from '#core/domain/account/title.ts';
import { clauseOf, predicateOf } from '#core/domain/problems/describe.ts';
import { UPGRADE_KEY } from '#core/domain/problems/record.ts';
import type { Situation } from '#core/domain/problems/situation.ts';
import { leading, paragraph } from '#core/domain/text/clause.ts';
import type { IncidentState, TrackedProblem } from '#core/history/stored/incident-state.ts';
import type {
  Acknowledgment,
  Incident,
  IncidentEntry,
  IncidentSummary,
  Problem,
} from '#core/wire/incident.ts';
import { idOf, revisionsOf } from './ids.ts';
import { accountOfTracked, spanOf } from './tracked-account.ts';
import { hasKind, hasRecurred } from './tracked-problem.ts';
import type { Changes, EndedProblem } from './tracked-problem.ts';
import { describeChanges } from './wording.ts';

/** Applies separately to open and to ended problems. */
const MAX_PROBLEMS = 500;
const MAX_ENTRIES = 200;

type Start = Pick<Incident, 'startedAtMs' | 'witnessed' | 'startedAfterMs'>;

const startOf = ({ startedAtMs, witnessed, startedAfterMs }: Start | Problem): Start => ({
  startedAtMs,
  ...(witnessed === false && { witnessed }),
  ...(startedAfterMs !== undefined && { startedAfterMs }),
});

export function summaryOf(incident: Incident): IncidentSummary {
  const { id, cluster, title, severity, currentSeverity, endedAtMs, acknowledgment } = incident;
  const bound = incident.endedAfterMs === undefined ? {} : { endedAfterMs: incident.endedAfterMs };
  return {
    id,
    cluster,
    title,
    severity,
    currentSeverity,
    ...startOf(incident),
    endedAtMs,
    ...bound,
    acknowledgment,
    ...(incident.silence && { silence: incident.silence }),
  };
}

/** Whether the incident already has this acknowledgment, as when a client retries after a timeout. */
/** The first acknowledgment stands. Only its author can replace it, with another comment. */
export const keepsAcknowledgment = (
  { acknowledgment: first }: Incident,
  { by, comment }: Pick<Acknowledgment, 'by' | 'comment'>,
): boolean => first !== null && (by === null || first.by !== by || first.comment === comment);

/** Drops entries from the middle, because a review needs the beginning and the end. */
export function withEntry(incident: Incident, entry: IncidentEntry): Incident {
  const history = [...incident.history, entry];
  return {
    ...incident,
    history: history.toSpliced(MAX_ENTRIES / 2, Math.max(0, history.length - MAX_ENTRIES)),
  };
}

const UNDESCRIBED = {
  present: 'The problem reported earlier is active',
  past: 'The problem reported earlier was active',
};

function textOf(problem: TrackedProblem, tense: 'present' | 'past'): string {
  if (!hasKind(problem)) return UNDESCRIBED[tense];
  const { kind, member } = problem.subject;
  // Like a pool, an instance is named with its member, unless the cause already names that.
  const hasPlace = kind === 'instance' && member !== null && problem.params.causeMember !== member;
  return paragraph(
    clauseOf([problem], predicateOf(problem, tense), ([name = '']) =>
      hasPlace ? `${name} on ${member}` : name,
    ),
  );
}

function toProblem(problem: TrackedProblem, endedAtMs: number | null): Problem {
  const { key, subject, cause, severity, causedBy, isSilenced, isFlapping, change, recurrences } = problem;
  const flaps = isFlapping || change === 'settled' || hasRecurred(problem) ? { flaps: recurrences } : {};
  return {
    key,
    subject,
    cause,
    severity,
    text: textOf(problem, 'present'),
    pastText: textOf(problem, 'past'),
    ...spanOf(problem, endedAtMs),
    ...(causedBy !== undefined && { causedBy }),
    ...(isSilenced && { silenced: true }),
    ...flaps,
  };
}

const byStart = (a: Problem | EndedProblem, b: Problem | EndedProblem): number =>
  a.startedAtMs - b.startedAtMs;

/** Keeps the first and the last problem, which bound the incident, and then the most serious ones. */
function limit<T extends Problem | EndedProblem>(problems: T[]): T[] {
  if (problems.length <= MAX_PROBLEMS) return problems;
  const first = problems.reduce((a, b) => (byStart(a, b) <= 0 ? a : b));
  const last = problems.reduce((a, b) => ((a.endedAtMs ?? 0) > (b.endedAtMs ?? 0) ? a : b));
  return [...new Set([first, last, ...problems.toSorted(compareSeriousness)])].slice(0, MAX_PROBLEMS);
}

/** Exceeds the limit by one outage for each remaining instance, because messages and the title count instances. */
function limitTracked(ended: EndedProblem[]): EndedProblem[] {
  const kept = limit(ended);
  const keys = new Set(kept.map(({ key }) => key));
  const others = ended.filter((each) => !keys.has(each.key) && hasKind(each) && isInstanceOutage(each));
  return [...kept, ...new Map(others.map((each) => [each.key, each])).values()];
}

/** The caller adds the entry that resolves an incident. */
function withChanges(incident: Incident, { changed, ended }: Changes, atMs: number): Incident {
  const text = describeChanges([...changed, ...ended.filter(({ outcome }) => outcome !== 'superseded')]);
  if (text === '' || incident.endedAtMs !== null) return incident;
  const later = changed.some(({ change }) => change === 'flapping') ? 'flapping' : 'updated';
  return withEntry(incident, { atMs, kind: incident.history.length === 0 ? 'opened' : later, text });
}

/** A resolved incident keeps the present tense of its most serious problem in `title`. */
function titlesOf(
  problems: readonly Problem[],
  tracked: readonly (TrackedProblem | EndedProblem)[],
  situation: Situation | null,
): Pick<Incident, 'title' | 'pastTitle'> {
  const open = problems.filter(({ endedAtMs }) => endedAtMs === null);
  const [worst] = (open.length > 0 ? open : problems).toSorted(compareSeriousness);
  const account = accountOfTracked(tracked, situation);
  const isOpen = tracked.some((each) => !('endedAtMs' in each));
  const clause = isOpen ? titleOf({ ...account, ended: [] }) : pastTitleOf(account);
  const text = clause && paragraph(leading(clause));
  const title = worst?.text ?? '';
  return isOpen ? { title: text ?? title } : { title, pastTitle: text ?? worst?.pastText ?? title };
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
): (Pick<IncidentState, 'ended' | 'droppedProblems'> & { incident: Incident }) | null {
  const { cluster, incident: before } = state;
  if (open.length === 0 && changes.ended.length === 0) return null;
  const earlier = before?.problems.filter(({ endedAtMs }) => endedAtMs !== null) ?? [];
  const ends = new Map([...earlier, ...changes.ended].map(({ key, endedAtMs }) => [key, endedAtMs]));
  for (const { key } of open) ends.set(key, Infinity);
  // A consequence is listed only if it outlasts its cause, which otherwise stands for it. An upgrade explains its cause.
  const listed = (problem: TrackedProblem, endedAtMs: number | null): Problem[] =>
    problem.key === UPGRADE_KEY || (endedAtMs ?? Infinity) > (ends.get(problem.follows ?? '') ?? -Infinity)
      ? [toProblem(problem, endedAtMs)]
      : [];
  const allOpen = open.flatMap((problem) => listed(problem, null));
  const allEnded = [...earlier, ...changes.ended.flatMap((problem) => listed(problem, problem.endedAtMs))];
  const ended = limit(allEnded);
  const droppedProblems = state.droppedProblems + allEnded.length - ended.length;
  const omittedProblems = droppedProblems + Math.max(0, allOpen.length - MAX_PROBLEMS);
  const problems = [...ended, ...limit(allOpen)].toSorted(byStart);
  const isResolved = open.length === 0;
  const tracked = limitTracked([...state.ended, ...changes.ended]);
  const incident: Incident = {
    id: before?.id ?? idOf(cluster, revisionsOf(open.filter(({ follows }) => follows === null))[0]),
    cluster,
    ...titlesOf(problems, [...tracked, ...open], situation),
    severity: worstSeverity(problems),
    currentSeverity: isResolved ? null : worstSeverity(open),
    ...startOf(problems[0] ?? { startedAtMs: nowMs }),
    ...(isResolved ? endOf(ended) : { endedAtMs: null }),
    acknowledgment: before?.acknowledgment ?? null,
    problems,
    ...(omittedProblems > 0 && { omittedProblems }),
    history: before?.history ?? [],
  };
  return { incident: withChanges(incident, changes, nowMs), ended: tracked, droppedProblems };
}
