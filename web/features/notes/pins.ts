import type { Note } from '~wire/history.ts';
import type { Bounds } from '../../lib/time/intervals.ts';

/** The time range that a note refers to. `toMs` is null for a single point in time. */
export type NotePin = Pick<Note, 'fromMs' | 'toMs'>;

export const PIN_KINDS = ['kept', 'moment', 'selection', 'view'] as const;
/** The choices for a note's time. `kept` leaves the time of an edited note unchanged. */
export type PinKind = (typeof PIN_KINDS)[number];

export type NotePinOptions = ReadonlyMap<PinKind, NotePin>;

type PinTargets = { current?: NotePin; selectedMs: number | null; selection: Bounds | null; bounds: Bounds };

const roundBounds = ({ fromMs, toMs }: Bounds): NotePin => ({
  fromMs: Math.round(fromMs),
  toMs: Math.round(toMs),
});

/** Returns the times and ranges that a note can be attached to, with the most likely choice first. */
export function pinsOf({ current, selectedMs, selection, bounds }: PinTargets): NotePinOptions {
  const pins = new Map<PinKind, NotePin>();
  if (current !== undefined) pins.set('kept', { fromMs: current.fromMs, toMs: current.toMs });
  if (selection !== null) pins.set('selection', roundBounds(selection));
  if (selectedMs !== null) pins.set('moment', { fromMs: selectedMs, toMs: null });
  pins.set('view', roundBounds(bounds));
  return pins;
}
