/**
 * Computes the CSS transform that pans and zooms already rendered content, so that React does not re-render
 * on every animation frame.
 */

import type { Bounds } from '#web/lib/time/intervals.ts';

/** Maps a time range to a width in pixels. */
export type TimelineScale = { bounds: Bounds; widthPx: number };

/** The rendered range. `leftPx` is its offset from the left edge of the visible range. */
export type RenderedScale = TimelineScale & { leftPx: number };

/** Extra width to render on each side, as a fraction of the visible width. */
const OVERSCAN = 0.5;

export const withoutOverscan = (line: TimelineScale): RenderedScale => ({ ...line, leftPx: 0 });

/** Extends the range on both sides, so that it can be panned without a re-render. */
export function withOverscan({ bounds: { fromMs, toMs }, widthPx }: TimelineScale): RenderedScale {
  const overscanMs = (toMs - fromMs) * OVERSCAN;
  return {
    bounds: { fromMs: fromMs - overscanMs, toMs: toMs + overscanMs },
    widthPx: widthPx * (1 + 2 * OVERSCAN),
    leftPx: -widthPx * OVERSCAN,
  };
}

/** A CSS transform that first scales from the left edge and then translates. */
export type SlideTransform = { movePx: number; scale: number };

const lengthOf = ({ fromMs, toMs }: Bounds): number => toMs - fromMs;

/** Returns the transform that aligns the rendered range with the visible one. */
export function slideOf(drawn: RenderedScale, { bounds, widthPx }: TimelineScale): SlideTransform {
  const pxPerMs = widthPx / lengthOf(bounds);
  return {
    movePx: (drawn.bounds.fromMs - bounds.fromMs) * pxPerMs - drawn.leftPx,
    scale: (lengthOf(drawn.bounds) / drawn.widthPx) * pxPerMs,
  };
}

/** Content looks distorted beyond this scale factor. */
const MAX_SCALE = 1.3;

/** Whether part of the visible range is not rendered, or the content would be scaled too far. */
export function needsRerender(drawn: RenderedScale, visible: TimelineScale): boolean {
  const { scale } = slideOf(drawn, visible);
  const { fromMs, toMs } = visible.bounds;
  return (
    scale > MAX_SCALE || scale < 1 / MAX_SCALE || fromMs < drawn.bounds.fromMs || toMs > drawn.bounds.toMs
  );
}
