/** The range of usage charts: a preset that ends at the viewed time, or a fixed one as `?range=FROM..TO`. */

import { useLocation } from 'react-router';
import { MIN_RANGE_MS, RANGE_MS } from '~domain/chart-range.ts';
import { formatRfc3339, parseRfc3339 } from '~domain/text/rfc3339.ts';
import { MINUTE_MS } from '~domain/time.ts';
import type { ChartRange, SeriesRange } from '~wire/series.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import { urlOf } from '#web/lib/url.ts';
import type { At } from './at.tsx';
import { CHART_TIME, MEMBER_RANGE, coveringRange } from './chart-range.ts';
import { type Param, useParam, withParam } from './param.ts';

export type ChosenRange = SeriesRange | Bounds;

export const CHART_RANGE: Param<ChosenRange> = {
  read(params) {
    const [fromMs = null, toMs = null] = (params.get('range') ?? '').split('..').map(parseRfc3339);
    return fromMs !== null && toMs !== null && fromMs < toMs
      ? { fromMs: Math.max(fromMs, toMs - RANGE_MS.month), toMs }
      : MEMBER_RANGE.read(params);
  },
  write: (range) =>
    typeof range === 'string'
      ? MEMBER_RANGE.write(range)
      : { range: `${formatRfc3339(range.fromMs)}..${formatRfc3339(range.toMs)}` },
};

/** Returns whole minutes of this length with `timeMs` in the middle, or as close to it as the present allows. */
export function rangeAround(timeMs: number, lengthMs: number, nowMs: number): Bounds {
  const wholeMs = Math.max(MIN_RANGE_MS, Math.round(lengthMs / MINUTE_MS) * MINUTE_MS);
  const toMs = Math.floor(Math.min(timeMs + wholeMs / 2, nowMs) / MINUTE_MS) * MINUTE_MS;
  return { fromMs: toMs - wholeMs, toMs };
}

/** A preset that no longer reaches back to the selected time moves there, so that a shared URL keeps its figures. */
export function shownRange(params: URLSearchParams, endMs: number): ChosenRange {
  const [range, timeMs] = [CHART_RANGE.read(params), CHART_TIME.read(params)];
  const isPassed = typeof range === 'string' && timeMs !== null && timeMs < endMs - RANGE_MS[range];
  return isPassed ? rangeAround(timeMs, RANGE_MS[range], endMs) : range;
}

/** `range` and `at` are what the charts request. `fixed` is null for a preset. */
export type ChartWindow = { range: ChartRange; at: At; fixed: Bounds | null };

/** With `firstMs`, a preset is narrowed to a history that is shorter. */
export function useChartWindow(at: At, nowMs: number, firstMs: number | null = 0): ChartWindow {
  const range = shownRange(new URLSearchParams(useLocation().search), at === 'live' ? nowMs : at);
  if (typeof range === 'string') return { range: coveringRange(range, firstMs, nowMs), at, fixed: null };
  const lengthMs = Math.max(range.toMs - range.fromMs, MIN_RANGE_MS);
  return { range: `${Math.ceil(lengthMs / MINUTE_MS)}m`, at: range.toMs - 1, fixed: range };
}

const ZOOM: Param<Bounds> = {
  read: () => ({ fromMs: 0, toMs: 0 }),
  write: (range) => ({ ...CHART_RANGE.write(range), ...CHART_TIME.write(null) }),
};
/** A zoom adds an entry to the browser's history, so that Back undoes it. */
const PUSH = { preventScrollReset: true };

export function useZoom(nowMs: number): (range: Bounds) => void {
  const [, setRange] = useParam(ZOOM, PUSH);
  return ({ fromMs, toMs }) => setRange(rangeAround((fromMs + toMs) / 2, toMs - fromMs, nowMs));
}

/** Returns a function that adds the range and the selected time to the path of another page with usage charts. `timeMs` selects another time. */
export function useChartLink(): (path: string, timeMs?: number) => string {
  const current = new URLSearchParams(useLocation().search);
  return (path, timeMs) => {
    const [pathname = '', search = ''] = path.split('?');
    const params = new URLSearchParams(search);
    for (const [name, value] of current) if (name === 'range' || name === 'time') params.set(name, value);
    return urlOf(pathname, timeMs === undefined ? params : withParam(params, CHART_TIME, timeMs));
  };
}
