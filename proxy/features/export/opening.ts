/** Writes the opening paragraph of a report, which summarizes the worst outage. */
import { describeAction } from '../../domain/action.ts';
import { availability } from '../../domain/availability.ts';
import type { ChronicleEntry } from '../../domain/chronicle.ts';
import { formatPreciseDuration } from '../../domain/duration.ts';
import { formatNameList, problemsIn } from '../../domain/summary.ts';
import { markdownText } from './markdown-text.ts';
import { DEGRADED_HEADLINE, type Outage, type Period } from './outage.ts';
import { describeProblems } from './problem-text.ts';
import type { ProblemPeriod } from '../../wire/problem-period.ts';
import type { Occurrence } from '../../wire/occurrence.ts';
import type { Incident } from './report.ts';
import { formatUtc } from './format-time.ts';

const MAX_PERIODS = 3;
const MAX_PRECEDING = 3;

/**
 * Describes the outage, its duration, the affected members and the preceding events, followed by operator
 * actions.
 */
export function openingParagraph(incident: Incident): string {
  const { happenings, fromMs, toMs, outage } = incident;
  const problems = problemsIn(happenings, fromMs, toMs);
  const sentences =
    outage === null || isExplainedBy(outage, problems, toMs)
      ? [describeProblems(problems), summarizeCoverage(incident, problems)]
      : [summarizeOutage(outage, incident), describeProblems(problems)];
  return [...sentences, summarizeActions(incident)].filter((text) => text !== '').join(' ');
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

const MAX_ACTIONS = 6;

function summarizeActions({ happenings, fromMs, toMs }: Incident): string {
  const actions = happenings.occurrences
    .filter((each) => each.kind === 'action')
    .filter(({ atMs }) => atMs >= fromMs && atMs < toMs)
    .toSorted((a, b) => a.action.startedAtMs - b.action.startedAtMs);
  const omitted = actions.length - MAX_ACTIONS;
  const firstMs = Math.min(fromMs, ...actions.map(({ action }) => action.startedAtMs));
  const isOneDay = dayOf(firstMs) === dayOf(toMs - 1);
  return [
    ...actions.slice(0, MAX_ACTIONS).map((each) => summarizeAction(each, isOneDay)),
    ...(omitted > 0 ? [`${omitted} more actions are listed below.`] : []),
  ].join(' ');
}

const dayOf = (atMs: number): string => formatUtc(atMs).slice(0, 10);
const timeOf = (atMs: number): string => formatUtc(atMs).slice(11, 19);

/**
 * Describes an action, for example: `From 03:05:00 to 03:07:12 UTC ana evacuated node-3: 5 instances moved, 2
 * stopped (db-1 and mail).`
 */
function summarizeAction(
  { atMs, action }: Extract<Occurrence, { kind: 'action' }>,
  isOneDay: boolean,
): string {
  const { startedAtMs, message, instances, stopped = [] } = action;
  const day = isOneDay ? '' : `${dayOf(startedAtMs)} `;
  const endDay = dayOf(startedAtMs) === dayOf(atMs) ? '' : `${dayOf(atMs)} `;
  const [began, ended] = [timeOf(startedAtMs), `${endDay}${timeOf(atMs)}`];
  const time = began === ended ? `At ${day}${began}` : `From ${day}${began} to ${ended}`;
  const what = describeAction({ ...action, by: action.by ?? 'an operator' });
  const more = (instances?.stopped ?? 0) - stopped.length;
  const names = more > 0 ? [...stopped, `${more} more`] : stopped;
  const stoppedNames = stopped.length === 0 ? '' : ` (${new Intl.ListFormat('en-GB').format(names)})`;
  const why = message === null ? '' : ` Reason: ${message.replace(/\.$/, '')}.`;
  return `${time} UTC ${markdownText(`${what}${stoppedNames}.${why}`)}`;
}

function summarizeCoverage(
  { fromMs, toMs, happenings }: Incident,
  problems: readonly ProblemPeriod[],
): string {
  const { unrecordedMs, recordedShare } = availability(happenings.trails, fromMs, toMs).cluster;
  if (recordedShare === 0) return 'No data for this time range.';
  return [
    ...(problems.length === 0 ? ['No outage was recorded.'] : []),
    ...(unrecordedMs === 0 ? [] : [`There is no data for ${formatPreciseDuration(unrecordedMs)}.`]),
  ].join(' ');
}

function describeInstances({ running, isDaemonOnly }: Outage): string | false {
  const lastSeen = `${running} ${running === 1 ? 'instance was' : 'instances were'} last seen running there`;
  if (isDaemonOnly) {
    const finding = 'Connections were refused: the host was up and the daemon was not';
    return running === 0 ? `${finding}.` : `${finding}. ${lastSeen}, and probably kept running.`;
  }
  return running > 0 && `${lastSeen}; ${running === 1 ? 'its' : 'their'} state during the outage is unknown.`;
}

function summarizeOutage(outage: Outage, { fromMs, toMs }: Incident): string {
  const { headline, statusSentence, others, periods, before } = outage;
  const ms = periods.reduce((sum, period) => sum + period.ms, 0);
  const often = periods.length === 1 ? '' : ` ${periods.length} times,`;
  const isLonger = periods.some((period) => period.fromMs < fromMs || period.toMs > toMs);
  return [
    `**${markdownText(`${headline}${often} for ${formatPreciseDuration(ms)}`)}**, ${formatPeriods(periods)} UTC.`,
    statusSentence !== null && `Rollcall reported: ${markdownText(statusSentence)}`,
    others.length > 0 && `No response from ${markdownText(formatNameList(others))}.`,
    describeInstances(outage),
    before.length > 0 && `Just before: ${before.slice(-MAX_PRECEDING).map(formatEntry).join('; ')}.`,
    isLonger && 'This report covers only part of the outage.',
  ]
    .filter((sentence) => sentence !== false)
    .join(' ');
}

/**
 * Formats periods as `from 2026-11-20 03:01:00 to 03:02:00`. A long list is reduced to its first and last
 * period.
 */
function formatPeriods(periods: readonly Period[]): string {
  let day = '';
  const formatTime = (atMs: number): string => {
    const [date = '', time = ''] = formatUtc(atMs).slice(0, 19).split(' ');
    const formatted = date === day ? time : `${date} ${time}`;
    day = date;
    return formatted;
  };
  const isLong = periods.length > MAX_PERIODS;
  const [first, ...others] = (isLong ? [...periods.slice(0, 1), ...periods.slice(-1)] : periods).map(
    ({ fromMs, toMs, began, ended }) =>
      `from ${formatTime(fromMs)}${began ? '' : ' (or earlier)'} to ${formatTime(toMs)}${ended ? '' : ' (or later)'}`,
  );
  return isLong ? `first ${first}, last ${others.join()}` : [first, ...others].join(', ');
}

/** Formats an entry as `03:05:00 node-1: Migrating instance: Failure`. */
const formatEntry = ({ atMs, member, text }: ChronicleEntry): string =>
  `${formatUtc(atMs).slice(11, 19)} ${markdownText(`${member === null ? '' : `${member}: `}${text}`)}`;
