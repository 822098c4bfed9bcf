import { useMemo } from 'react';
import { useZone } from '#web/core/url/display.tsx';
import { type Ticks, timeTicks } from '#web/lib/time/time-ticks.ts';
import type { TimelineScale } from '../navigation/slide.ts';

/** The width of an axis label, which fits a time with seconds. */
const TICK_LABEL_PX = 88;
/** With a lower limit, a phone can get a single tick that is too close to the edge for a label. */
const MIN_TICK_LIMIT = 4;

export function useTicks({ bounds, widthPx }: TimelineScale, labelPx = TICK_LABEL_PX): Ticks {
  const zone = useZone();
  return useMemo(
    () => timeTicks(bounds, Math.max(MIN_TICK_LIMIT, Math.floor(widthPx / labelPx)), zone),
    [bounds, widthPx, labelPx, zone],
  );
}
