/** Converts values of `<input type="datetime-local">`, which have no time zone, using the display time zone. */

import { type Zone, zoneOffsetMs } from './instant.ts';
import { instantsOf } from './zone-clock.ts';

export type DateTimeResult = { atMs: number; error: null } | { atMs: null; error: string };

const VALUE = /^[1-9]\d{3}-\d\d-\d\dT\d\d:\d\d$/;

/**
 * A clock change can repeat a time. `edge` selects the occurrence that makes a range longer: the first for its
 * start and the second for its end.
 */
export function parseDateTimeValue(value: string, zone: Zone, edge: 'start' | 'end'): DateTimeResult {
  const clockMs = VALUE.test(value) ? Date.parse(`${value}Z`) : NaN;
  if (Number.isNaN(clockMs)) return { atMs: null, error: 'Enter a complete date and time.' };
  const atMs = instantsOf(clockMs, zone).at(edge === 'start' ? 0 : -1);
  return atMs === undefined
    ? { atMs: null, error: 'This time does not exist because of a clock change.' }
    : { atMs, error: null };
}

export const formatDateTimeValue = (atMs: number, zone: Zone): string =>
  new Date(atMs + zoneOffsetMs(atMs, zone)).toISOString().slice(0, 16);
