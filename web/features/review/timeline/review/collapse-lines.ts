import type { SummaryEntry } from '~wire/review.ts';

/**
 * Returns the lines of a collapsed summary: the first `limit` that are not minor, or the minor ones if there
 * are no others. Missing data is always shown, because it qualifies every other line. A single remaining line
 * is shown too, because the button to expand it would take the same space.
 */
export function collapseLines(lines: readonly SummaryEntry[], limit: number): readonly SummaryEntry[] {
  const isGap = ({ kind }: SummaryEntry): boolean => kind === 'blind' || kind === 'unrecorded';
  const events = lines.filter((line) => !isGap(line));
  const major = events.filter(({ minor }) => minor !== true);
  const first = new Set((major.length > 0 ? major : events).slice(0, limit));
  const visible = lines.filter((line) => isGap(line) || first.has(line));
  return lines.length - visible.length === 1 ? lines : visible;
}
