import { useState } from 'react';
import { RANGE_MS } from '~domain/chart-range.ts';
import type { SeriesRange } from '~wire/series.ts';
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
  /** Omitted if the charts have only preset ranges. */
  onZoom?: (range: Bounds) => void;
};

/** The cursor that the charts of a page share. Each of `timesMs` starts a step. The selected time is in the URL. */
export function useSelectedTime(timesMs: readonly number[], stepMs: number): TimeCursor {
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
    onMove: (at) => setPointedMs(timeOf(at)),
    onSelect(at, timeMs) {
      setSelectedMs(timeMs ?? timeOf(at));
      setPointedMs(null);
    },
  };
}

/** Like `useSelectedTime`, for charts that can be zoomed. Selecting a time does not move their range. */
export function useTimeCursor(timesMs: readonly number[], stepMs: number, nowMs: number): TimeCursor {
  const viewedAt = useAt();
  const { fixed } = useChartWindow(viewedAt, nowMs);
  const [range, setRange] = useParam(CHART_RANGE);
  const cursor = useSelectedTime(timesMs, stepMs);
  // The preset that a selection has replaced returns when that is cleared.
  const [pinned, setPinned] = useState<{ preset: SeriesRange; fromMs: number } | null>(null);
  return {
    ...cursor,
    onZoom: useZoom(nowMs),
    onSelect(at, timeMs) {
      const stepStartMs = at === null ? undefined : timesMs[at];
      const endMs = viewedAt === 'live' ? nowMs : viewedAt;
      if (at === null && pinned !== null && pinned.fromMs === fixed?.fromMs) setRange(pinned.preset);
      // A range that followed from the selected time would otherwise move with it.
      else if (fixed !== null) setRange(fixed);
      // A preset is about to pass its first step, and would then be centered on it.
      else if (
        typeof range === 'string' &&
        stepStartMs !== undefined &&
        stepStartMs < endMs - RANGE_MS[range] + stepMs
      ) {
        setRange({ fromMs: stepStartMs, toMs: Math.min(stepStartMs + RANGE_MS[range], endMs) });
        setPinned({ preset: range, fromMs: stepStartMs });
      }
      cursor.onSelect(at, timeMs);
    },
  };
}
