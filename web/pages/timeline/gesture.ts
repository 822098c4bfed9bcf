/** Converts wheel, drag and pinch input to time ranges. */
import type { Bounds } from '../../lib/stretches.ts';
import { type Memory, panned, zoomed } from './bounds.ts';

/** Movement of at least this distance turns a click into a drag. */
export const DRAG_PX = 6;
/** Holding a touch for this long starts a selection. */
export const LONG_PRESS_MS = 450;

/** The action of a mouse drag when no modifier key is held. */
export type Hand = 'mark' | 'move';

/** A touch starts as `wait`, until it turns out to be a tap, pan, pinch or long press. */
export type Manner = 'mark' | 'move' | 'wait';

type Press = { pointerType: string; button: number; shiftKey: boolean };

/** Returns null for a button that the timeline does not handle. */
export function mannerOf({ pointerType, button, shiftKey }: Press, hand: Hand): Manner | null {
  if (button === 1) return 'move';
  if (button !== 0) return null;
  if (pointerType === 'touch') return 'wait';
  return shiftKey || hand === 'move' ? 'move' : 'mark';
}

/** Horizontal (pan) and vertical (zoom) wheel movement, normalized to pixels. */
export type Turn = { alongPx: number; acrossPx: number };

const LINE_PX = 16;
const PAGE_PX = 400;

type WheelStep = { deltaX: number; deltaY: number; deltaMode: number; shiftKey: boolean };

export function turnOf({ deltaX, deltaY, deltaMode, shiftKey }: WheelStep): Turn {
  const unitPx = deltaMode === 1 ? LINE_PX : deltaMode === 2 ? PAGE_PX : 1;
  const sideways = shiftKey && deltaX === 0 ? deltaY : deltaX;
  // Use only the dominant axis, because trackpad gestures are rarely perfectly straight.
  return Math.abs(sideways) > Math.abs(deltaY) || shiftKey
    ? { alongPx: sideways * unitPx, acrossPx: 0 }
    : { alongPx: 0, acrossPx: deltaY * unitPx };
}

/** One notch of a typical wheel (100 px) lengthens the range by a third. */
const factorOf = (acrossPx: number): number => 1.33 ** (Math.min(Math.max(acrossPx, -300), 300) / 100);

type Line = { bounds: Bounds; widthPx: number };

const msPerPx = ({ bounds: { fromMs, toMs }, widthPx }: Line): number => (toMs - fromMs) / widthPx;

/** Returns the bounds after a wheel event with the pointer at `px`. */
export function turned({ alongPx, acrossPx }: Turn, px: number, line: Line, memory: Memory): Bounds {
  const { bounds } = line;
  if (acrossPx === 0) return panned(bounds, alongPx * msPerPx(line), memory);
  return zoomed(bounds, bounds.fromMs + px * msPerPx(line), factorOf(acrossPx), memory);
}

/** Returns the bounds after a drag from `fromPx` to `toPx`. */
export const pulled = (fromPx: number, toPx: number, line: Line, memory: Memory): Bounds =>
  panned(line.bounds, (fromPx - toPx) * msPerPx(line), memory);

export type Fingers = readonly [number, number];

/** Returns the bounds after a pinch, keeping the same time under each finger. */
export function pinched(from: Fingers, to: Fingers, line: Line, memory: Memory): Bounds {
  const apart = ([a, b]: Fingers): number => Math.max(Math.abs(b - a), 10);
  const middle = ([a, b]: Fingers): number => (a + b) / 2;
  const moved = pulled(middle(from), middle(to), line, memory);
  const aroundMs = moved.fromMs + middle(to) * msPerPx({ ...line, bounds: moved });
  return zoomed(moved, aroundMs, apart(from) / apart(to), memory);
}
