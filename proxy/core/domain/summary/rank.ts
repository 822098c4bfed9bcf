/** Separates the minor summary lines. */

import type { SummaryEntry } from '#core/wire/review.ts';

export const asMinor = (lines: readonly SummaryEntry[]): SummaryEntry[] =>
  lines.map((line) => ({ ...line, minor: true }));

/** Formats the lines as a Markdown list. Minor lines follow in a list of their own. */
export function summaryList(lines: readonly SummaryEntry[], format: (line: SummaryEntry) => string): string {
  const list = (isMinor: boolean): string =>
    lines
      .filter(({ minor = false }) => minor === isMinor)
      .map((line) => `- ${format(line)}`)
      .join('\n');
  const [major, minor] = [list(false), list(true)];
  return major === '' || minor === '' ? major + minor : `${major}\n\nDetails:\n\n${minor}`;
}
