/** Renders the states and the ends of an incident's problems with the wording of their kinds. */
import { formatPreciseDuration } from '../../../domain/text/duration.ts';
import { type IncidentSpan, formatSpan } from '../../../domain/summary/incident-span.ts';
import { clauseOf, predicateOf } from '../../../domain/problems/describe.ts';
import { type Predicate, type Tense, is, was } from '../../../domain/problems/kind.ts';
import { OUTCOMES } from '../../../domain/problems/outcomes.ts';
import { nameList } from '../../../domain/problems/phrases.ts';
import { KINDS } from '../../../domain/problems/registry.ts';
import type { TrackedProblem } from '../../../history/stored/incident-state.ts';
import type { ProblemSubject } from '../../../wire/incident.ts';
import { UNMATCHED } from './adoption.ts';
import { compareSeriousness } from './seriousness.ts';
import { hasKind } from './tracked-problem.ts';
import type { EndedProblem } from './tracking.ts';

/** Channels limit the size of a message, so lists end with a count. */
const MAX_GROUPS = 4;
const MAX_NAMES = 6;
const MAX_VERDICT_NAMES = 3;

/** Text from a cluster or a user may contain line breaks and invisible characters. */
export const sentences = (...parts: string[]): string =>
  parts
    .filter((part) => part !== '')
    .join(' ')
    .replaceAll(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]+/gu, ' ');

/** Continues `lead` with a clause about `subject`. Proper names keep their case. */
export function continued(lead: string, text: string, subject: ProblemSubject): string {
  const keepsCase = lead === '' || text.startsWith(subject.name ?? 'Rollcall');
  return sentences(lead, keepsCase ? text : text.charAt(0).toLowerCase() + text.slice(1));
}

/** Includes the date unless it is the date of the message. */
export function formatTime(atMs: number, nowMs: number): string {
  const [time, now] = [new Date(atMs).toISOString(), new Date(nowMs).toISOString()];
  return `${time.slice(0, 10) === now.slice(0, 10) ? '' : `${time.slice(0, 10)} `}${time.slice(11, 19)} UTC`;
}

type Phrasing = (problem: TrackedProblem) => Predicate;

export const inTense =
  (tense: Tense): Phrasing =>
  (problem) =>
    hasKind(problem) ? predicateOf(problem, tense) : UNMATCHED.wording[tense];

export const asTitle: Phrasing = (problem) =>
  problem.isFlapping ? is('flapping') : inTense('present')(problem);
export const asPastTitle: Phrasing = (problem) =>
  problem.isFlapping ? was('flapping') : inTense('past')(problem);

export const asEnded: Phrasing = (problem) => {
  if (problem.outcome !== null) return OUTCOMES[problem.outcome];
  return problem.isFlapping ? is('stable again') : inTense('resolved')(problem);
};

const asCurrent: Phrasing = (problem) => {
  const { status, isFlapping, outcome } = problem;
  if (outcome !== null) return OUTCOMES[outcome];
  const [one, many, perfect] = inTense(status === 'present' ? 'present' : 'past')(problem);
  if (status === 'unobserved') return [`${one} when last observed`, `${many} when last observed`];
  if (status !== 'present') {
    const own = hasKind(problem) ? KINDS[problem.code].wording.recovering : undefined;
    return own ?? is(isFlapping ? 'recovering after flapping' : 'recovering');
  }
  const state = perfect ?? [one, many];
  return isFlapping ? [`is flapping and ${state[0]}`, `are flapping and ${state[1]}`] : state;
};

function groupsOf<T extends TrackedProblem>(problems: readonly T[], phrasing: Phrasing): T[][] {
  const groups = Map.groupBy(problems.toSorted(compareSeriousness), (problem) =>
    problem.subject.kind === 'cluster' ? problem.key : `${problem.subject.kind} ${phrasing(problem)[0]}`,
  );
  return [...groups.values()];
}

const longList = (names: readonly string[]): string => nameList(names, { max: MAX_NAMES });

/** Returns the members that host the instances, unless `text` already names them. */
function hostsOf(group: readonly TrackedProblem[], text: string): string {
  const hosts = new Set(
    group.flatMap(({ subject }) => (subject.kind === 'instance' && subject.member) || []),
  );
  const words = text.split(/[.,]?(?: |$)/);
  return [...hosts].every((host) => words.includes(host)) ? '' : nameList([...hosts]);
}

function clause(group: readonly TrackedProblem[], phrasing: Phrasing, lead: string, list = nameList): string {
  const [first] = group;
  if (first === undefined) return '';
  const predicate = phrasing(first);
  // An instance can recover on another member.
  const hosts = phrasing === asEnded ? '' : hostsOf(group, predicate[0]);
  const text = hasKind(first)
    ? clauseOf(group.filter(hasKind), predicate, (names) => list(names) + (hosts && ` on ${hosts}`))
    : `${UNMATCHED.name} ${predicate[0]}`;
  return continued(lead, text, first.subject);
}

/** Names the most serious of the problems. Returns an empty string if there is none. */
export const titleOf = (problems: readonly TrackedProblem[], phrasing = asTitle, lead = ''): string =>
  clause(groupsOf(problems, phrasing)[0] ?? [], phrasing, lead);

function describe<T extends TrackedProblem>(
  problems: readonly T[],
  phrasing: Phrasing,
  lead: string,
  complete: (clause: string, group: readonly T[]) => string,
): string {
  const groups = groupsOf(problems, phrasing);
  const shown = groups.length === MAX_GROUPS + 1 ? groups : groups.slice(0, MAX_GROUPS);
  const more = groups.slice(shown.length).flat().length;
  return sentences(
    ...shown.map((group, index) =>
      complete(clause(group, phrasing, index === 0 ? lead : '', longList), group),
    ),
    more === 0 ? '' : `${more} more problems.`,
  );
}

function startOf(
  problems: readonly TrackedProblem[],
  nowMs: number,
): { time: string; isShared: boolean } | null {
  const starts = problems
    .filter(({ status }) => status === 'present')
    .map(({ change, isFlapping, presentSinceMs, startedAtMs, witnessed }) => ({
      atMs: change === 'settled' || isFlapping ? presentSinceMs : startedAtMs,
      witnessed,
    }))
    .toSorted((a, b) => a.atMs - b.atMs);
  const [first, last] = [starts[0], starts.at(-1)];
  if (first === undefined || last === undefined) return null;
  const time = formatTime(first.atMs, nowMs);
  return {
    time: `${time}${first.witnessed ? '' : ' or earlier'}`,
    isShared: time === formatTime(last.atMs, nowMs),
  };
}

function withStart(text: string, group: readonly TrackedProblem[], nowMs: number): string {
  const start = startOf(group, nowMs);
  if (start === null) return `${text}.`;
  if (!start.isShared) return `${text}, the first since ${start.time}.`;
  const isPerfect = group.every((problem) => inTense('present')(problem)[2] !== undefined);
  return `${text}${isPerfect ? ' since' : ', starting at'} ${start.time}.`;
}

export const describeState = (problems: readonly TrackedProblem[], nowMs: number, lead = ''): string =>
  describe(problems, asCurrent, lead, (text, group) => withStart(text, group, nowMs));

/** Prefers the verdict's sentence, which has the figures, and adds the member and the start if it lacks them. */
export const describeWithFigures = (
  problems: readonly TrackedProblem[],
  nowMs: number,
  figuresOf: (group: readonly TrackedProblem[]) => string,
): string =>
  describe(problems, asCurrent, '', (text, group) => {
    const [figures, start] = [figuresOf(group), startOf(group, nowMs)];
    const isCovered =
      group.length <= MAX_VERDICT_NAMES &&
      group.every((each) => !each.isFlapping && figuresOf([each]) !== '');
    if (!isCovered || start === null) return sentences(withStart(text, group, nowMs), figures);
    const hosts = hostsOf(group, figures);
    return sentences(
      figures,
      figures.includes(start.time) ? '' : `This began at ${start.time}.`,
      hosts && `The ${group.length === 1 ? 'instance is' : 'instances are'} on ${hosts}.`,
    );
  });

const lengthOf = ({ startedAtMs, endedAtMs }: EndedProblem): number => endedAtMs - startedAtMs;

export const spanOf = (
  { startedAtMs, witnessed, clearAfterMs }: TrackedProblem,
  endedAtMs: number | null,
): IncidentSpan & { witnessed: boolean } => ({
  startedAtMs,
  witnessed,
  endedAtMs,
  ...(endedAtMs !== null && clearAfterMs !== null && { endedAfterMs: Math.min(clearAfterMs, endedAtMs) }),
});

/** `stated` is a duration that `lead` already contains. It also stands for that of a consequence. */
export const describeEnds = (ended: readonly EndedProblem[], lead = '', stated = ''): string =>
  describe(ended, asEnded, lead, (text, group) => {
    const longest = group.reduce((a, b) => (lengthOf(b) > lengthOf(a) ? b : a));
    const duration = formatSpan(spanOf(longest, longest.endedAtMs));
    const isSame = new Set(group.map((each) => formatPreciseDuration(lengthOf(each)))).size === 1;
    const isStated = duration === stated || (stated !== '' && longest.follows !== null);
    const recovered = group.filter(hasKind).filter(({ outcome }) => outcome === null);
    return sentences(
      isStated ? `${text}.` : `${text}${isSame ? '' : ', the slowest'} after ${duration}.`,
      ...recovered.slice(0, MAX_NAMES).map((each) => KINDS[each.code].aftermath?.(each) ?? ''),
    );
  });
