/** Builds the texts of notifications and of an incident's history. */
import { formatSpan } from '../../../domain/summary/incident-span.ts';
import { shapeOf } from '../../../domain/members/member-status.ts';
import { is } from '../../../domain/problems/kind.ts';
import { reasonsOf } from '../../../domain/problems/reasons.ts';
import { DATABASE_KEY } from '../../../domain/problems/record.ts';
import { KINDS } from '../../../domain/problems/registry.ts';
import type { Situation } from '../../../domain/problems/situation.ts';
import { diagnoseUnreachable } from '../../../domain/members/unreachable.ts';
import type { TrackedProblem } from '../../../history/stored/incident-state.ts';
import type { Acknowledgment, Incident, Severity } from '../../../wire/incident.ts';
import type { Member } from '../../../wire/snapshot.ts';
import {
  asEnded,
  asTitle,
  continued,
  describeEnds,
  describeState,
  describeWithFigures,
  inTense,
  sentences,
  spanOf,
  titleOf,
} from './clauses.ts';
import { compareSeriousness, isMemberOutage, worstSeverity } from './seriousness.ts';
import { hasKind } from './tracked-problem.ts';
import { type Changes, type EndedProblem, isEndNews } from './tracking.ts';

export type Wording = { title: string; text: string };

/** The incident after a change. `situation` is null if the change did not come from a snapshot. */
export type Report = {
  name: string;
  incident: Incident;
  open: readonly TrackedProblem[];
  situation: Situation | null;
  nowMs: number;
};

const MAX_DETAILS = 3;
const MAX_STEPS = 2;

const STATES: Readonly<Record<Severity, string>> = {
  degraded: ' is degraded',
  critical: ' is critical',
  unknown: ', status unknown',
};

const isPresent = ({ status }: TrackedProblem): boolean => status === 'present';
const isHolding = ({ status }: TrackedProblem): boolean => status !== 'clear';
/** Any other problem is over, and is reported once its end is confirmed. */
const isUnsettled = (problem: TrackedProblem): boolean => isHolding(problem) || problem.isFlapping;
const isConsequence = ({ follows }: TrackedProblem): boolean => follows !== null;

/** Returns the matching items, or all items if none match. */
const preferring = <T>(items: readonly T[], test: (item: T) => boolean): readonly T[] =>
  items.some(test) ? items.filter(test) : items;

/** Returns the sentences that the verdict has for the problems. They contain the current figures. */
function figuresOf(problems: readonly TrackedProblem[], situation: Situation | null): string {
  if (situation === null) return '';
  const keys = new Set(problems.map(({ key }) => key));
  const records = situation.snapshot.problems?.filter(
    ({ key, end, awaitsEvidence }) => keys.has(key) && !end && !awaitsEvidence,
  );
  return sentences(
    ...reasonsOf(records ?? [], situation)
      .slice(0, MAX_DETAILS)
      .map(({ text }) => text),
  );
}

function nextSteps(problems: readonly TrackedProblem[]): string {
  const byKind = Map.groupBy(
    problems.filter(isPresent).toSorted(compareSeriousness).filter(hasKind),
    ({ code }) => code,
  );
  const steps = [...byKind].flatMap(([code, [first]]) => (first && KINDS[code].nextStep?.(first)) ?? []);
  return sentences(...[...new Set(steps)].slice(0, MAX_STEPS));
}

function dampingNote(changed: readonly TrackedProblem[]): string {
  if (changed.some(({ change }) => change === 'flapping'))
    return 'Further changes are not reported until the state is stable.';
  return changed.some(({ change }) => change === 'settled') ? 'The flapping has stopped.' : '';
}

export const describeChanges = (
  { changed, ended }: Changes,
  situation: Situation | null,
  nowMs: number,
): string =>
  sentences(
    describeState(
      changed.filter((each) => !isConsequence(each)),
      nowMs,
    ),
    dampingNote(changed),
    describeEnds(ended.filter(isEndNews)),
    figuresOf(changed.filter(isConsequence), situation),
  );

/** Returns the member if its probe fails. The diagnosis is then more specific than the verdict. */
function silentMember(problem: TrackedProblem, situation: Situation | null): Member[] {
  const member = situation?.memberNamed(problem.subject.member);
  const isSilent = member?.probe.state === 'silent' && shapeOf(member.status) !== 'evacuated';
  return isSilent && isMemberOutage(problem) && isPresent(problem) ? [member] : [];
}

const describeStarts = (problems: readonly TrackedProblem[], { situation, nowMs }: Report): string =>
  describeWithFigures(problems, nowMs, (group) =>
    figuresOf(
      group.filter((each) => silentMember(each, situation).length === 0),
      situation,
    ),
  );

/** Returns the consequences, diagnoses and next steps. */
function describeDetails(problems: readonly TrackedProblem[], { situation, open, nowMs }: Report): string {
  if (situation === null) return '';
  const unreachable = (problem: TrackedProblem): Member[] => silentMember(problem, situation);
  // Any member that is down can help to restore quorum.
  const down = (problems.some(({ key }) => key === DATABASE_KEY) ? open : problems).flatMap(unreachable);
  const diagnoses = diagnoseUnreachable(down, situation.snapshot, nowMs).slice(0, MAX_STEPS);
  const others = problems.filter((problem) => unreachable(problem).length === 0);
  return sentences(
    figuresOf(open.filter(isConsequence), situation),
    ...diagnoses.flatMap(({ finding, advice }) => [finding, advice]),
    nextSteps(others.filter(({ key }) => key !== DATABASE_KEY || down.length === 0)),
  );
}

/** Warns if voters are down and one more failure would lose quorum. */
function quorumRisk({ situation }: Report): string {
  if (situation === null) return '';
  const { state, headroom, present, voters, sentence } = situation.quorum;
  return state === 'holds' && headroom === 0 && present < voters ? sentence : '';
}

export const describeAlert = (problems: readonly TrackedProblem[], report: Report): string =>
  sentences(describeStarts(problems, report), describeDetails(problems, report));

/** Names a severity only for the problems that the cluster's status counts too. */
function stillState(open: readonly TrackedProblem[]): string {
  const faults = open.filter((each) => isHolding(each) && !each.isNotice);
  if (faults.length === 0) return open.some(isHolding) ? 'Still open' : 'Confirming the recovery';
  const severity = worstSeverity(faults);
  return severity === 'unknown' ? 'Status still unknown' : `Still ${severity}`;
}

function currentState({ open, situation, nowMs }: Report): string {
  if (!open.some(isUnsettled)) return 'Rollcall is confirming that the recovery lasts.';
  const figures = figuresOf(open.filter(isConsequence), situation);
  const own = open.filter((each) => !isConsequence(each));
  const stated = figures === '' && !own.some(isHolding) ? open : own;
  return sentences(figures, describeState(stated.filter(isUnsettled), nowMs, `${stillState(open)}:`));
}

const isClosed = (ended: readonly EndedProblem[], situation: Situation | null): boolean =>
  situation === null && ended.every(({ outcome }) => outcome === 'unmonitored');

/** Omits superseded problems, because their end is not a recovery. */
const lastEnds = (ended: readonly EndedProblem[]): readonly EndedProblem[] =>
  preferring(ended, isEndNews).filter(({ outcome }) => outcome !== 'superseded');

export function describeResolution(
  incident: Incident,
  ended: readonly EndedProblem[],
  situation: Situation | null,
): string {
  if (isClosed(ended, situation))
    return 'Closed because the cluster is no longer monitored. Its state is unknown.';
  const duration = formatSpan(incident);
  return sentences(
    describeEnds(lastEnds(ended), `Resolved after ${duration}:`, duration) || `Resolved after ${duration}.`,
    incident.endedAfterMs === undefined ? '' : 'Rollcall did not observe when it ended.',
    describeEarlier(incident, ended),
  );
}

/** Names the most serious of the problems that ended before the last ones. */
function describeEarlier({ problems }: Incident, ended: readonly EndedProblem[]): string {
  const last = new Set(ended.map(({ key, startedAtMs }) => `${key} ${startedAtMs}`));
  const [worst] = problems
    .filter(
      ({ key, startedAtMs, flaps, causedBy }) =>
        !last.has(`${key} ${startedAtMs}`) && flaps === undefined && causedBy === undefined,
    )
    .toSorted(compareSeriousness);
  if (worst?.pastText === undefined) return '';
  return `${continued('During the incident,', worst.pastText, worst.subject)} for ${formatSpan(worst)}.`;
}

function wordStarts({ changed, ended }: Changes, report: Report): Wording {
  const { name, open, nowMs } = report;
  const keys = new Set(changed.map(({ key }) => key));
  const others = open.filter((each) => !keys.has(each.key) && !isConsequence(each) && isUnsettled(each));
  // A title about the whole cluster would otherwise omit the members that are down.
  const isClusterWide = changed.toSorted(compareSeriousness)[0]?.subject.kind === 'cluster';
  const down = open.filter((each) => isClusterWide && isMemberOutage(each) && isPresent(each));
  const lead = `${name}${STATES[worstSeverity(open.filter(isHolding))]}:`;
  return {
    title: titleOf(changed, asTitle, lead) + titleOf(down, () => is('down'), ','),
    text: sentences(
      describeStarts(changed, report),
      dampingNote(changed),
      describeEnds(ended.filter(isEndNews)),
      describeState(others, nowMs, 'Also:'),
      quorumRisk(report),
      describeDetails(changed, report),
    ),
  };
}

export function wordChanges({ changed, ended }: Changes, report: Report): Wording {
  const { name, incident, open, situation } = report;
  const started = changed.filter((each) => !isConsequence(each));
  if (started.length > 0) return wordStarts({ changed: started, ended }, report);
  const news = open.length === 0 ? lastEnds(ended) : ended.filter(isEndNews);
  if (open.length === 0) {
    const lead = `${name}: resolved after ${formatSpan(incident)}`;
    const title = isClosed(ended, situation)
      ? sentences(`${name}: no longer monitored`)
      : titleOf(news, asEnded, `${lead},`) || sentences(lead);
    return { title, text: describeResolution(incident, ended, situation) };
  }
  // The workload's sentence already states that the member is back.
  const causes = new Set(
    open.filter((each) => isPresent(each) && each.subject.member !== null).map(({ follows }) => follows),
  );
  const isBack = (each: EndedProblem): boolean =>
    news.length === 1 &&
    isMemberOutage(each) &&
    each.outcome === null &&
    !each.isFlapping &&
    causes.has(each.key);
  const back = news.find(isBack);
  const still = stillState(open).toLowerCase() + titleOf(open.filter(isPresent), asTitle, ':');
  return {
    title:
      news.length === 0
        ? titleOf(changed, asTitle, `${name}:`) || sentences(`${name}:`, still)
        : `${titleOf(news, asEnded, `${name}:`)}; ${still}`,
    text: sentences(
      back === undefined
        ? describeEnds(news)
        : `${titleOf(news, inTense('past'))} for ${formatSpan(spanOf(back, back.endedAtMs))}.`,
      currentState(report),
      quorumRisk(report),
      nextSteps(open.filter((each) => each.causedBy !== undefined && !isConsequence(each))),
    ),
  };
}

export function describeAcknowledgment({ by, comment }: Acknowledgment): string {
  const stop = /[.!?]$/.test(comment) ? '' : '.';
  return sentences(
    `Acknowledged${by === null ? '' : ` by ${by}`}${comment === '' ? '' : `: ${comment}`}${stop}`,
  );
}

export const wordAcknowledgment = (acknowledgment: Acknowledgment, report: Report): Wording => ({
  title: titleOf(preferring(report.open, isPresent), asTitle, `${report.name}: acknowledged,`),
  text: sentences(describeAcknowledgment(acknowledgment), currentState(report)),
});

export const wordReminder = (report: Report): Wording => ({
  title: titleOf(report.open.filter(isPresent), asTitle, `${report.name}: reminder,`),
  text: sentences('The incident is not acknowledged.', currentState(report), quorumRisk(report)),
});
