/** The first screen of a range's Markdown report: the key figures and the digest. */

import type { Terms } from '#core/domain/members/terms.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import { REPLICAS_NOTE } from '#core/domain/resources/pools.ts';
import { share } from '#core/domain/resources/usage.ts';
import { type ClusterAvailability, describeAvailableShare } from '#core/domain/summary/availability.ts';
import { counted } from '#core/domain/summary/phrases.ts';
import { formatBytes, formatShare as formatPercent } from '#core/domain/text/quantities.ts';
import { formatShare } from '#core/domain/text/share.ts';
import type { Digest, DigestPart } from '#core/wire/digest.ts';
import type { CapacityGrowth, GrowthRow } from './capacity-growth.ts';
import type { Findings } from './findings.ts';
import { section, table, zonedFormatter } from './layout.ts';
import { markdownLink, markdownText } from './markdown-text.ts';
import { describeDowntimes } from './opening.ts';
import type { Report } from './report-data.ts';

/** Memory and four pools. */
const MAX_CAPACITY_ROWS = 5;

type Time = (atMs: number) => string;

export function firstScreen(report: Report, times: ClusterAvailability, terms: Terms): string[] {
  if (report.overview === undefined) return [];
  const { digest, capacity, rootUrl } = report.overview;
  const zoned = zonedFormatter(report.zone);
  const time: Time = (atMs) => zoned(atMs).slice(0, 16);
  const sentence = (parts: DigestPart[]): string => parts.map((each) => formatPart(each, rootUrl)).join('');
  const list = <Line extends { parts: DigestPart[] }>(
    { lines, notes }: { lines: Line[]; notes: DigestPart[][] },
    label: (line: Line) => string,
  ): string =>
    [lines.map((line) => `- ${label(line)}: ${sentence(line.parts)}`).join('\n'), ...notes.map(sentence)]
      .filter(Boolean)
      .join('\n\n');
  const known =
    times.recordedShare === 1
      ? ''
      : ` The status is known for ${formatShare(times.recordedShare)} of the range.`;
  return [
    report.toMs > digest.toMs
      ? `This range has not ended. The report covers it until ${time(digest.toMs)}.`
      : '',
    [
      `- **Availability:** ${times.availableShare === null ? 'Unknown.' : describeAvailableShare(times, terms) + known}`,
      ...incidentItems(report, digest),
      `- **Instances:** ${describeInstances(report.findings)}`,
    ].join('\n'),
    capacityTable(capacity, time),
    section(
      `Worth a look at ${time(digest.toMs)}`,
      list(digest.worthALook, ({ topic }) => markdownText(topic)),
    ),
    section(
      'What happened',
      list(digest.happened, ({ atMs }) => time(atMs)),
    ),
  ];
}

function formatPart({ text, path, isStrong }: DigestPart, rootUrl: string): string {
  // Escaping trims the text, and emphasis cannot begin or end with a space.
  return text.replace(/\S(?:.*\S)?/su, (words) => {
    const escaped = path === undefined ? markdownText(words) : markdownLink(words, rootUrl + path);
    return isStrong ? `**${escaped}**` : escaped;
  });
}

/** The digest says so if there was none, but it has no line for an open incident. */
function incidentItems({ rangeHistory: { incidents = [] } }: Report, { fromMs, toMs }: Digest): string[] {
  const within = incidents.filter((each) => each.startedAtMs < toMs && (each.endedAtMs ?? toMs) > fromMs);
  const open = within.find(({ endedAtMs }) => endedAtMs === null || endedAtMs > toMs);
  const rest = open ? ` Open at the end of the range: ${markdownText(open.pastTitle ?? open.title)}.` : '';
  return within.length === 0 ? [] : [`- **Incidents:** ${within.length} in total.${rest}`];
}

function describeInstances({ instances, instanceAccess }: Findings): string {
  if (instanceAccess === 'none') return 'Unknown, because Rollcall could not read them.';
  const down = describeDowntimes(instances);
  const unknown = instances.filter(
    ({ downtime, outcome, effect }) => !downtime && outcome !== 'keptRunning' && effect !== 'degraded',
  );
  return [
    down === null ? 'None was seen down.' : `${down} in total.`,
    unknown.length > 0 && `The downtime of ${counted(unknown.length, 'affected instance')} is unknown.`,
    instanceAccess === 'some-projects' && 'Rollcall could see only some projects.',
  ]
    .filter(Boolean)
    .join(' ');
}

function capacityTable({ fromMs, toMs, rows }: CapacityGrowth, time: Time): string {
  const shown = rows.slice(0, MAX_CAPACITY_ROWS);
  const titles = [`Capacity at ${time(toMs)}`, 'Used', 'Total', `Change since ${time(fromMs)}`];
  return [
    table(titles, shown.map(capacityCells)),
    rows.length > shown.length && `Not listed: ${counted(rows.length - shown.length, 'emptier pool')}.`,
    shown.some(({ hasReplicas }) => hasReplicas) && REPLICAS_NOTE,
  ]
    .filter(Boolean)
    .join('\n\n');
}

const signed = (bytes: number): string => `${bytes < 0 ? '−' : '+'}${formatBytes(Math.abs(bytes))}`;

function capacityCells({ pool, space, unread, change }: GrowthRow): string[] {
  const name = pool === null ? 'Memory' : `Pool ${pool}`;
  if (space === null) return [markdownText(name), 'unknown', 'unknown', 'unknown'];
  const added = change?.total ? `, ${signed(change.total)} total` : '';
  return [
    markdownText(unread.length === 0 ? name : `${name}, without ${nameList(unread)}`),
    `${formatBytes(space.used)} (${formatPercent(share(space.used, space.total))})`,
    formatBytes(space.total),
    change === null ? 'unknown' : `${signed(change.used)} used${added}`,
  ];
}
