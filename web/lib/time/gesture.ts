/** Converts wheel, drag and pinch input to time ranges. */

import type { Bounds } from './intervals.ts';
import { type HistoryExtent, panBounds, zoomBounds } from './pan-zoom.ts';

/** Movement of at least this distance turns a click into a drag. */
export const DRAG_PX = 6;
/** Holding a touch for this long starts a selection. */
export const LONG_PRESS_MS = 450;

/** Whether dragging with the mouse selects a range (`mark`) or pans (`move`) when no modifier key is held. */
export type DragMode = 'mark' | 'move';

/** A touch starts as `wait`, until it turns out to be a tap, pan, pinch or long press. */
export type GestureMode = 'mark' | 'move' | 'wait';

type Press = { pointerType: string; button: number; shiftKey: boolean };

/** Returns null for a button that starts no gesture. */
export function gestureModeOf(
  { pointerType, button, shiftKey }: Press,
  dragMode: DragMode,
): GestureMode | null {
  if (button === 1) return 'move';
  if (button !== 0) return null;
  if (pointerType === 'touch') return 'wait';
  return shiftKey || dragMode === 'move' ? 'move' : 'mark';
}

/** Horizontal (pan) and vertical (zoom) wheel movement, normalized to pixels. */
export type WheelDelta = { panPx: number; zoomPx: number };

const LINE_PX = 16;
const PAGE_PX = 400;

type WheelStep = { deltaX: number; deltaY: number; deltaMode: number; shiftKey: boolean };

export function normalizeWheel({ deltaX, deltaY, deltaMode, shiftKey }: WheelStep): WheelDelta {
  const unitPx = deltaMode === 1 ? LINE_PX : deltaMode === 2 ? PAGE_PX : 1;
  const sideways = shiftKey && deltaX === 0 ? deltaY : deltaX;
  // Use only the dominant axis, because trackpad gestures are rarely perfectly straight.
  return Math.abs(sideways) > Math.abs(deltaY) || shiftKey
    ? { panPx: sideways * unitPx, zoomPx: 0 }
    : { panPx: 0, zoomPx: deltaY * unitPx };
}

/** One notch of a typical wheel (100 px) lengthens the range by a third. */
const zoomFactor = (acrossPx: number): number => 1.33 ** (Math.min(Math.max(acrossPx, -300), 300) / 100);

type TimeScale = { bounds: Bounds; widthPx: number };

const msPerPx = ({ bounds: { fromMs, toMs }, widthPx }: TimeScale): number => (toMs - fromMs) / widthPx;

/** Returns the bounds after a wheel event with the pointer at `px`. */
export function applyWheel(
  { panPx, zoomPx }: WheelDelta,
  px: number,
  line: TimeScale,
  extent: HistoryExtent,
): Bounds {
  const { bounds } = line;
  if (zoomPx === 0) return panBounds(bounds, panPx * msPerPx(line), extent);
  return zoomBounds(bounds, bounds.fromMs + px * msPerPx(line), zoomFactor(zoomPx), extent);
}

/** Returns the bounds after a drag from `fromPx` to `toPx`. */
export const applyDrag = (fromPx: number, toPx: number, line: TimeScale, extent: HistoryExtent): Bounds =>
  panBounds(line.bounds, (fromPx - toPx) * msPerPx(line), extent);

export type TouchPair = readonly [number, number];

/** Returns the bounds after a pinch, keeping the same time under each finger. */
export function applyPinch(from: TouchPair, to: TouchPair, line: TimeScale, extent: HistoryExtent): Bounds {
  const distance = ([a, b]: TouchPair): number => Math.max(Math.abs(b - a), 10);
  const middle = ([a, b]: TouchPair): number => (a + b) / 2;
  const moved = applyDrag(middle(from), middle(to), line, extent);
  const aroundMs = moved.fromMs + middle(to) * msPerPx({ ...line, bounds: moved });
  return zoomBounds(moved, aroundMs, distance(from) / distance(to), extent);
}
