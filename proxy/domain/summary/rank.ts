/** Orders summary lines by impact, and separates the minor ones. */
import type { SummaryEntry } from '../../wire/review.ts';

/**
 * Orders outages by duration, longest first. The lines about one member stay together, because they describe
 * the same outages as the server and the probe saw them.
 */
export function rankOutages(lines: readonly SummaryEntry[]): SummaryEntry[] {
  const subjects = Map.groupBy(lines, (line) => (line.period === undefined ? line.members[0] : line));
  return [...subjects.values()]
    .map((group) => ({ group, ms: Math.max(...group.map(({ ms }) => ms ?? 0)) }))
    .toSorted((a, b) => b.ms - a.ms)
    .flatMap(({ group }) => group);
}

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
  return major === '' || minor === '' ? major + minor : `${major}\n\nMinor items:\n\n${minor}`;
}
