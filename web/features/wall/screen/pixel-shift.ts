/** Slowly shifts the image to prevent burn-in. */

/**
 * Maximum shift in each direction. It must be smaller than the margin between any text and the screen edge.
 */
export const SHIFT_PX = 4;
const INTERVAL_MS = 60_000;
const SIDE = 2 * SHIFT_PX + 1;

/**
 * Returns the offset at a given time. Each step moves by at most one pixel, and all positions are used
 * equally often.
 */
export function shiftAt(nowMs: number): { xPx: number; yPx: number } {
  const step = Math.floor(nowMs / INTERVAL_MS) % (2 * SIDE * SIDE);
  // Visit all positions in order and then in reverse, so that the image never jumps.
  const position = step < SIDE * SIDE ? step : 2 * SIDE * SIDE - 1 - step;
  const row = Math.floor(position / SIDE);
  const column = row % 2 === 0 ? position % SIDE : SIDE - 1 - (position % SIDE);
  return { xPx: column - SHIFT_PX, yPx: row - SHIFT_PX };
}
