import { DAY_MS, HOUR_MS, MAX_RANGE_MS } from '~domain/time.ts';
import type { Note } from '~wire/history.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';

/** Rounds the range to whole hours or days, so that the query key stays stable as time advances. */
export function notesRangeOf({ fromMs, toMs }: Bounds): Bounds {
  const gridMs = toMs - fromMs < DAY_MS ? HOUR_MS : DAY_MS;
  const endMs = Math.ceil(toMs / gridMs) * gridMs;
  return { fromMs: Math.max(Math.floor(fromMs / gridMs) * gridMs, endMs - MAX_RANGE_MS), toMs: endMs };
}

/** Returns the notes that overlap `bounds`, in their original order. */
export const notesWithin = (notes: readonly Note[], { fromMs, toMs }: Bounds): Note[] =>
  notes.filter((note) => note.fromMs <= toMs && (note.toMs ?? note.fromMs) >= fromMs);
