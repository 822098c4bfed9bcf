/** Writes the opening paragraph of a report from the accounts of its incidents. */

import { isOpenSpan } from '#core/domain/account/account.ts';
import { isOwnReboot } from '#core/domain/account/hosts.ts';
import { pastTitleOf } from '#core/domain/account/past-title.ts';
import { eventsOf } from '#core/domain/account/summary-events.ts';
import { summaryOf } from '#core/domain/account/summary.ts';
import { titleOf } from '#core/domain/account/title.ts';
import { longList } from '#core/domain/account/topics.ts';
import {
  formatLength,
  isFault,
  isReported,
  overlaps,
  pastClause,
  problemsWithin,
} from '#core/domain/problems/interval.ts';
import { endOf } from '#core/domain/problems/record.ts';
import type { FormatTime } from '#core/domain/problems/situation.ts';
import type { Episode } from '#core/domain/summary/episodes.ts';
import { formatBounds, longestOf } from '#core/domain/summary/incident-span.ts';
import { unrecordedIn } from '#core/domain/summary/intervals.ts';
import { counted } from '#core/domain/summary/phrases.ts';
import { capitalize, leading } from '#core/domain/text/clause.ts';
import { DATA_GAP_LABELS } from '#core/domain/text/data-gap.ts';
import { formatPreciseDuration } from '#core/domain/text/duration.ts';
import { createParagraphClock } from '#core/domain/text/local-time.ts';
import { isUnrecordedGap } from '#core/domain/verdict/recording-gap.ts';
import type { IncidentSummary } from '#core/wire/incident.ts';
import type { AffectedInstance, Passage } from '#core/wire/review.ts';
import type { Since } from '#core/wire/since.ts';
import { describeActions } from './actions.ts';
import { MAX_DESCRIBED } from './findings.ts';
import type { Report } from './report-data.ts';

/** Returns the incident that the episode consists of, if the report covers all of it. */
function incidentOf(
  { incident, rangeHistory, fromMs, toMs }: Report,
  episode: Episode | undefined,
): IncidentSummary | undefined {
  if (incident !== null || episode === undefined) return incident ?? undefined;
  const [only, other] = (rangeHistory.incidents ?? []).filter((each) =>
    overlaps(episode, each.startedAtMs, each.endedAtMs ?? Infinity),
  );
  if (only === undefined || other !== undefined) return undefined;
  const isWhole = only.startedAtMs >= fromMs && (only.endedAtMs ?? Infinity) <= toMs;
  // A critical problem can be too short to join the incident.
  return isWhole && (episode.worst.level !== 'critical' || only.severity !== 'degraded') ? only : undefined;
}

/** Names the episode with this index. A resolved incident keeps the title of its page. */
export function headlineOf(report: Report, index: number): string {
  const account = report.findings.accounts[index];
  const incident = incidentOf(report, report.findings.episodes[index]);
  if (account === undefined || incident?.pastTitle !== undefined)
    return incident?.pastTitle ?? incident?.title ?? '';
  const isOpen = account.open.length > 0 || account.instances.some(isOpenSpan);
  const clause = isOpen ? titleOf(account) : pastTitleOf(account);
  return clause === null ? 'An incident was recorded' : leading(clause);
}

export function openingParagraph(report: Report): Passage[] {
  const { incident, findings, rangeHistory, fromMs, toMs, zone, madeAtMs: nowMs } = report;
  const unrecordedMs = unrecordedIn(rangeHistory.statusHistory, fromMs, toMs).reduce(
    (sum, gap) => sum + gap.toMs - gap.fromMs,
    0,
  );
  if (incident === null && unrecordedMs >= Math.min(toMs, rangeHistory.statusHistory.nowMs) - fromMs)
    return [{ text: 'No data for this time range.' }];
  const [account] = findings.accounts;
  const time = createParagraphClock(zone);
  const doubts = describeUnseen(report, unrecordedMs);
  const summary = account ? summaryOf(account, { time, nowMs, preceding: findings.preceding, doubts }) : [];
  const passages = summary.map((text) => ({ text }));
  if (incident !== null) return account ? passages : [{ lead: incident.title, text: '.' }];
  return [
    ...describePart(report),
    ...(account ? [{ lead: headlineOf(report, 0), text: '.' }] : []),
    ...passages,
    ...describeRange(report, time),
    ...(account || doubts.length === 0 ? [] : [{ text: `${capitalize(doubts.join('; '))}.` }]),
  ];
}

/** Returns null if no instance was down. */
export function describeDowntimes(instances: readonly AffectedInstance[]): string | null {
  const downtimes = instances.flatMap(({ downtime }) => downtime ?? []);
  if (downtimes.length === 0) return null;
  const longest = formatBounds(longestOf(downtimes));
  return downtimes.length === 1
    ? `1 instance was down for ${longest}`
    : `${downtimes.length} instances were down, the longest for ${longest}`;
}

/** The account that follows has the whole incident, so this comes first. */
function describePart({ findings, fromMs, toMs, madeAtMs }: Report): Passage[] {
  const [worst] = findings.episodes;
  if (worst === undefined || (worst.since.atMs >= fromMs && Math.min(endOf(worst), madeAtMs) <= toMs))
    return [];
  // The downtimes are those of the whole range.
  const down = findings.episodes.length === 1 ? describeDowntimes(findings.instances) : null;
  const within = down === null ? '' : ` Within this range, ${down}.`;
  return [{ text: `This report covers only part of the incident.${within} The whole incident:` }];
}

/** Describes what a range has beside its worst incident. */
function describeRange(report: Report, time: FormatTime): Passage[] {
  const { rangeHistory, fromMs, toMs, madeAtMs, findings } = report;
  const [worst, ...others] = findings.episodes;
  const problems = problemsWithin(rangeHistory.statusHistory, fromMs, toMs);
  const unwatched = problems.filter((each) => isReported(each) && !isFault(each));
  // The restore after a healing ends an outage, and is no maintenance of its own.
  const maintained = new Set(
    problems.flatMap(
      ({ planned, code, subject }) => (planned && code !== 'restoring' && subject.member) || [],
    ),
  );
  const which = others.length > MAX_DESCRIBED ? `, of which these ${MAX_DESCRIBED} were the worst` : '';
  const startOf = ({ atMs, witnessed }: Since = { atMs: fromMs, witnessed: false }): string =>
    `${time(atMs)}${witnessed ? '' : ' or earlier'}`;
  const sentences = (...texts: (string | false)[]): Passage[] =>
    texts.flatMap((text) => (text === false ? [] : { text }));
  return [
    ...sentences(
      // These include problems that were too short to open an incident.
      others.length > 0 && `This range has ${counted(others.length, 'more period')} with a problem${which}.`,
    ),
    ...findings.accounts.slice(1).map((_account, index) => ({
      lead: headlineOf(report, index + 1),
      text: `, from ${startOf(others[index]?.since)}.`,
    })),
    ...sentences(
      ...unwatched
        .slice(0, MAX_DESCRIBED)
        .map(
          (each) => `${pastClause(each)} for ${formatLength(each, madeAtMs)}, from ${startOf(each.since)}.`,
        ),
      unwatched.length > MAX_DESCRIBED &&
        `The table lists ${counted(unwatched.length - MAX_DESCRIBED, 'more problem')}.`,
      worst === undefined && unwatched.length === 0 && 'No outage was recorded.',
      maintained.size > 0 && `There was planned work on ${longList([...maintained])}.`,
      ...describeActions(report, time),
    ),
  ];
}

/** Returns a clause for each thing that Rollcall could not see. */
function describeUnseen(
  { rangeHistory: { statusHistory }, findings, fromMs, toMs }: Report,
  unrecordedMs: number,
): string[] {
  const endMs = Math.min(toMs, statusHistory.nowMs);
  const gaps = statusHistory.blind
    .map((gap) => ({ ...gap, ms: Math.min(gap.toMs ?? endMs, endMs) - Math.max(gap.fromMs, fromMs) }))
    .filter(({ ms }) => ms > 0);
  const causes = new Set([
    ...((statusHistory.firstMs ?? Infinity) > fromMs ? ['the history starts later'] : []),
    ...gaps.filter(isUnrecordedGap).map(({ cause }) => DATA_GAP_LABELS[cause]),
  ]);
  // The summary says that Rollcall went down with its host.
  const [[trigger, other] = []] = findings.accounts.slice(0, 1).flatMap(eventsOf);
  const isExplained =
    gaps.filter(isUnrecordedGap).length === 1 && trigger !== undefined && !other && isOwnReboot(trigger);
  return [
    unrecordedMs > 0 &&
      !isExplained &&
      `there is no data for ${formatPreciseDuration(unrecordedMs)} (${[...causes].join(', ')})`,
    findings.instanceAccess === 'none' &&
      'Rollcall could not read the instances, so any impact on them is unknown',
    findings.instanceAccess === 'some-projects' && 'Rollcall could see only the instances of some projects',
    !findings.hasEvents && 'Rollcall had no access to the events',
  ].filter((clause) => clause !== false);
}
