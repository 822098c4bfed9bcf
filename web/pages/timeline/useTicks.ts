import { useMemo } from 'react';
import { type Ticks, timeTicks } from '../../lib/time-ticks.ts';
import { useZone } from '../../url/display.tsx';
import type { TimelineScale } from './slide.ts';

/** The width of an axis label, which fits a time with seconds. */
export const TICK_LABEL_PX = 88;

export function useTicks({ bounds, widthPx }: TimelineScale): Ticks {
  const zone = useZone();
  return useMemo(
    () => timeTicks(bounds, Math.max(2, Math.floor(widthPx / TICK_LABEL_PX)), zone),
    [bounds, widthPx, zone],
  );
}
