/**
 * Computes the CSS transform that pans and zooms already rendered content, which avoids a re-render per
 * frame.
 */
import type { Bounds } from '../../lib/stretches.ts';

/** Maps a time range to a width in pixels. */
export type Line = { bounds: Bounds; widthPx: number };

/** The rendered range. `leftPx` is its offset from the left edge of the visible range. */
export type Drawn = Line & { leftPx: number };

/** Extra width to render on each side, as a fraction of the visible width. */
const SPARE = 0.5;

export const drawnExactly = (line: Line): Drawn => ({ ...line, leftPx: 0 });

/** Extends the range on both sides, so that it can be panned without a re-render. */
export function drawnWidely({ bounds: { fromMs, toMs }, widthPx }: Line): Drawn {
  const spareMs = (toMs - fromMs) * SPARE;
  return {
    bounds: { fromMs: fromMs - spareMs, toMs: toMs + spareMs },
    widthPx: widthPx * (1 + 2 * SPARE),
    leftPx: -widthPx * SPARE,
  };
}

/** Scale from the left edge first, then translate. */
export type Slide = { movePx: number; scale: number };

const lengthOf = ({ fromMs, toMs }: Bounds): number => toMs - fromMs;

/** Returns the transform that aligns the rendered range with the visible one. */
export function slideOf(drawn: Drawn, { bounds, widthPx }: Line): Slide {
  const pxPerMs = widthPx / lengthOf(bounds);
  return {
    movePx: (drawn.bounds.fromMs - bounds.fromMs) * pxPerMs - drawn.leftPx,
    scale: (lengthOf(drawn.bounds) / drawn.widthPx) * pxPerMs,
  };
}

/** Content looks distorted beyond this scale factor. */
const MOST_STRETCHED = 1.3;

/** Whether part of the visible range is not rendered, or the content would be scaled too far. */
export function outgrown(drawn: Drawn, visible: Line): boolean {
  const { scale } = slideOf(drawn, visible);
  const { fromMs, toMs } = visible.bounds;
  return (
    scale > MOST_STRETCHED ||
    scale < 1 / MOST_STRETCHED ||
    fromMs < drawn.bounds.fromMs ||
    toMs > drawn.bounds.toMs
  );
}
