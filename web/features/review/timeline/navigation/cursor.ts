/** Looks up the data under the timeline cursor, and the times that the arrow keys jump to. */

import {
  type Bounds,
  type ValueInterval,
  indexAt,
  itemsWithin,
  toMs,
  toPx,
  within,
} from '#web/lib/time/intervals.ts';
import { type TimelineEvent, bySeverity, eventFromInterval } from '../events/timeline-event.ts';

/**
 * Row 0 is the first cluster-wide row. A pointer cursor is anchored to a pixel, so it stays still as time
 * advances. A keyboard cursor is anchored to a timestamp, so it moves with the data.
 */
export type Cursor = { row: number; by: 'pointer'; px: number } | { row: number; by: 'keys'; atMs: number };

/** Returns the time under the cursor, clamped to `bounds`. */
export function cursorMs(cursor: Cursor, bounds: Bounds, widthPx: number): number {
  const atMs = cursor.by === 'pointer' ? toMs(cursor.px, bounds, widthPx) : cursor.atMs;
  return Math.min(Math.max(atMs, bounds.fromMs), bounds.toMs - 1);
}

/** `atLeast` is set when the state predates its first observation, so the duration is a lower bound. */
export type CursorEntry = TimelineEvent & { atLeast?: boolean };

/**
 * Returns the state at `atMs`, or an empty array if there is no data. An interval that reaches `nowMs` is
 * ongoing.
 */
export function stateAt<T>(
  intervals: readonly ValueInterval<T>[],
  atMs: number,
  nowMs: number,
  describe: (value: T) => Pick<TimelineEvent, 'text' | 'shape'>,
): CursorEntry[] {
  const index = indexAt(intervals, atMs);
  const interval = intervals[index];
  if (interval === undefined) return [];
  return [
    {
      ...eventFromInterval(interval, nowMs, { kind: 'status', ...describe(interval.value) }),
      atLeast: index === 0,
    },
  ];
}

/** Returns the events that were in progress at `atMs` or within `nearPx` of it, most severe first. */
export function eventsNear(
  events: readonly TimelineEvent[],
  atMs: number,
  bounds: Bounds,
  widthPx: number,
  nearPx: number,
): TimelineEvent[] {
  const px = toPx(atMs, bounds, widthPx);
  return events
    .filter(
      (event) =>
        toPx(event.atMs, bounds, widthPx) <= px + nearPx &&
        (event.endMs === null || toPx(event.endMs, bounds, widthPx) >= px - nearPx),
    )
    .toSorted(bySeverity);
}

/** Returns the sorted times within `bounds` at which an interval starts or an event occurs. */
export function stopsOf(
  intervals: readonly (readonly Bounds[])[],
  events: readonly TimelineEvent[],
  bounds: Bounds,
): number[] {
  const starts = intervals.flatMap((line) =>
    within(line, bounds).map(({ fromMs }) => Math.max(fromMs, bounds.fromMs)),
  );
  const eventTimes = itemsWithin(events, bounds).map(({ atMs }) => atMs);
  return [...new Set([...starts, ...eventTimes])].toSorted((a, b) => a - b);
}

/** Returns the previous (-1) or next (1) time in `stops`, or `atMs` if there is none. */
export function nextStop(stops: readonly number[], atMs: number, direction: -1 | 1): number {
  const next = direction === 1 ? stops.find((stop) => stop > atMs) : stops.findLast((stop) => stop < atMs);
  return next ?? atMs;
}
