/** The first screen of a range's Markdown report: the key figures and the digest. */

import type { Terms } from '#core/domain/members/terms.ts';
import { REPLICAS_NOTE } from '#core/domain/resources/pools.ts';
import type { ClusterAvailability } from '#core/domain/summary/availability.ts';
import { counted } from '#core/domain/summary/phrases.ts';
import type { DigestPart } from '#core/wire/digest.ts';
import type { CapacityGrowth } from './capacity-growth.ts';
import { MAX_CAPACITY_ROWS, capacityCells, keyFigures } from './key-figures.ts';
import { section, table, zonedFormatter } from './layout.ts';
import { markdownLink, markdownText } from './markdown-text.ts';
import type { Report } from './report-data.ts';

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
  const { worthALook } = digest;
  return [
    report.toMs > digest.toMs
      ? `This range has not ended. The report covers it until ${time(digest.toMs)}.`
      : '',
    keyFigures(report, digest, times, terms, markdownText)
      .map(({ label, text }) => `- **${label}:** ${text}`)
      .join('\n'),
    capacityTable(capacity, time),
    section(
      `Worth a look at ${time(digest.toMs)}`,
      list({ ...worthALook, lines: [...worthALook.lines, ...worthALook.more] }, ({ topic }) =>
        markdownText(topic),
      ),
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

function capacityTable({ fromMs, toMs, rows }: CapacityGrowth, time: Time): string {
  const shown = rows.slice(0, MAX_CAPACITY_ROWS);
  const titles = [`Capacity at ${time(toMs)}`, 'Used', 'Total', `Change since ${time(fromMs)}`];
  return [
    table(
      titles,
      shown.map(capacityCells).map(([name, ...figures]) => [markdownText(name), ...figures]),
    ),
    rows.length > shown.length && `Not listed: ${counted(rows.length - shown.length, 'emptier pool')}.`,
    shown.some(({ hasReplicas }) => hasReplicas) && REPLICAS_NOTE,
  ]
    .filter(Boolean)
    .join('\n\n');
}
