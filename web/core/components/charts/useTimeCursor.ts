import { useState } from 'react';
import { useAt } from '#web/core/url/at.tsx';
import { CHART_TIME } from '#web/core/url/chart-range.ts';
import { CHART_RANGE, useChartWindow, useZoom } from '#web/core/url/chart-window.ts';
import { useParam } from '#web/core/url/param.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';

/** The positions are indexes of the time axis. */
export type TimeCursor = {
  /** The position under the pointer, or else the selected one. */
  at: number | null;
  /** Null if the URL selects no time, or one that is not on the axis. */
  selected: number | null;
  onMove(at: number | null): void;
  /** `timeMs` is a more exact time within that step. */
  onSelect(at: number | null, timeMs?: number): void;
  onZoom(range: Bounds): void;
};

/** The cursor that the charts of a page share. Each of `timesMs` starts a step. The selected time is in the URL. */
export function useTimeCursor(timesMs: readonly number[], stepMs: number, nowMs: number): TimeCursor {
  const { fixed } = useChartWindow(useAt(), nowMs);
  const [, setRange] = useParam(CHART_RANGE);
  const onZoom = useZoom(nowMs);
  const [selectedMs, setSelectedMs] = useParam(CHART_TIME);
  const [pointedMs, setPointedMs] = useState<number | null>(null);
  const timeOf = (at: number | null): number | null => (at === null ? null : (timesMs[at] ?? null));
  const indexOf = (timeMs: number | null): number | null => {
    if (timeMs === null) return null;
    const index = timesMs.findLastIndex((startMs) => startMs <= timeMs && timeMs <= startMs + stepMs);
    return index === -1 ? null : index;
  };
  const selected = indexOf(selectedMs);
  return {
    at: indexOf(pointedMs) ?? selected,
    selected,
    onZoom,
    onMove: (at) => setPointedMs(timeOf(at)),
    onSelect(at, timeMs) {
      // A range that followed from the selected time would otherwise move with it.
      if (fixed !== null) setRange(fixed);
      setSelectedMs(timeMs ?? timeOf(at));
      setPointedMs(null);
    },
  };
}
