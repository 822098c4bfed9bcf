/** Converts status history to intervals clipped to a range. Data gaps override the recorded values. */

import type { StatusHistory } from '#core/wire/series.ts';
import { isUnrecordedGap } from '../verdict/recording-gap.ts';

/** A half-open interval that excludes `toMs`. `value` is null if unknown. */
export type TimeInterval<T> = { fromMs: number; toMs: number; value: T | null };

export type Period = { fromMs: number; toMs: number };

type Bounds = Pick<StatusHistory, 'nowMs' | 'toMs' | 'firstMs' | 'blind'>;

/**
 * Returns contiguous intervals for the range, with null values for unrecorded time. The result never extends
 * past `history.nowMs`.
 */
export function intervalsOf<T extends { fromMs: number }>(
  spans: readonly T[],
  history: Bounds,
  fromMs: number,
  toMs: number,
): TimeInterval<T>[] {
  const endMs = Math.min(toMs, history.nowMs);
  const recorded = spans.map((span, index): TimeInterval<T> => {
    const next = spans[index + 1];
    return {
      fromMs: Math.max(fromMs, span.fromMs),
      toMs: Math.min(endMs, next === undefined ? history.toMs : next.fromMs),
      value: span,
    };
  });
  return fillGaps(subtract(recorded, unrecordedIn(history, fromMs, toMs)), fromMs, endMs);
}

/**
 * Returns the periods within a time range that have no history, merged and sorted oldest first. This includes
 * the time before recording started.
 */
export function unrecordedIn(
  history: Bounds,
  fromMs: number,
  toMs: number,
): { fromMs: number; toMs: number }[] {
  const endMs = Math.min(toMs, history.nowMs);
  const all = [
    { fromMs: -Infinity, toMs: history.firstMs ?? Infinity },
    ...history.blind
      .filter(isUnrecordedGap)
      .map((gap) => ({ fromMs: gap.fromMs, toMs: gap.toMs ?? Infinity })),
  ];
  const clipped = all.map((gap) => ({
    fromMs: Math.max(fromMs, gap.fromMs),
    toMs: Math.min(endMs, gap.toMs),
  }));
  return mergePeriods(clipped.filter((gap) => gap.fromMs < gap.toMs));
}

/** Joins the periods that overlap or touch. The result is sorted oldest first. */
export function mergePeriods(
  periods: readonly { fromMs: number; toMs: number }[],
): { fromMs: number; toMs: number }[] {
  const merged: { fromMs: number; toMs: number }[] = [];
  for (const { fromMs, toMs } of periods.toSorted((a, b) => a.fromMs - b.fromMs)) {
    const last = merged.at(-1);
    if (last === undefined || fromMs > last.toMs) merged.push({ fromMs, toMs });
    else last.toMs = Math.max(last.toMs, toMs);
  }
  return merged;
}

/** Returns what remains of `periods`, which must be sorted and must not overlap. */
export function withoutPeriods(periods: readonly Period[], holes: readonly Period[]): Period[] {
  const intervals = periods.map((each) => ({ ...each, value: null }));
  const lasting = mergePeriods(holes.filter(({ fromMs, toMs }) => fromMs < toMs));
  return subtract(intervals, lasting).map(({ fromMs, toMs }) => ({ fromMs, toMs }));
}

/** Removes the time ranges in `holes` from `intervals` in one pass. Both lists must be sorted by time. */
function subtract<T>(
  intervals: readonly TimeInterval<T>[],
  holes: readonly { fromMs: number; toMs: number }[],
): TimeInterval<T>[] {
  const left: TimeInterval<T>[] = [];
  let first = 0;
  for (const { fromMs, toMs, value } of intervals) {
    let startMs = fromMs;
    while ((holes[first]?.toMs ?? Infinity) <= startMs) first += 1;
    for (let index = first; index < holes.length; index += 1) {
      const hole = holes[index];
      if (hole === undefined || hole.fromMs >= toMs) break;
      if (hole.fromMs > startMs) left.push({ fromMs: startMs, toMs: hole.fromMs, value });
      startMs = hole.toMs;
    }
    if (startMs < toMs) left.push({ fromMs: startMs, toMs, value });
  }
  return left;
}

function fillGaps<T>(intervals: readonly TimeInterval<T>[], fromMs: number, toMs: number): TimeInterval<T>[] {
  const all: TimeInterval<T>[] = [];
  let atMs = fromMs;
  for (const interval of intervals) {
    if (interval.fromMs > atMs) all.push({ fromMs: atMs, toMs: interval.fromMs, value: null });
    all.push(interval);
    atMs = interval.toMs;
  }
  if (atMs < toMs) all.push({ fromMs: atMs, toMs, value: null });
  return all;
}
