/** Turns status history into the periods in which a condition was true. */
import type { TimeInterval } from '../../domain/intervals.ts';
import type { Range } from '../../http/request/range.ts';

/**
 * One period of an outage. `ms` is its duration, excluding data gaps. `began` and `ended` are true if
 * Rollcall observed the start and the end.
 */
export type Period = Range & { ms: number; began: boolean; ended: boolean };

export const longestOf = <T extends Period>(periods: readonly T[]): T =>
  periods.reduce((longest, period) => (period.ms > longest.ms ? period : longest));

/** Intersects two lists of periods. */
export const intersect = (some: readonly Period[], others: readonly Period[]): Period[] =>
  some.flatMap((a) =>
    others
      .filter((b) => overlap(a, b) > 0)
      .map((b) => {
        const [last, first] = [a.fromMs > b.fromMs ? a : b, a.toMs < b.toMs ? a : b];
        const { fromMs, began } = last;
        const { toMs, ended } = first;
        return { fromMs, toMs, ms: Math.min(a.ms, b.ms, toMs - fromMs), began, ended };
      }),
  );

export const overlap = (a: Range, b: Range): number =>
  Math.min(a.toMs, b.toMs) - Math.max(a.fromMs, b.fromMs);
export const overlapOf = (periods: readonly Period[], range: Range): number =>
  periods.reduce((sum, period) => sum + overlap(period, range), 0);

/**
 * Merges matching intervals into periods. A period continues across a data gap if the condition is true on
 * both sides. `matches` returns null for an unknown state.
 */
export function periodsOf<T>(
  stretches: readonly TimeInterval<T>[],
  matches: (value: T) => boolean | null,
): Period[] {
  const periods: Period[] = [];
  let open: Period | null = null;
  let wasKnown = false;
  for (const { fromMs, toMs, value } of stretches) {
    const isMatch = value === null ? null : matches(value);
    if (isMatch === true) {
      if (open === null) periods.push((open = { fromMs, toMs, ms: 0, began: wasKnown, ended: false }));
      open.toMs = toMs;
      open.ms += toMs - fromMs;
    } else if (isMatch === false && open !== null) {
      open.ended = wasKnown;
      open = null;
    }
    wasKnown = isMatch !== null;
  }
  return periods;
}
