/** The section of a Markdown report on the time before an incident. */

import { instanceLabel } from '#core/domain/instances/instance.ts';
import {
  RANK_LABELS,
  basisSuffix,
  formatFigure,
  formatTopFigures,
} from '#core/domain/summary/lead-up-figures.ts';
import { formatUtc } from '#core/domain/text/utc.ts';
import type { LeadUpChart, LeadUpLine, LeadUpResponse } from '#core/wire/lead-up.ts';
import type { OtherChanges, ReviewLogEntry } from '#core/wire/review.ts';
import { type Clock, section, table } from '../layout.ts';
import { markdownText } from '../markdown-text.ts';
import type { Report } from '../report-data.ts';
import { lineLabel } from './charts.ts';

export const leadUpSection = (
  { earlierChanges = [], otherChanges, leadUp }: Pick<Report, 'earlierChanges' | 'otherChanges' | 'leadUp'>,
  clock: Clock,
): string =>
  section(
    'Lead-up',
    [
      ...changes(earlierChanges, clock),
      ...(otherChanges ? [countOf(otherChanges)] : []),
      ...(leadUp ? figures(leadUp, clock) : []),
    ].join('\n\n'),
  );

export const countOf = ({ label, detail }: Pick<OtherChanges, 'label' | 'detail'>): string =>
  markdownText(`Not listed: ${label}${detail === null ? '' : `, ${detail}`}.`);

/** A report cannot be expanded, so it has every difference. The result is not escaped. */
export const fullTextOf = ({ text, parts, error }: ReviewLogEntry): string =>
  `${parts?.map((part) => part.full ?? part.text).join('') ?? text}${error === undefined ? '' : `: ${error}`}`;

export const describeUnseenTime = (afterMs: number): string =>
  `detected at this time; occurred after ${formatUtc(afterMs)} UTC`;

function changes(entries: readonly ReviewLogEntry[], clock: Clock): string[] {
  const rows = entries.map((entry) => [
    ...clock.cells(entry.atMs),
    markdownText(
      `${fullTextOf(entry)}${entry.afterMs === undefined ? '' : ` (${describeUnseenTime(entry.afterMs)})`}`,
    ),
  ]);
  return rows.length === 0 ? [] : [table([...clock.titles, 'Change before the incident'], rows)];
}

function figures({ fromMs, charts }: LeadUpResponse, clock: Clock): string[] {
  if (charts.length === 0) return [];
  return [
    `The first and last figures from ${clock.both(fromMs)} until the incident:`,
    charts.map((chart) => itemOf(chart, clock)).join('\n'),
  ];
}

/** Several subjects get a nested list. */
function itemOf({ title, lines, unit, missing }: LeadUpChart, clock: Clock): string {
  const [only] = lines.filter(({ subject }) => title.endsWith(` of ${lineLabel(subject)}`));
  const text = missing ?? (only && figuresOf(only, unit, clock));
  if (text !== undefined) return `- ${markdownText(`${title}: ${text}`)}`;
  const items = lines.map(
    (line) => `  - ${markdownText(`${lineLabel(line.subject)}: ${figuresOf(line, unit, clock)}`)}`,
  );
  return [`- ${markdownText(title)}:`, ...items].join('\n');
}

function figuresOf(
  { before, beforeBasis, onsetMs, topInstance, topVolume }: LeadUpLine,
  unit: LeadUpChart['unit'],
  clock: Clock,
): string {
  const values =
    before === null
      ? 'too few values'
      : `${formatFigure(before.first, unit)} to ${formatFigure(before.last, unit)}${basisSuffix(beforeBasis, true)}`;
  const own = onsetMs === undefined ? values : `${values} before its problem began at ${clock.both(onsetMs)}`;
  const top = topInstance ?? topVolume;
  return top
    ? `${own}. ${RANK_LABELS[top.rank]}: ${topVolume ? 'volume ' : ''}${instanceLabel(top)}, ${formatTopFigures(top)}`
    : own;
}
