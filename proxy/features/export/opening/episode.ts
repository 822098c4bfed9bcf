/** Describes an incident or an outage: its worst problem, start, impact and recovery. */
import { type Timed, formatLength, isMemberOutage, pastClause } from '../../../domain/problems/interval.ts';
import { UNREACHABLE_KEY } from '../../../domain/problems/record.ts';
import { counted } from '../../../domain/summary/phrases.ts';
import { formatPeriod } from '../../../domain/summary/problem-lines.ts';
import type { Passage } from '../../../wire/review.ts';
import { type Episode, type EpisodeProblem, worstFirst } from '../../../domain/summary/episodes.ts';
import { describeImpact, describeRecovery, describeStart } from './members.ts';
import { MAX_DESCRIBED, type TimeFormat, formatEnd, wasOrWere } from './wording.ts';
import type { Report } from '../report-data.ts';

const timesOf = ({ since, end }: Timed, time: TimeFormat): string =>
  formatPeriod(
    { fromMs: since.atMs, witnessed: since.witnessed, toMs: end?.atMs ?? null, endedAfterMs: end?.afterMs },
    time,
  );

const stateOf = (problem: EpisodeProblem, nowMs: number): string =>
  `${pastClause(problem)} ${problem.isRepeated === true ? 'repeatedly over' : 'for'} ${formatLength(problem, nowMs)}`;

/** Describes the first few problems, and counts the rest. */
export function listProblems(
  problems: readonly EpisodeProblem[],
  time: TimeFormat,
  nowMs: number,
  omitted = 0,
): string[] {
  const more = Math.max(0, problems.length - MAX_DESCRIBED) + omitted;
  return [
    ...problems.slice(0, MAX_DESCRIBED).map((each) => `${stateOf(each, nowMs)}, ${timesOf(each, time)} UTC.`),
    ...(more === 0 ? [] : [`There ${wasOrWere(more)} ${counted(more, 'more problem')}.`]),
  ];
}

export function headlineOf(episode: Episode, time: TimeFormat, nowMs: number): Passage {
  const { worst } = episode;
  const total = formatLength(episode, nowMs);
  const whole = total === formatLength(worst, nowMs) ? '' : `, during an incident of ${total}`;
  return { lead: stateOf(worst, nowMs), text: `, ${timesOf(worst, time)} UTC${whole}.` };
}

export function describeEpisode(
  episode: Episode,
  { findings, incident, madeAtMs: nowMs }: Report,
  time: TimeFormat,
): Passage[] {
  const { problems, worst, end } = episode;
  const headline = headlineOf(episode, time, nowMs);
  const others = problems
    .filter((each) => each !== worst && !isMemberOutage(each) && each.code !== 'workload-down')
    .filter(({ code }) => code !== 'rebooted' || worst.code !== 'cluster-down')
    .toSorted(worstFirst(nowMs));
  const acknowledged = (incident?.acknowledgment ? [incident.acknowledgment] : []).map(({ atMs, by }) => ({
    atMs,
    describe: () => `${by ?? 'An operator'} acknowledged the incident at ${time(atMs)} UTC.`,
  }));
  const sentences = [
    ...describeStart(episode, findings, time),
    ...describeImpact(findings, [worst, ...others]),
    ...(problems.some(({ key }) => key === UNREACHABLE_KEY)
      ? ['While the cluster was unreachable, the state of its members and instances was unknown.']
      : []),
    ...listProblems(others, time, nowMs, incident?.omittedProblems),
    ...describeRecovery(episode, findings, time, nowMs, acknowledged),
  ];
  if (incident !== null) {
    const stated = [worst, ...others.slice(0, MAX_DESCRIBED), ...problems.filter(isMemberOutage)];
    if (end === undefined) sentences.push(`The incident was still open at ${time(nowMs)} UTC.`);
    else if (stated.some((each) => each.end?.atMs === end.atMs)) sentences.push('The incident is resolved.');
    else sentences.push(`The incident was resolved ${formatEnd(end, time)}.`);
  }
  return [headline, ...sentences.map((text) => ({ text }))];
}
