/** Renders a time range as a Markdown incident report. All text from the cluster is escaped. */
import {
  type Availability,
  availability,
  formatDurationShare,
  formatShare,
} from '../../domain/availability.ts';
import { type ChronicleEntry, chronicle } from '../../domain/chronicle.ts';
import { formatPreciseDuration } from '../../domain/duration.ts';
import { markdownQuote, markdownText } from './markdown-text.ts';
import type { ClusterIdentity } from '../../wire/snapshot.ts';
import { type RangeHistory, problemsIn, summarize } from '../../domain/summary.ts';
import type { Verdict } from '../../wire/verdict.ts';
import { productName } from '../../domain/member-status.ts';
import { plainMessage } from '../../domain/plain-message.ts';
import { openingParagraph } from './opening.ts';
import { type Outage, isChange } from './outage.ts';
import { formatUtc, zonedFormatter } from './format-time.ts';

export type Incident = {
  cluster: ClusterIdentity;
  fromMs: number;
  toMs: number;
  /** A valid IANA time zone, such as `Europe/Berlin`. */
  zone: string;
  happenings: RangeHistory;
  /** Whether older entries were omitted because there are too many. */
  cut: boolean;
  /** The verdicts at the start and end of the range. Null if recording had not started. */
  start: Verdict | null;
  end: Verdict | null;
  /** The worst outage, or null if there was none. */
  outage: Outage | null;
  rollCallIntervalMs: number;
  probeIntervalMs: number;
  /** Absolute links to the matching dashboard pages. */
  links: readonly { label: string; url: string }[];
  madeAtMs: number;
};

export function incidentReport(incident: Incident): string {
  const { fromMs, toMs, zone, happenings } = incident;
  const clock = clockOf(zone);
  const sections = [
    `# ${markdownText(incident.cluster.name)}: ${formatUtc(fromMs).slice(0, 16)} to ${formatUtc(toMs).slice(0, 16)} UTC`,
    openingParagraph(incident),
    head(incident, clock),
    section('Summary', summary(happenings, fromMs, toMs)),
    section('Pool, network and instance problems', problems(incident, clock)),
    section('Changes', changes(incident, clock)),
    section('Notes', notes(happenings, clock)),
    section('Status at start and end', verdicts(incident, clock)),
    section('Availability', availabilitySection(availability(happenings.trails, fromMs, toMs))),
    section('Data collection', dataCollection(incident, clock)),
  ];
  return `${sections.filter((text) => text !== '').join('\n\n')}\n`;
}

/**
 * Formats times in UTC and, if it differs, in the report's time zone. Use `cells` in tables and `both` in
 * running text.
 */
type Clock = {
  titles: string[];
  cells(atMs: number): string[];
  both(atMs: number): string;
};

function clockOf(zone: string): Clock {
  if (zone === 'UTC') {
    const utc = (atMs: number): string => `${formatUtc(atMs)} UTC`;
    return { titles: ['UTC'], cells: (atMs) => [formatUtc(atMs)], both: utc };
  }
  const zoned = zonedFormatter(zone);
  return {
    titles: ['UTC', markdownText(zone)],
    cells: (atMs) => [formatUtc(atMs), zoned(atMs)],
    both: (atMs) => `${formatUtc(atMs)} UTC (${zoned(atMs)})`,
  };
}

const section = (title: string, body: string): string => (body === '' ? '' : `## ${title}\n\n${body}`);

/** Formats a Markdown table. The cells must already be escaped. */
function table(titles: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
  return [line(titles), line(titles.map(() => '---')), ...rows.map(line)].join('\n');
}

function head({ cluster, fromMs, toMs, zone }: Incident, clock: Clock): string {
  const version = cluster.serverVersion === null ? '' : ` ${markdownText(cluster.serverVersion)}`;
  const lines = [
    [
      `- Cluster: ${markdownText(cluster.name)}, ${productName(cluster)}${version}`,
      `- From: ${clock.both(fromMs)}`,
      `- To: ${clock.both(toMs)}, ${formatPreciseDuration(toMs - fromMs)} later`,
      `- Time zone: ${zone === 'UTC' ? 'UTC' : `UTC, and ${markdownText(zone)}`}`,
    ].join('\n'),
  ];
  if (cluster.demo) lines.push('**This cluster is simulated. None of its data is real.**');
  return lines.join('\n\n');
}

function summary(happenings: RangeHistory, fromMs: number, toMs: number): string {
  const lines = summarize(happenings, fromMs, toMs);
  if (lines.length === 0) return 'Nothing happened, and no data is missing.';
  return lines.map(({ text }) => `- ${markdownText(text)}`).join('\n');
}

function problems({ happenings, fromMs, toMs }: Incident, clock: Clock): string {
  const rows = problemsIn(happenings, fromMs, toMs).map((period) => [
    markdownText(period.text),
    period.fromMs === null
      ? 'before this time range'
      : `${clock.both(period.fromMs)}${period.witnessed ? '' : ' or earlier'}`,
    period.toMs === null ? 'ongoing at the end' : clock.both(period.toMs),
    markdownText(period.detail ?? ''),
  ]);
  return rows.length === 0 ? '' : table(['Problem', 'Start', 'End', 'Details'], rows);
}

function verdicts({ start, end, fromMs, toMs }: Incident, clock: Clock): string {
  const row = (atMs: number, verdict: Verdict | null): string[] => [
    ...clock.cells(atMs),
    verdict?.level ?? 'none',
    verdict === null
      ? 'no data: recording had not started'
      : markdownText(`${verdict.sentence} ${verdict.quorum.sentence}`),
  ];
  return table([...clock.titles, 'Cluster status', 'Description'], [row(fromMs, start), row(toMs, end)]);
}

function changes({ happenings, fromMs, toMs, cut }: Incident, clock: Clock): string {
  const entries = chronicle(happenings, fromMs, toMs).filter(isChange);
  if (entries.length === 0) return 'None.';
  const rows = entries.map((entry) => [
    ...clock.cells(entry.atMs),
    markdownText(entry.member ?? 'cluster'),
    ...changeCells(entry).map(markdownText),
  ]);
  const whole = table([...clock.titles, 'Member', 'Change', 'Details'], rows);
  return cut
    ? `**The oldest changes are omitted because there are too many for one report.**\n\n${whole}`
    : whole;
}

function changeCells(entry: ChronicleEntry): [what: string, why: string] {
  const { text, atMs, untilMs } = entry;
  const evidence = entry.evidence === null ? null : plainMessage(entry.evidence);
  if (entry.source === 'blind') {
    const long =
      untilMs === null ? 'until the end of the range' : `for ${formatPreciseDuration(untilMs - atMs)}`;
    return [`${text} ${long}`, evidence ?? ''];
  }
  if (entry.source !== 'change' || entry.item.sinceMs === null) return [text, evidence ?? ''];
  const since = `detected at this time; occurred after ${formatUtc(entry.item.sinceMs)} UTC`;
  return [text, evidence === null || evidence === '' ? since : `${evidence} (${since})`];
}

function notes({ notes: all }: RangeHistory, clock: Clock): string {
  const sorted = all.filter(({ deleted }) => !deleted).toSorted((a, b) => a.fromMs - b.fromMs);
  return sorted
    .map(({ fromMs, toMs, author, text }) => {
      const until = toMs === null ? '' : ` to ${clock.both(toMs)}`;
      const by = author === null ? '' : `, by ${markdownText(author)}`;
      return `${clock.both(fromMs)}${until}${by}:\n\n${markdownQuote(text)}`;
    })
    .join('\n\n');
}

function availabilitySection({ members, cluster, allMs }: Availability): string {
  if (cluster.availableShare === null) return 'No data for this time range.';
  const rows = members.map(({ member, presentMs, ours, upShare, onlineShare }) => [
    markdownText(member),
    formatShare(upShare),
    formatPreciseDuration(ours.silent + ours.wrong),
    formatDurationShare(ours.unknown, presentMs),
    formatShare(onlineShare),
  ]);
  const titles = ['Member', 'Reachable', 'Unreachable for', 'No data for', 'Reported online'];
  const { levels, unrecordedMs, availableShare } = cluster;
  const whole =
    `The cluster was available for ${formatShare(availableShare)} of the recorded time: degraded for ` +
    `${formatPreciseDuration(levels.degraded)}, critical for ${formatPreciseDuration(levels.critical)}, unknown for ` +
    `${formatPreciseDuration(levels.unknown)}. There is no data for ${formatDurationShare(unrecordedMs, allMs)} of ${formatPreciseDuration(allMs)}.`;
  return members.length === 0 ? whole : `${whole}\n\n${table(titles, rows)}`;
}

function dataCollection(
  { happenings, rollCallIntervalMs, probeIntervalMs, links, madeAtMs }: Incident,
  clock: Clock,
): string {
  const { firstMs } = happenings.trails;
  const record =
    firstMs === null
      ? 'There is no data from this cluster.'
      : `The history begins at ${clock.both(firstMs)}.`;
  const lines = [
    `- Rollcall read the cluster's member list every ${seconds(rollCallIntervalMs)}, and probed each member ` +
      `every ${seconds(probeIntervalMs)}. Times are from the clock of the Rollcall host.`,
    `- ${record}`,
    ...links.map(({ label, url }) => `- [${markdownText(label)}](<${href(url)}>)`),
    `- Generated at ${clock.both(madeAtMs)}.`,
  ];
  return lines.join('\n');
}

const seconds = (ms: number): string => `${ms / 1000} s`;

/** Percent-encodes invisible characters and those that would end a Markdown link. */
const href = (url: string): string =>
  url.toWellFormed().replaceAll(/[^!-~]|[<>|\\`]/gu, (character) => encodeURIComponent(character));
