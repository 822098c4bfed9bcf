/** Converts status history to intervals clipped to a range. Data gaps override the recorded values. */
import type { Trails } from '../wire/series.ts';
import { sawNothing } from './recording-gap.ts';

/** A half-open interval that excludes `toMs`. `value` is null if unknown. */
export type Stretch<T> = { fromMs: number; toMs: number; value: T | null };

type Bounds = Pick<Trails, 'nowMs' | 'toMs' | 'firstMs' | 'blind'>;

/**
 * Returns contiguous intervals for the range, with null values for unrecorded time. The result never extends
 * past `history.nowMs`.
 */
export function stretchesOf<T extends { fromMs: number }>(
  spans: readonly T[],
  trails: Bounds,
  fromMs: number,
  toMs: number,
): Stretch<T>[] {
  const endMs = Math.min(toMs, trails.nowMs);
  const told = spans.map((span, index): Stretch<T> => {
    const next = spans[index + 1];
    return {
      fromMs: Math.max(fromMs, span.fromMs),
      toMs: Math.min(endMs, next === undefined ? trails.toMs : next.fromMs),
      value: span,
    };
  });
  return filled(without(told, unrecordedIn(trails, fromMs, toMs)), fromMs, endMs);
}

/**
 * Returns the unrecorded parts of a range, merged and oldest first. They include the time before recording
 * started.
 */
export function unrecordedIn(
  trails: Bounds,
  fromMs: number,
  toMs: number,
): { fromMs: number; toMs: number }[] {
  const endMs = Math.min(toMs, trails.nowMs);
  const all = [
    { fromMs: -Infinity, toMs: trails.firstMs ?? Infinity },
    ...trails.blind.filter(sawNothing).map((spot) => ({ fromMs: spot.fromMs, toMs: spot.toMs ?? Infinity })),
  ];
  const merged: { fromMs: number; toMs: number }[] = [];
  for (const spot of all.toSorted((a, b) => a.fromMs - b.fromMs)) {
    const cut = { fromMs: Math.max(fromMs, spot.fromMs), toMs: Math.min(endMs, spot.toMs) };
    if (cut.fromMs >= cut.toMs) continue;
    const last = merged.at(-1);
    if (last === undefined || cut.fromMs > last.toMs) merged.push(cut);
    else last.toMs = Math.max(last.toMs, cut.toMs);
  }
  return merged;
}

/** Subtracts the holes from the intervals in one pass. Both lists must be sorted by time. */
function without<T>(
  stretches: readonly Stretch<T>[],
  holes: readonly { fromMs: number; toMs: number }[],
): Stretch<T>[] {
  const left: Stretch<T>[] = [];
  let first = 0;
  for (const { fromMs, toMs, value } of stretches) {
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

function filled<T>(stretches: readonly Stretch<T>[], fromMs: number, toMs: number): Stretch<T>[] {
  const all: Stretch<T>[] = [];
  let atMs = fromMs;
  for (const stretch of stretches) {
    if (stretch.fromMs > atMs) all.push({ fromMs: atMs, toMs: stretch.fromMs, value: null });
    all.push(stretch);
    atMs = stretch.toMs;
  }
  if (atMs < toMs) all.push({ fromMs: atMs, toMs, value: null });
  return all;
}
