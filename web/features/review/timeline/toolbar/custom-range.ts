import { MINUTE_MS } from '~domain/time.ts';
import type { Period } from '#web/features/review/url/period.ts';
import { parseDateTimeValue } from '#web/lib/time/date-time-value.ts';
import type { Zone } from '#web/lib/time/instant.ts';
import { type HistoryExtent, periodBetween } from '../bounds.ts';

export type RangeInput = { from: string; to: string };
export type RangeErrors = { from?: string | null; to?: string | null };

/** Interprets the two fields in `zone`, and limits the range to the recorded history. */
export function parseCustomRange(
  input: RangeInput,
  zone: Zone,
  extent: HistoryExtent,
): { period: Period } | { errors: RangeErrors } {
  const from = parseDateTimeValue(input.from, zone, 'start');
  const to = parseDateTimeValue(input.to, zone, 'end');
  if (from.atMs === null || to.atMs === null) return { errors: { from: from.error, to: to.error } };
  if (to.atMs <= from.atMs) return { errors: { to: 'Enter a time after the start.' } };
  if (from.atMs >= extent.nowMs) return { errors: { from: 'This time is in the future.' } };
  if (to.atMs <= extent.firstMs) return { errors: { to: 'There is no history before this time.' } };
  return {
    period: periodBetween(Math.max(from.atMs, extent.firstMs), Math.min(to.atMs, extent.nowMs), extent),
  };
}

/** The fields have no seconds, so the end is rounded up to keep the whole range. */
export const ceilToMinute = (atMs: number): number => Math.ceil(atMs / MINUTE_MS) * MINUTE_MS;
