/** Keeps the summary short when many members had the same kind of problem. */
import type { Line } from '~domain/summary.ts';

/** Either a visible line or a placeholder for `more` hidden lines of one kind. */
export type Folded = { line: Line; more: 0 } | { line: null; kind: Line['kind']; more: number };

/**
 * Keeps the first `limit` lines of each kind and counts the rest. A single extra line is shown instead of
 * counted.
 */
export function folded(lines: readonly Line[], most: number): Folded[] {
  const totals = new Map<Line['kind'], number>();
  for (const { kind } of lines) totals.set(kind, (totals.get(kind) ?? 0) + 1);
  const seen = new Map<Line['kind'], number>();
  return lines.flatMap((line): Folded[] => {
    const { kind } = line;
    const count = (seen.get(kind) ?? 0) + 1;
    seen.set(kind, count);
    const total = totals.get(kind) ?? 0;
    if (total <= most + 1 || count <= most) return [{ line, more: 0 }];
    return count === most + 1 ? [{ line: null, kind, more: total - most }] : [];
  });
}
