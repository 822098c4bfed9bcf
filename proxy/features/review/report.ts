/** Renders a time range as a Markdown incident report. All text from the cluster is escaped. */

import { type ChronicleEntry, chronicle } from '#core/domain/activity/chronicle.ts';
import { distinctChanges } from '#core/domain/activity/distinct.ts';
import type { Entry } from '#core/domain/activity/entries/entry.ts';
import { mergeFacets } from '#core/domain/activity/entries/rows.ts';
import { withOutcome } from '#core/domain/activity/problem-changes.ts';
import { selectStateChanges } from '#core/domain/activity/state-changes.ts';
import { productName } from '#core/domain/members/member-status.ts';
import { type Terms, termsOf } from '#core/domain/members/terms.ts';
import { indexByKey, isReported, problemsWithin } from '#core/domain/problems/interval.ts';
import { withoutRepeats } from '#core/domain/problems/repeats.ts';
import {
  type Availability,
  availability,
  describeCriticalTime,
  describeUnreachableTime,
  describeAvailableShare,
  formatOnlineShare,
  formatDurationShare,
  formatUpShare,
} from '#core/domain/summary/availability.ts';
import { formatSpan } from '#core/domain/summary/incident-span.ts';
import { counted } from '#core/domain/summary/phrases.ts';
import { formatPeriod } from '#core/domain/summary/problem-lines.ts';
import { summaryList } from '#core/domain/summary/rank.ts';
import { type RangeHistory, summarize } from '#core/domain/summary/summary.ts';
import { formatPreciseDuration } from '#core/domain/text/duration.ts';
import { plainMessage } from '#core/domain/text/plain-message.ts';
import { inTurn } from '#core/util/take-turns.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { Passage, ReviewLogEntry, SummaryEntry } from '#core/wire/review.ts';
import type { Verdict } from '#core/wire/verdict.ts';
import { firstScreen } from './first-screen.ts';
import { incidentSections, instanceTable, problemTable } from './incident-sections.ts';
import { lanesOfReport } from './lanes.ts';
import { type Clock, clockOf, section, table, zonedFormatter } from './layout.ts';
import { countOf, describeUnseenTime, fullTextOf, leadUpSection } from './lead-up/report-section.ts';
import { markdownLink, markdownQuote, markdownText } from './markdown-text.ts';
import { headlineOf, openingParagraph } from './opening.ts';
import type { Report } from './report-data.ts';

export async function incidentReport(report: Report): Promise<string> {
  const { fromMs, toMs, zone, rangeHistory, incident } = report;
  const clock = clockOf(zone);
  const terms = termsFor(report);
  const zoned = zonedFormatter(zone);
  const range = `${zoned(fromMs).slice(0, 16)} to ${zoned(toMs).slice(0, 16)} ${markdownText(zone)}`;
  const times = await inTurn(() =>
    availability(rangeHistory.statusHistory, fromMs, incident?.endedAtMs ?? toMs),
  );
  const first = times.cluster.unrecordedMs < times.allMs ? firstScreen(report, times.cluster, terms) : [];
  const sections = [
    `# ${markdownText(report.cluster.name)}: ${incident ? markdownText(headlineOf(report, 0)) : range}`,
    ...(first.length === 0 ? [] : [demoNote(report), ...first, '## Details']),
    openingParagraph(report).map(formatPassage).join(' '),
    head(report, clock),
    first.length === 0 ? demoNote(report) : '',
    ...(await inTurn(() => problemSections(report, clock))),
    leadUpSection(report, clock),
    ...(incident === null ? [] : incidentSections(incident, clock)),
    section(
      'Affected instances',
      instanceTable(
        report.findings,
        incident === null ? [] : await inTurn(() => lanesOfReport(report)),
        rangeHistory.changes,
        terms,
      ),
    ),
    section('Changes', await inTurn(() => changes(report, clock))),
    section('Notes', notes(rangeHistory, clock)),
    // An incident runs from the first evidence to the recovery, and the status follows both a few seconds later.
    section('Status at start and end', incident === null ? verdicts(report, clock) : ''),
    section('Availability', availabilitySection(times, incident === null, terms)),
    section('Data collection', dataCollection(report, clock)),
  ];
  return `${sections.filter((text) => text !== '').join('\n\n')}\n`;
}

const termsFor = ({ cluster }: Pick<Report, 'cluster'>): Terms => termsOf(cluster.clustered === false);

const formatPassage = ({ lead, text }: Passage): string =>
  `${lead === undefined ? '' : `**${markdownText(lead)}**`}${markdownText(text)}`;

function head({ cluster, fromMs, toMs, zone, incident }: Report, clock: Clock): string {
  const terms = termsFor({ cluster });
  const length = incident === null ? formatPreciseDuration(toMs - fromMs) : formatSpan(incident, toMs);
  const version = cluster.serverVersion === null ? '' : ` ${markdownText(cluster.serverVersion)}`;
  return [
    `- ${terms.Cluster}: ${markdownText(cluster.name)}, ${productName(cluster)}${version}`,
    ...(incident === null ? [] : [`- Incident: ${markdownText(`${incident.id} (${incident.severity})`)}`]),
    `- From: ${clock.both(fromMs)}${incident?.problems[0]?.witnessed === false ? ' or earlier' : ''}`,
    `- To: ${clock.both(incident?.endedAtMs ?? toMs)}, ${length} later`,
    `- Time zone: ${zone === 'UTC' ? 'UTC' : `UTC, and ${markdownText(zone)}`}`,
  ].join('\n');
}

const demoNote = ({ cluster }: Report): string =>
  cluster.demo ? `**This ${termsFor({ cluster }).cluster} is simulated. None of its data is real.**` : '';

/** An incident lists its problems in a section of their own, with the recurrences joined. */
export function summaryOf({ rangeHistory, fromMs, toMs, incident }: Report): SummaryEntry[] {
  if (incident === null) return summarize(rangeHistory, fromMs, toMs);
  const { statusHistory } = rangeHistory;
  const listed = new Set(
    incident.problems
      .filter(({ subject }) => ['member', 'cluster'].includes(subject.kind))
      .flatMap(({ key, cause, causedBy }) => (cause === 'rebooted' ? [key, causedBy] : key)),
  );
  const problems = withoutRepeats(problemsWithin(statusHistory, fromMs, toMs)).filter(
    ({ key }) => !listed.has(key),
  );
  return summarize({ ...rangeHistory, statusHistory: { ...statusHistory, problems } }, fromMs, toMs).filter(
    ({ kind }) => kind !== 'incident' && kind !== 'notes',
  );
}

/** The summary omits the problems that the two tables list. */
function problemSections(report: Report, clock: Clock): string[] {
  const { rangeHistory, fromMs, toMs, incident, findings } = report;
  const all = withoutRepeats(problemsWithin(rangeHistory.statusHistory, fromMs, toMs));
  const problems = incident === null ? all.filter(isReported) : (findings.episodes[0]?.problems ?? []);
  const work = all.filter(({ planned }) => planned);
  const total =
    incident?.omittedProblems === undefined ? 0 : incident.problems.length + incident.omittedProblems;
  const listed = new Set([...problems, ...work]);
  const rowsOf = indexByKey([...listed]);
  // An incident has its own times for a problem and joins its recurrences, so their IDs can differ.
  const isListed = (problem: ProblemRecord): boolean =>
    listed.has(problem) || rowsOf(problem.key, problem).length > 0;
  const statusHistory = { ...rangeHistory.statusHistory, problems: all.filter((each) => !isListed(each)) };
  const summary = summaryOf({ ...report, rangeHistory: { ...rangeHistory, statusHistory } });
  const incidents = summary.flatMap(({ text, incident: times }) =>
    times ? `- ${markdownText(text)}, ${formatPeriod(times, (atMs) => clock.both(atMs))}` : [],
  );
  const lines = summary.filter(({ kind }) => kind !== 'incident');
  const empty =
    incident === null && listed.size + incidents.length === 0 && fromMs < report.madeAtMs
      ? 'Nothing happened, and no data is missing.'
      : '';
  return [
    section('Incidents', incidents.join('\n')),
    section('Problems', problemTable(problems, clock, report, Math.max(0, total - problems.length))),
    section('Planned work', problemTable(work, clock, report)),
    section(
      listed.size === 0 ? 'Summary' : 'Other activity',
      lines.length === 0 ? empty : summaryList(lines, ({ text }) => markdownText(text)),
    ),
  ];
}

const statusOf = ({ sentence, quorum, reasons }: Verdict): string =>
  reasons[0]?.code === 'quorum-lost' ? sentence : `${sentence} ${quorum.sentence}`;

function verdicts({ cluster, start, end, fromMs, toMs, madeAtMs }: Report, clock: Clock): string {
  if (fromMs >= madeAtMs) return '';
  const row = (atMs: number, verdict: Verdict | null): string[] => [
    ...clock.cells(atMs),
    verdict?.level ?? 'none',
    verdict === null ? 'no data: the history starts later' : markdownText(statusOf(verdict)),
  ];
  return table(
    [...clock.titles, `${termsFor({ cluster }).Cluster} status`, 'Description'],
    [row(fromMs, start), row(Math.min(toMs, madeAtMs), end)],
  );
}

/** Other entries are counted in the summary, and listed in the CSV and JSON formats. */
function changes(report: Report, clock: Clock): string {
  const { rangeHistory, fromMs, toMs, cut, otherLaterChanges } = report;
  const { lines: listed = [], omitted = 0 } = report.rangeChanges ?? {};
  const ids = new Set(listed.flatMap(({ group }) => group.map(({ id }) => id)));
  const states = selectStateChanges(distinctChanges(rangeHistory.changes), ids).map(withOutcome);
  const entries = chronicle({ ...rangeHistory, changes: states, occurrences: [], notes: [] }, fromMs, toMs);
  const lines = [
    ...entries.map((entry) => ({ atMs: entry.atMs, member: entry.member, cells: changeCells(entry, clock) })),
    ...listed.map(({ line, group }) => {
      const [member = null, other] = mergeFacets(group).members;
      return {
        atMs: line.atMs,
        member: other === undefined ? member : null,
        cells: [fullTextOf(line), describeTime(line, group[0], clock)],
      };
    }),
  ];
  if (lines.length === 0) return 'None.';
  const terms = termsFor(report);
  const rows = lines
    .toSorted((a, b) => a.atMs - b.atMs)
    .map(({ atMs, member, cells }) => [
      ...clock.cells(atMs),
      ...[member ?? terms.cluster, ...cells].map(markdownText),
    ]);
  const whole = [
    table([...clock.titles, terms.Member, 'Change', 'Details'], rows),
    omitted > 0 && countOf({ label: counted(omitted, 'less important change'), detail: null }),
    otherLaterChanges && countOf(otherLaterChanges),
  ]
    .filter(Boolean)
    .join('\n\n');
  return cut && !report.hasAllChanges
    ? `**The oldest changes are omitted because there are too many for one report. The summary counts all of them.**\n\n${whole}`
    : whole;
}

function describeTime(
  { atMs, afterMs }: ReviewLogEntry,
  { subject, startedAtMs = atMs }: Entry,
  clock: Clock,
): string {
  if (afterMs !== undefined) return describeUnseenTime(afterMs);
  return subject?.noun === 'member' && startedAtMs < atMs ? `began at ${clock.both(startedAtMs)}` : '';
}

function changeCells(entry: ChronicleEntry, clock: Clock): [what: string, why: string] {
  const { text, atMs, untilMs } = entry;
  const evidence = entry.evidence === null ? null : plainMessage(entry.evidence, (ms) => clock.both(ms));
  if (entry.source === 'blind') {
    const long =
      untilMs === null ? 'until the end of the range' : `for ${formatPreciseDuration(untilMs - atMs)}`;
    return [`${text} ${long}`, evidence ?? ''];
  }
  if (entry.source !== 'change' || entry.item.sinceMs === null) return [text, evidence ?? ''];
  const since = describeUnseenTime(entry.item.sinceMs);
  return [text, evidence === null || evidence === '' ? since : `${evidence} (${since})`];
}

function notes({ notes: all }: RangeHistory, clock: Clock): string {
  const sorted = all.filter(({ deleted }) => !deleted).toSorted((a, b) => a.fromMs - b.fromMs);
  return sorted
    .map(({ fromMs, toMs, revision, author, text }) => {
      const until = toMs === null ? '' : ` to ${clock.both(toMs)}`;
      const by = author === null ? '' : `, ${revision === 1 ? '' : 'last edited '}by ${markdownText(author)}`;
      return `${clock.both(fromMs)}${until}${by}:\n\n${markdownQuote(text)}`;
    })
    .join('\n\n');
}

function availabilitySection(
  { members, cluster, allMs }: Availability,
  isRange: boolean,
  terms: Terms,
): string {
  if (cluster.unrecordedMs >= allMs) return 'No data for this time range.';
  const rows = members.map((row) => [
    markdownText(row.member),
    formatUpShare(row),
    formatDurationShare(row.probe.unknown, row.presentMs),
    formatOnlineShare(row),
  ]);
  const titles = [terms.Member, 'Reachable while observed', 'No data for', 'Reported online'];
  const { levels, unrecordedMs, unreachableMs } = cluster;
  const unknownMs = levels.unknown - unreachableMs;
  const whole = [
    cluster.availableShare !== null && describeAvailableShare(cluster, terms),
    describeCriticalTime(cluster, terms),
    describeUnreachableTime(cluster, terms),
    isRange &&
      levels.degraded > 0 &&
      `The dashboard showed Degraded for ${formatPreciseDuration(levels.degraded)}, counted from each detection to the checks after the recovery.`,
    unknownMs > 0 && `The status was unknown for ${formatPreciseDuration(unknownMs)}.`,
    unrecordedMs > 0 &&
      `There is no data for ${formatDurationShare(unrecordedMs, allMs)} of ${formatPreciseDuration(allMs)}.`,
  ]
    .filter(Boolean)
    .join(' ');
  return members.length === 0 ? whole : `${whole}\n\n${table(titles, rows)}`;
}

function dataCollection(
  { cluster, rangeHistory, rollCallIntervalMs, probeIntervalMs, links, madeAtMs }: Report,
  clock: Clock,
): string {
  const { firstMs, fromMs, shortLivedFromMs } = rangeHistory.statusHistory;
  const [polled, probed] =
    cluster.clustered === false
      ? ["the server's status", 'it']
      : ["the cluster's member list", 'each member'];
  const record =
    firstMs === null
      ? `There is no data from this ${termsFor({ cluster }).cluster}.`
      : `The history begins at ${clock.both(firstMs)}.`;
  const lines = [
    `- Rollcall read ${polled} every ${seconds(rollCallIntervalMs)}, and probed ${probed} ` +
      `every ${seconds(probeIntervalMs)}. Times are from the clock of the Rollcall host.`,
    `- ${record}`,
    ...(shortLivedFromMs !== undefined && fromMs < shortLivedFromMs
      ? [
          `- Short-lived instances and their events may be missing before ${clock.both(shortLivedFromMs)}, because the history reached its size limit.`,
        ]
      : []),
    ...links.map(({ label, url }) => `- ${markdownLink(label, url)}`),
    `- Generated at ${clock.both(madeAtMs)}.`,
  ];
  return lines.join('\n');
}

const seconds = (ms: number): string => `${ms / 1000} s`;
