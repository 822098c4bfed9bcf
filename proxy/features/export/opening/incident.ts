/** Describes one incident with the times of its problems. */
import { LEVEL_RANK } from '../../../domain/problems/record.ts';
import { formatPreciseDuration } from '../../../domain/duration.ts';
import { inPastTense } from '../../../domain/summary/past-tense.ts';
import { counted } from '../../../domain/summary/phrases.ts';
import type { Incident, Problem } from '../../../wire/incident.ts';
import type { Passage } from '../../../wire/review.ts';
import { MEMBER_DOWN } from '../downtime.ts';
import type { Findings } from '../findings.ts';
import { describeImpact, describePreceding, describeRecovery, describeTrigger } from './members.ts';
import { type TimeFormat, asClause, createTimeFormat, wasOrWere } from './wording.ts';

const MAX_OTHER_PROBLEMS = 3;

export function describeIncident(incident: Incident, findings: Findings, nowMs: number): Passage[] {
  const { problems, startedAtMs, endedAtMs, acknowledgment, omittedProblems = 0 } = incident;
  const time = createTimeFormat();
  const isMemberDown = ({ cause }: Problem): boolean => cause === MEMBER_DOWN;
  const isOutage = (problem: Problem): boolean => isMemberDown(problem) || problem.cause === 'quorum-lost';
  const [worst, ...rest] = problems.toSorted(
    (a, b) => LEVEL_RANK[b.severity] - LEVEL_RANK[a.severity] || Number(isOutage(b)) - Number(isOutage(a)),
  );
  const [first] = problems.toSorted(
    (a, b) => a.startedAtMs - b.startedAtMs || Number(isMemberDown(b)) - Number(isMemberDown(a)),
  );
  if (worst === undefined || first === undefined) return [{ lead: incident.title, text: '.' }];
  const headline = { lead: stateOf(worst, nowMs), text: `, ${timesOf(worst, time)}.` };
  const others = rest.filter((each) => !isMemberDown(each));
  const more = Math.max(0, others.length - MAX_OTHER_PROBLEMS) + omittedProblems;
  const duration = `${first.witnessed ? '' : 'at least '}${formatPreciseDuration((endedAtMs ?? nowMs) - startedAtMs)}`;
  const acknowledged = (acknowledgment === null ? [] : [acknowledgment]).map(({ atMs, by }) => ({
    atMs,
    describe: () => `${by ?? 'An operator'} acknowledged the incident at ${time(atMs)} UTC.`,
  }));
  const sentences = [
    ...(isMemberDown(first)
      ? describeTrigger(findings, 'The incident', time)
      : [
          `The first sign, at ${time(first.startedAtMs)} UTC, was that ${asClause(inPastTense(first.text))}.`,
          ...(problems.some(isMemberDown)
            ? describeTrigger(findings, 'The outage', time)
            : describePreceding(findings, time)),
        ]),
    ...describeImpact(findings),
    ...(problems.some(({ cause }) => cause === 'cluster-unreachable')
      ? ['While the cluster was unreachable, the state of its members and instances was unknown.']
      : []),
    ...others.slice(0, MAX_OTHER_PROBLEMS).map((each) => `${stateOf(each, nowMs)}, ${timesOf(each, time)}.`),
    ...(more === 0 ? [] : [`There ${wasOrWere(more)} ${counted(more, 'more problem')}.`]),
    ...describeRecovery(findings, time, acknowledged),
    endedAtMs === null
      ? `The incident was still open at ${time(nowMs)} UTC, after ${duration}.`
      : `The incident was resolved at ${time(endedAtMs)} UTC, after ${duration}.`,
  ];
  return [headline, ...sentences.map((text) => ({ text }))];
}

function stateOf({ text, startedAtMs, endedAtMs, witnessed, flaps }: Problem, nowMs: number): string {
  const bound = witnessed && endedAtMs !== null ? '' : 'at least ';
  const duration = `${bound}${formatPreciseDuration((endedAtMs ?? nowMs) - startedAtMs)}`;
  return `${inPastTense(text)} ${flaps === undefined ? 'for' : 'repeatedly over'} ${duration}`;
}

function timesOf({ startedAtMs, endedAtMs, witnessed }: Problem, time: TimeFormat): string {
  const start = `${time(startedAtMs)}${witnessed ? '' : ' (or earlier)'}`;
  return endedAtMs === null ? `since ${start} UTC` : `from ${start} to ${time(endedAtMs)} UTC`;
}
