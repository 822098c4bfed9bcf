/** Keeps the summary short when many members had the same kind of problem. */
import type { SummaryEntry } from '~wire/review.ts';

/** Either a visible line or a placeholder for `more` hidden lines of one kind. */
export type CollapsedLine =
  | { line: SummaryEntry; more: 0 }
  | { line: null; kind: SummaryEntry['kind']; more: number };

/**
 * Keeps the first `limit` lines of each kind and counts the rest. A single extra line is shown instead of
 * counted.
 */
export function collapseLines(lines: readonly SummaryEntry[], limit: number): CollapsedLine[] {
  const totals = new Map<SummaryEntry['kind'], number>();
  for (const { kind } of lines) totals.set(kind, (totals.get(kind) ?? 0) + 1);
  const counts = new Map<SummaryEntry['kind'], number>();
  return lines.flatMap((line): CollapsedLine[] => {
    const { kind } = line;
    const count = (counts.get(kind) ?? 0) + 1;
    counts.set(kind, count);
    const total = totals.get(kind) ?? 0;
    if (total <= limit + 1 || count <= limit) return [{ line, more: 0 }];
    return count === limit + 1 ? [{ line: null, kind, more: total - limit }] : [];
  });
}
