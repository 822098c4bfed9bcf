import type { Note } from '~wire/history.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';

/** The time range that a note refers to. `toMs` is null for a single point in time. */
export type NotePin = Pick<Note, 'fromMs' | 'toMs'>;

export const PIN_KINDS = ['kept', 'moment', 'selection', 'view', 'start', 'end', 'now', 'incident'] as const;
/** The choices for a note's time. `kept` leaves the time of an edited note unchanged. */
export type PinKind = (typeof PIN_KINDS)[number];

export type NotePinOptions = ReadonlyMap<PinKind, NotePin>;

type PinTargets = { current?: NotePin; selectedMs: number | null; selection: Bounds | null; bounds: Bounds };

const roundBounds = ({ fromMs, toMs }: Bounds): NotePin => ({
  fromMs: Math.round(fromMs),
  toMs: Math.round(toMs),
});

/**
 * Returns the timeline's choices, with the most likely one first. A time outside the visible range is not offered,
 * because the saved note would not be listed.
 */
export function pinsOf({ current, selectedMs, selection, bounds }: PinTargets): NotePinOptions {
  const pins = new Map<PinKind, NotePin>();
  const isVisible = (fromMs: number, toMs = fromMs): boolean =>
    fromMs <= bounds.toMs && toMs >= bounds.fromMs;
  if (current !== undefined) pins.set('kept', { fromMs: current.fromMs, toMs: current.toMs });
  if (selection !== null && isVisible(selection.fromMs, selection.toMs))
    pins.set('selection', roundBounds(selection));
  if (selectedMs !== null && isVisible(selectedMs)) pins.set('moment', { fromMs: selectedMs, toMs: null });
  pins.set('view', roundBounds(bounds));
  return pins;
}

/** Returns the choices on an incident's page. The `range` of an open incident ends now. */
export function incidentPins(range: Bounds, isOpen: boolean): NotePinOptions {
  const pins = new Map<PinKind, NotePin>();
  pins.set(isOpen ? 'now' : 'end', { fromMs: Math.floor(range.toMs), toMs: null });
  pins.set('start', { fromMs: Math.round(range.fromMs), toMs: null });
  if (!isOpen) pins.set('incident', roundBounds(range));
  return pins;
}
