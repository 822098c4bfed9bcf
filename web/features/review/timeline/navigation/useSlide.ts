import { type RefObject, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { Period } from '#web/features/review/url/period.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import {
  type RenderedScale,
  type TimelineScale,
  withoutOverscan,
  withOverscan,
  needsRerender,
  slideOf,
} from './slide.ts';

/** Movements smaller than this fraction of the visible range are ignored. */
const MOVE_TOLERANCE = 1 / 2000;

const isSameRange = (a: Bounds, b: Bounds): boolean =>
  Math.max(Math.abs(a.fromMs - b.fromMs), Math.abs(a.toMs - b.toMs)) <= (b.toMs - b.fromMs) * MOVE_TOLERANCE;

export type SlideState = {
  drawn: RenderedScale;
  /** The visible range at the last render. */
  bounds: Bounds;
  moving: boolean;
  /** Returns the current visible range, including movement since the last render. */
  visible(): Bounds;
  move(bounds: Bounds): void;
  /** Commits the visible range to the URL, which fetches any missing data. */
  commit(): void;
};

/**
 * A range that is not in the URL yet. It applies to the period `key`, and to `pendingKey` if the movement
 * continued before the previous commit was rendered.
 */
type LocalRange = { key: string; pendingKey: string | null; bounds: Bounds };

const appliesTo = (range: LocalRange | null, key: string): range is LocalRange =>
  range !== null && (range.key === key || range.pendingKey === key);

/** Attribute that marks the descendants to transform. */
export const SLIDE_ATTRIBUTE = 'data-slid';

/**
 * Pans and zooms the timeline with CSS transforms, and re-renders only when the rendered content no longer
 * covers the view. `committed` is the start and end of the time range in the URL.
 */
export function useSlide(
  element: RefObject<HTMLElement | null>,
  period: Period,
  committed: Bounds,
  widthPx: number,
  setPeriod: (period: Period) => void,
): SlideState {
  const key = JSON.stringify(period);
  const [moved, setMoved] = useState<LocalRange | null>(null);
  const latest = useRef<LocalRange | null>(null);
  const pendingKey = useRef<string | null>(null);
  useLayoutEffect(() => {
    pendingKey.current = null;
  }, [key]);
  // The period in the URL has changed, so discard the local range.
  if (moved !== null && !appliesTo(moved, key)) setMoved(null);
  const moving = appliesTo(moved, key);
  const bounds = moving ? moved.bounds : committed;
  const drawn = useMemo(() => {
    const line: TimelineScale = { bounds, widthPx };
    return moving ? withOverscan(line) : withoutOverscan(line);
  }, [bounds, widthPx, moving]);

  const visible = (): Bounds => (moving && appliesTo(latest.current, key) ? latest.current.bounds : bounds);
  const slide = (): void => {
    const { movePx, scale } = slideOf(drawn, { bounds: visible(), widthPx });
    const transform = movePx === 0 && scale === 1 ? '' : `translateX(${movePx}px) scaleX(${scale})`;
    for (const layer of element.current?.querySelectorAll<HTMLElement>(`[${SLIDE_ATTRIBUTE}]`) ?? [])
      layer.style.transform = transform;
  };
  // The range may have moved again since this render started.
  useLayoutEffect(slide);

  return {
    drawn,
    bounds,
    moving,
    visible,
    move(next) {
      latest.current = { key, pendingKey: pendingKey.current, bounds: next };
      const isSameMovement = moving && moved.pendingKey === pendingKey.current;
      if (!isSameMovement || needsRerender(drawn, { bounds: next, widthPx })) setMoved(latest.current);
      else slide();
    },
    commit() {
      const { fromMs, toMs } = visible();
      if (pendingKey.current === null && isSameRange({ fromMs, toMs }, committed)) return setMoved(null);
      const next: Period = { kind: 'between', fromMs: Math.round(fromMs), toMs: Math.round(toMs) };
      const nextKey = JSON.stringify(next);
      pendingKey.current = nextKey === key ? null : nextKey;
      if (nextKey === key) setMoved(null);
      return setPeriod(next);
    },
  };
}
