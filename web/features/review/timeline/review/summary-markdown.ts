/** Formats a summary for pasting into a chat or an incident document. */

import { formatPeriod } from '~domain/summary/problem-lines.ts';
import { summaryList } from '~domain/summary/rank.ts';
import { formatUtcTimestamp } from '~domain/text/utc.ts';
import type { SummaryEntry } from '~wire/review.ts';

/** Names can contain any character, so escape Markdown syntax and collapse line breaks. */
const escapeMarkdown = (text: string): string =>
  text.replaceAll(/\s+/g, ' ').replaceAll(/[\\`*_[\]<>|#~]/g, (char) => `\\${char}`);

/** `heading` names the cluster and the time range. `link` is a permalink to the view. */
export function summaryMarkdown(heading: string, lines: readonly SummaryEntry[], link: string): string {
  const body =
    lines.length === 0
      ? 'No events or data gaps in this time range.'
      : summaryList(lines, ({ text, incident, period }) => {
          const times = incident ?? period;
          return `${escapeMarkdown(text)}${times ? `, ${formatPeriod(times, formatUtcTimestamp)}` : ''}`;
        });
  return [`**${escapeMarkdown(heading)}**`, '', body, '', `<${link}>`, ''].join('\n');
}
