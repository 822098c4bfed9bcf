import { useState } from 'react';
import { CHART_TIME } from '#web/core/url/chart-range.ts';
import { useParam } from '#web/core/url/param.ts';

/** The positions are indexes of the time axis. */
export type TimeCursor = {
  /** The position under the pointer, or else the selected one. */
  at: number | null;
  /** Null if the URL selects no time, or one that is not on the axis. */
  selected: number | null;
  onMove(at: number | null): void;
  onSelect(at: number | null): void;
};

/** The cursor that the charts of a page share. Each of `timesMs` starts a step. The selected time is in the URL. */
export function useTimeCursor(timesMs: readonly number[], stepMs: number): TimeCursor {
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
    onSelect(at) {
      setSelectedMs(timeOf(at));
      setPointedMs(null);
    },
  };
}
