import type { Note } from '~wire/history.ts';
import type { Bounds } from '../../../lib/stretches.ts';

/** The time range that a note refers to. `toMs` is null for a single point in time. */
export type Pin = Pick<Note, 'fromMs' | 'toMs'>;

export const PIN_KINDS = ['kept', 'moment', 'selection', 'view'] as const;
/** `kept` is the existing pin of the note being edited. */
export type PinKind = (typeof PIN_KINDS)[number];

export type Pins = ReadonlyMap<PinKind, Pin>;

type Choosable = { kept?: Pin; chosenMs: number | null; selection: Bounds | null; bounds: Bounds };

const whole = ({ fromMs, toMs }: Bounds): Pin => ({ fromMs: Math.round(fromMs), toMs: Math.round(toMs) });

/** Returns the available pins, most likely choice first. */
export function pinsOf({ kept, chosenMs, selection, bounds }: Choosable): Pins {
  const pins = new Map<PinKind, Pin>();
  if (kept !== undefined) pins.set('kept', { fromMs: kept.fromMs, toMs: kept.toMs });
  if (selection !== null) pins.set('selection', whole(selection));
  if (chosenMs !== null) pins.set('moment', { fromMs: chosenMs, toMs: null });
  pins.set('view', whole(bounds));
  return pins;
}
