/** The section of a Markdown report on the time before an incident. */

import { formatFigure } from '../../../core/domain/summary/lead-up-figures.ts';
import type { LeadUpChart, LeadUpResponse } from '../../../core/wire/lead-up.ts';
import type { OtherChanges, ReviewLogEntry } from '../../../core/wire/review.ts';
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

const countOf = ({ label, detail }: OtherChanges): string =>
  markdownText(`Not listed: ${label}${detail === null ? '' : `, ${detail}`}.`);

function changes(entries: readonly ReviewLogEntry[], clock: Clock): string[] {
  const rows = entries.map(({ atMs, witnessed, text, error }) => [
    ...clock.cells(atMs),
    markdownText(
      `${text}${error === undefined ? '' : `: ${error}`}${witnessed ? '' : ' (detected at this time)'}`,
    ),
  ]);
  return rows.length === 0 ? [] : [table([...clock.titles, 'Change in the hour before'], rows)];
}

function figures({ fromMs, charts }: LeadUpResponse, clock: Clock): string[] {
  if (charts.length === 0) return [];
  return [
    `The first and last figures from ${clock.both(fromMs)} until the incident:`,
    charts
      .map((chart) => `- ${markdownText(`${chart.title}: ${chart.missing ?? figuresOf(chart)}`)}`)
      .join('\n'),
  ];
}

const figuresOf = ({ title, lines, unit }: LeadUpChart): string =>
  lines
    .map(({ subject, before }) => {
      const text =
        before === null
          ? 'no data'
          : `${formatFigure(before.first, unit)} to ${formatFigure(before.last, unit)}`;
      return title.endsWith(` of ${lineLabel(subject)}`) ? text : `${text} (${lineLabel(subject)})`;
    })
    .join(', ');
