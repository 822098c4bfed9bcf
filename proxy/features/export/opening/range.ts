/** Describes the worst outage of a time range, and its pool, network and instance problems. */
import { formatPreciseDuration } from '../../../domain/duration.ts';
import { problemsIn } from '../../../domain/summary.ts';
import type { ProblemPeriod } from '../../../wire/problem-period.ts';
import type { Passage } from '../../../wire/review.ts';
import { DEGRADED_HEADLINE, type Outage } from '../outage.ts';
import type { Period } from '../periods.ts';
import type { Report } from '../report.ts';
import { describeImpact, describeRecovery, describeSeparate, describeTrigger } from './members.ts';
import { describeProblems } from './problems.ts';
import { type TimeFormat, createTimeFormat } from './wording.ts';

export function describeRange(report: Report): Passage[] {
  const { happenings, fromMs, toMs, outage } = report;
  const problems = problemsIn(happenings, fromMs, toMs);
  if (outage !== null && !isExplainedBy(outage, problems, toMs))
    return [...describeOutage(outage, report), ...describeProblems(problems)];
  return problems.length === 0 ? [{ text: 'No outage was recorded.' }] : describeProblems(problems);
}

/** A problem and the status change that it causes can be recorded a few polls apart. */
const TOLERANCE_MS = 10_000;

/** Whether the cluster was merely degraded, and only while one of the problems lasted. */
const isExplainedBy = (
  { headline, periods }: Outage,
  problems: readonly ProblemPeriod[],
  endMs: number,
): boolean =>
  headline === DEGRADED_HEADLINE &&
  periods.every((period) =>
    problems.some(
      ({ fromMs, toMs }) =>
        (fromMs ?? -Infinity) - TOLERANCE_MS <= period.fromMs &&
        (toMs ?? Infinity) + TOLERANCE_MS >= Math.min(period.toMs, endMs),
    ),
  );

function describeOutage(
  { headline, statusSentence, periods }: Outage,
  { fromMs, toMs, findings }: Report,
): Passage[] {
  const time = createTimeFormat();
  const ms = periods.reduce((sum, period) => sum + period.ms, 0);
  const often = periods.length === 1 ? '' : ` ${periods.length} times,`;
  const lead = `${headline}${often} for ${formatPreciseDuration(ms)}`;
  const text = `, ${formatPeriods(periods, time)} UTC.`;
  const { outage } = findings.downtimes;
  const isLonger = [...periods, ...outage].some((period) => period.fromMs < fromMs || period.toMs > toMs);
  const sentences = [
    ...(statusSentence === null ? [] : [`Rollcall reported: ${statusSentence}`]),
    ...describeTrigger(findings, periods.length === 1 ? 'The outage' : 'The longest outage', time),
    ...describeImpact(findings),
    ...describeRecovery(findings, time),
    ...describeTotal(outage),
    ...describeSeparate(findings),
    ...(isLonger ? ['This report covers only part of the outage.'] : []),
  ];
  return [{ lead, text }, ...sentences.map((sentence) => ({ text: sentence }))];
}

/** The duration of a single downtime is already part of its recovery. */
function describeTotal(downtimes: readonly Period[]): string[] {
  const [first, second] = downtimes;
  if (first === undefined || second === undefined) return [];
  const endMs = downtimes.reduce((last, { toMs }) => Math.max(last, toMs), 0);
  const bound = first.began && downtimes.every(({ ended }) => ended) ? '' : 'at least ';
  return [`In total, the outage lasted ${bound}${formatPreciseDuration(endMs - first.fromMs)}.`];
}

const MAX_PERIODS = 3;

/** Formats periods as `from 2026-11-20 03:01:00 to 03:02:00`. A long list is reduced to its first and last. */
function formatPeriods(periods: readonly Period[], time: TimeFormat): string {
  const isLong = periods.length > MAX_PERIODS;
  const [first, ...others] = (isLong ? [...periods.slice(0, 1), ...periods.slice(-1)] : periods).map(
    ({ fromMs, toMs, began, ended }) =>
      `from ${time(fromMs)}${began ? '' : ' (or earlier)'} to ${time(toMs)}${ended ? '' : ' (or later)'}`,
  );
  return isLong ? `first ${first}, last ${others.join()}` : [first, ...others].join(', ');
}
