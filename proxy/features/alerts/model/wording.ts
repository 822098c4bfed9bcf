/** Builds the sentences of notifications and of an incident's history. */
import { formatPreciseDuration } from '../../../domain/duration.ts';
import { nameList } from '../../../domain/problems/phrases.ts';
import { diagnoseUnreachable } from '../../../domain/unreachable.ts';
import type { TrackedProblem } from '../../../history/stored/incident-state.ts';
import type { Acknowledgment, Incident, Severity } from '../../../wire/incident.ts';
import { compareSeriousness, worstSeverity } from './causes.ts';
import type { Observation } from './observation.ts';
import type { Changes, EndedProblem } from './tracking.ts';

export type Wording = { title: string; text: string };

/** The incident after a change. `observation` is null if the change did not come from a snapshot. */
export type Report = {
  name: string;
  incident: Incident;
  open: readonly TrackedProblem[];
  observation: Observation | null;
  nowMs: number;
};

/** Channels limit the size of a message, so lists end with a count. */
const MAX_GROUPS = 4;
const MAX_NAMES = 6;
const MAX_DETAILS = 3;

const NOUNS: Readonly<Record<string, string>> = {
  pool: 'Storage pool',
  network: 'Network',
  instance: 'Instance',
};

const RECOVERIES: Readonly<Record<string, string>> = {
  'member-down': 'is back',
  'quorum-lost': 'restored',
  'database-down': 'is responding again',
  'cluster-unreachable': 'is reachable again',
  'certificate-mismatch': 'is trusted again',
  'probe-stale': 'is being probed again',
  'pool-unavailable': 'is available again',
  'network-unavailable': 'is available again',
};

const OUTCOMES = {
  removed: 'is no longer part of the cluster',
  maintenance: 'is now down for maintenance',
  unmonitored: 'is no longer monitored',
} as const;

const STATES: Readonly<Record<Severity, string>> = {
  degraded: ' is degraded',
  critical: ' is critical',
  unknown: ', status unknown',
};

/** Text from a cluster or a user may contain line breaks and invisible characters. */
const toSingleLine = (text: string): string => text.replaceAll(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]+/gu, ' ');

const sentences = (...parts: string[]): string => toSingleLine(parts.filter((part) => part !== '').join(' '));

/** Includes the date unless it is the date of the message. */
function formatTime(atMs: number, nowMs: number): string {
  const [time, now] = [new Date(atMs).toISOString(), new Date(nowMs).toISOString()];
  return `${time.slice(0, 10) === now.slice(0, 10) ? '' : `${time.slice(0, 10)} `}${time.slice(11, 19)} UTC`;
}

type Group<T> = { problems: T[]; predicate: string };

function groupsOf<T extends TrackedProblem>(
  problems: readonly T[],
  predicateOf: (p: T) => string,
): Group<T>[] {
  const groups = Map.groupBy(problems.toSorted(compareSeriousness), (problem) =>
    problem.subject.kind === 'cluster' ? problem.key : `${problem.subject.kind} ${predicateOf(problem)}`,
  );
  return [...groups.values()].flatMap((group) =>
    group[0] === undefined ? [] : { problems: group, predicate: predicateOf(group[0]) },
  );
}

function listNames(names: readonly string[], isShort: boolean): string {
  if (isShort || names.length <= 3) return nameList(names);
  return names.length <= MAX_NAMES
    ? `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`
    : `${names.slice(0, MAX_NAMES - 1).join(', ')} and ${names.length - MAX_NAMES + 1} others`;
}

function clause({ problems, predicate }: Group<TrackedProblem>, isShort = false): string {
  const names = listNames([...new Set(problems.map(({ label }) => label))], isShort);
  const noun = NOUNS[problems[0]?.subject.kind ?? ''];
  if (problems.length === 1) return `${noun === undefined ? '' : `${noun} `}${names} ${predicate}`;
  const plural = predicate.replace(/^is /, 'are ').replace(/^was /, 'were ');
  return `${noun === undefined ? '' : `${noun}s `}${names} ${plural}`;
}

function describeGroups<T>(groups: readonly Group<T>[], describe: (group: Group<T>) => string): string {
  const shown = groups.length === MAX_GROUPS + 1 ? groups : groups.slice(0, MAX_GROUPS);
  const more = groups.slice(shown.length).reduce((sum, { problems }) => sum + problems.length, 0);
  return sentences(
    ...shown.map((group) => `${describe(group)}.`),
    more === 0 ? '' : `${more} more problems.`,
  );
}

/** Continues a sentence with a clause, without changing the case of a name. */
const lowerFirst = (text: string): string =>
  text.replace(/^(?:The|Quorum|Storage|Networks?|Instances?|History) /, (word) => word.toLowerCase());

export const textOf = (problem: TrackedProblem): string =>
  toSingleLine(clause({ problems: [problem], predicate: problem.predicate }));

const recordedPredicate = ({ isFlapping, predicate }: TrackedProblem): string =>
  isFlapping ? 'is flapping' : predicate;

/** Names the most serious of the problems. */
export function titleOf(problems: readonly TrackedProblem[]): string {
  const [worst] = groupsOf(problems, recordedPredicate);
  return worst === undefined ? '' : toSingleLine(clause(worst, true));
}

function currentPredicate({ status, predicate, isFlapping, cause, outcome }: TrackedProblem): string {
  if (status === 'unobserved') return `${predicate.replace(/^is /, 'was ')} when last observed`;
  if (isFlapping)
    return `is flapping and currently ${status === 'present' ? predicate.replace(/^is /, '') : 'recovering'}`;
  if (status === 'present') return predicate;
  if (outcome !== null) return OUTCOMES[outcome];
  if (cause !== 'quorum-lost') return 'is recovering';
  return status === 'clear' ? 'holds again' : 'is being restored';
}

function sinceSuffix(problems: readonly TrackedProblem[], nowMs: number): string {
  const starts = problems
    .filter(({ status }) => status === 'present')
    .map((each) => ({
      atMs: each.change === 'settled' || each.isFlapping ? each.presentSinceMs : each.startedAtMs,
      each,
    }))
    .toSorted((a, b) => a.atMs - b.atMs);
  const [first, last] = [starts[0], starts.at(-1)];
  if (first === undefined || last === undefined) return '';
  const time = formatTime(first.atMs, nowMs);
  const which = time === formatTime(last.atMs, nowMs) ? '' : ', the first';
  return `${which} since ${time}${first.each.witnessed ? '' : ' or earlier'}`;
}

const describeState = (problems: readonly TrackedProblem[], nowMs: number): string =>
  describeGroups(
    groupsOf(problems, currentPredicate),
    (group) => clause(group) + sinceSuffix(group.problems, nowMs),
  );

function endPredicate({ cause, predicate, outcome, subject, isFlapping }: TrackedProblem): string {
  if (outcome === 'removed' && subject.kind !== 'member') return OUTCOMES.unmonitored;
  if (outcome !== null) return OUTCOMES[outcome];
  if (isFlapping) return 'is stable again';
  // The instance may also have been deleted, or its problem dismissed.
  if (subject.kind === 'instance') return 'is no longer reported as failed';
  if (cause === 'cluster-unreadable') return 'is no longer preventing monitoring';
  return RECOVERIES[cause] ?? predicate.replace(/^is (?:still )?/, 'is no longer ');
}

function durationSuffix(problems: readonly EndedProblem[]): string {
  const [longest, ...others] = problems
    .map(({ startedAtMs, endedAtMs, witnessed }) => ({ ms: endedAtMs - startedAtMs, witnessed }))
    .toSorted((a, b) => b.ms - a.ms);
  if (longest === undefined) return '';
  const duration = formatPreciseDuration(longest.ms);
  const isSame = others.every(({ ms }) => formatPreciseDuration(ms) === duration);
  return `${isSame ? '' : ', the slowest'} after ${longest.witnessed ? '' : 'at least '}${duration}`;
}

function describeEnds(ended: readonly EndedProblem[]): string {
  return describeGroups(
    groupsOf(ended, endPredicate),
    (group) => clause(group) + durationSuffix(group.problems),
  );
}

function dampingNote(changed: readonly TrackedProblem[]): string {
  if (changed.some(({ change }) => change === 'flapping'))
    return 'Further changes are not reported until the state is stable.';
  return changed.some(({ change }) => change === 'settled') ? 'The flapping has stopped.' : '';
}

export const describeChanges = ({ changed, ended }: Changes, nowMs: number): string =>
  sentences(describeState(changed, nowMs), dampingNote(changed), describeEnds(ended));

/** Returns current figures, and what the probes show about the hosts of members that are down. */
function describeDetails(problems: readonly TrackedProblem[], { observation, open, nowMs }: Report): string {
  if (observation === null) return '';
  const { findings, snapshot } = observation;
  const { present: reachable, voters, needed } = observation.verdict.quorum;
  const detailOf = ({ key, cause }: TrackedProblem): string | null =>
    cause === 'quorum-lost'
      ? `${reachable} of ${voters} voters ${reachable === 1 ? 'is' : 'are'} reachable; ${needed} are needed.`
      : (findings.get(key)?.detail ?? null);
  const present = problems.filter(({ status }) => status === 'present').toSorted(compareSeriousness);
  const details = new Set(present.flatMap((problem) => detailOf(problem) ?? []));
  // Any member that is down can help to restore quorum.
  const down = new Set(
    (present.some(({ cause }) => cause === 'quorum-lost') ? open : present)
      .filter(
        ({ key, cause, status }) =>
          cause === 'member-down' && status === 'present' && findings.get(key)?.detail === null,
      )
      .map(({ label }) => label),
  );
  const members = snapshot.members.filter(({ server_name }) => down.has(server_name));
  const diagnoses = diagnoseUnreachable(members, snapshot, nowMs).map((d) => `${d.finding} ${d.advice}`);
  return sentences(...[...details].slice(0, MAX_DETAILS), ...diagnoses.slice(0, 2));
}

/** Warns if voters are down and one more failure would lose quorum. */
function quorumRisk({ observation }: Report): string {
  if (observation === null) return '';
  const { state, headroom, present, voters, sentence } = observation.verdict.quorum;
  return state === 'holds' && headroom === 0 && present < voters ? sentence : '';
}

export const describeAlert = (problems: readonly TrackedProblem[], report: Report): string =>
  sentences(describeState(problems, report.nowMs), describeDetails(problems, report));

function stillState(open: readonly TrackedProblem[]): string {
  const holding = open.filter(({ status, isFlapping }) => status !== 'clear' || isFlapping);
  if (holding.length === 0) return 'Confirming the recovery';
  const severity = worstSeverity(holding);
  return severity === 'unknown' ? 'Status still unknown' : `Still ${severity}`;
}

const currentState = ({ open, nowMs }: Report): string =>
  `${stillState(open)}: ${lowerFirst(describeState(open, nowMs))}`;

export function describeResolution(incident: Incident, ended: readonly EndedProblem[]): string {
  if (ended.every(({ outcome }) => outcome === 'unmonitored'))
    return 'Closed because the cluster is no longer monitored. Its state is unknown.';
  const after = ` after ${incidentDuration(incident)}`;
  const ends = describeEnds(ended).replaceAll(`, the slowest${after}.`, '.').replaceAll(`${after}.`, '.');
  return sentences(`Resolved${after}: ${lowerFirst(ends)}`, describeEarlier(incident, ended));
}

/** Names the most serious of the problems that ended before the last ones. */
function describeEarlier({ problems }: Incident, ended: readonly EndedProblem[]): string {
  const last = new Set(ended.map(({ key, startedAtMs }) => `${key} ${startedAtMs}`));
  const [worst] = problems
    .filter(({ key, startedAtMs, flaps }) => !last.has(`${key} ${startedAtMs}`) && flaps === undefined)
    .toSorted(compareSeriousness);
  if (worst === undefined || worst.endedAtMs === null) return '';
  const duration = `${worst.witnessed ? '' : 'at least '}${formatPreciseDuration(worst.endedAtMs - worst.startedAtMs)}`;
  return `During the incident, ${lowerFirst(worst.text).replace(' is ', ' was ')} for ${duration}.`;
}

/** Names the members that are down, which a title about the whole cluster would otherwise omit. */
function downSuffix(changed: readonly TrackedProblem[], open: readonly TrackedProblem[]): string {
  const down = open.filter(({ cause, status }) => cause === 'member-down' && status === 'present');
  if (down.length === 0 || changed.toSorted(compareSeriousness)[0]?.subject.kind !== 'cluster') return '';
  return `, ${clause({ problems: down, predicate: 'is down' }, true)}`;
}

function incidentDuration({ startedAtMs, endedAtMs, problems }: Incident): string {
  const atLeast = problems[0]?.witnessed === false ? 'at least ' : '';
  return atLeast + formatPreciseDuration((endedAtMs ?? startedAtMs) - startedAtMs);
}

export function wordChanges({ changed, ended }: Changes, report: Report): Wording {
  const { name, incident, open, nowMs } = report;
  if (changed.length > 0) {
    const keys = new Set(changed.map(({ key }) => key));
    const others = open.filter(({ key }) => !keys.has(key));
    return {
      title: toSingleLine(
        `${name}${STATES[worstSeverity(open)]}: ${lowerFirst(titleOf(changed))}${downSuffix(changed, open)}`,
      ),
      text: sentences(
        describeChanges({ changed, ended }, nowMs),
        others.length === 0 ? '' : `Also: ${lowerFirst(describeState(others, nowMs))}`,
        quorumRisk(report),
        describeDetails(changed, report),
      ),
    };
  }
  const [worst] = groupsOf(ended, endPredicate);
  const change = worst === undefined ? '' : lowerFirst(clause(worst, true));
  if (open.length > 0) {
    const holding = titleOf(open.filter(({ status }) => status === 'present'));
    const remaining = holding === '' ? '' : `: ${lowerFirst(holding)}`;
    return {
      title: toSingleLine(`${name}: ${change}; ${stillState(open).toLowerCase()}${remaining}`),
      text: sentences(describeEnds(ended), currentState(report), quorumRisk(report)),
    };
  }
  const isUnmonitored = ended.every(({ outcome }) => outcome === 'unmonitored');
  const state = isUnmonitored
    ? 'no longer monitored'
    : `resolved after ${incidentDuration(incident)}, ${change}`;
  return { title: toSingleLine(`${name}: ${state}`), text: describeResolution(incident, ended) };
}

export function describeAcknowledgment({ by, comment }: Acknowledgment): string {
  const stop = /[.!?]$/.test(comment) ? '' : '.';
  return toSingleLine(
    `Acknowledged${by === null ? '' : ` by ${by}`}${comment === '' ? '' : `: ${comment}`}${stop}`,
  );
}

export const wordAcknowledgment = (acknowledgment: Acknowledgment, report: Report): Wording => ({
  title: toSingleLine(`${report.name}: acknowledged, ${lowerFirst(report.incident.title)}`),
  text: sentences(describeAcknowledgment(acknowledgment), currentState(report)),
});

export const wordReminder = (report: Report): Wording => ({
  title: toSingleLine(`${report.name}: reminder, ${lowerFirst(report.incident.title)}`),
  text: sentences('The incident is not acknowledged.', currentState(report), quorumRisk(report)),
});
