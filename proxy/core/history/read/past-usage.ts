/** Converts stored instance usage to API responses. */

import { lengthOfRange, stepOfRange } from '#core/domain/chart-range.ts';
import { instanceKey } from '#core/domain/instances/instance-events.ts';
import { compareInstances } from '#core/domain/instances/instance.ts';
import { HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import type { InstanceSeries, InstanceUsage, InstanceUsageResponse } from '#core/wire/instance-usage.ts';
import type { ChartRange } from '#core/wire/series.ts';
import {
  type FigureSeriesName,
  SERIES_NAMES,
  USAGE_SERIES,
  byFigureSeries,
  digitsOf,
} from '#core/wire/usage-series.ts';
import type { MemoryPeak, Steps, UsagePoint } from '../store.ts';
import { coveringSteps, meansOf, peaksOf } from './steps.ts';
import type { LimitedUsagePoint } from './usage-limits.ts';

const STEPS_MS = { hour: MINUTE_MS, day: 5 * MINUTE_MS, week: HOUR_MS, month: HOUR_MS };

/** Null if the point has no memory reading, or only a mean. */
export const peakOf = ({ atMs, stepMs, memoryBytes, memoryPeak }: UsagePoint): MemoryPeak | null =>
  memoryPeak ?? (stepMs === MINUTE_MS && memoryBytes !== null ? { bytes: memoryBytes, atMs } : null);

/** A stopped instance has only a size. */
export const wasRunning = (point: UsagePoint): boolean =>
  SERIES_NAMES.some((name) => USAGE_SERIES[name].source !== 'volume' && typeof point[name] === 'number');

const lowestLimitOf = ({ memoryLimits = [] }: LimitedUsagePoint): number =>
  Math.min(...memoryLimits.map(({ bytes }) => bytes));

type MemoryColumns = { means: (number | null)[]; peaks: (MemoryPeak | null)[]; limits: (number | null)[] };

/** Returns an instance's memory in each step. The limit is the lowest one, which a later repair must not hide. */
export function memoryColumnsOf(steps: Steps, points: readonly LimitedUsagePoint[]): MemoryColumns {
  const read = points.filter(({ memoryBytes }) => memoryBytes !== null);
  return {
    means: meansOf(steps, read, ({ memoryBytes }) => memoryBytes, 0),
    peaks: peaksOf(steps, read, (point) => peakOf(point)?.bytes ?? null).map(
      (point) => point && peakOf(point),
    ),
    limits: peaksOf(steps, read, (point) => (point.memoryLimits ? -lowestLimitOf(point) : null)).map(
      (point) => point && lowestLimitOf(point),
    ),
  };
}

/** Returns the lowest limit of each step that has a reading. */
function lowestLimitsOf(
  steps: Steps,
  points: readonly LimitedUsagePoint[],
  series: 'cpuCores' | 'processes',
): (number | null)[] {
  const limit = series === 'cpuCores' ? 'cpuLimitCores' : 'processLimit';
  const read = points.filter((point) => typeof point[series] === 'number');
  return peaksOf(steps, read, (point) => (point[limit] === undefined ? null : -point[limit])).map(
    (point) => point?.[limit] ?? null,
  );
}

/** Returns the highest known value of each step. */
function highestOf(
  steps: Steps,
  points: readonly UsagePoint[],
  series: 'cpuCores' | 'processes',
): (number | null)[] {
  const valueOf = (point: UsagePoint): number | null => point.peaks?.[series] ?? point[series] ?? null;
  const read = points.filter((point) => valueOf(point) !== null);
  return peaksOf(steps, read, valueOf).map((point) => point && valueOf(point));
}

const readingOf = ({
  atMs,
  stepMs,
  memoryPeak: _peak,
  runningMs: _running,
  peaks: _peaks,
  ...usage
}: UsagePoint): InstanceUsage => ({
  ...usage,
  observedAtMs: atMs,
  ...(stepMs > MINUTE_MS && { meanOverMs: stepMs }),
});

/** `points` are those of one step. An instance that moved during the step is listed with its later member. */
export function usageResponseOf(points: readonly UsagePoint[]): InstanceUsageResponse {
  const runningLast = points.toSorted((a, b) => Number(wasRunning(a)) - Number(wasRunning(b)));
  const all = [...new Map(runningLast.map((point) => [instanceKey(point), point])).values()].toSorted(
    compareInstances,
  );
  const { running = [], stopped = [] } = Object.groupBy(all, (point) =>
    wasRunning(point) ? 'running' : 'stopped',
  );
  const observedAtMs = all[0]?.atMs ?? null;
  const status = observedAtMs === null ? 'pending' : 'ok';
  return {
    part: { status, failure: null, observedAtMs, failingSinceMs: null },
    value: observedAtMs === null ? null : running.map(readingOf),
    ...(stopped.length > 0 && { stopped: stopped.map(readingOf) }),
  };
}

/** The amount behind a rate, in the time in which it was measured. */
const totalOf = (name: FigureSeriesName, points: readonly UsagePoint[]): number =>
  Math.round(
    points.reduce((sum, point) => sum + ((point[name] ?? 0) * (point.runningMs ?? point.stepMs)) / 1000, 0),
  );

const measuredMsOf = (name: FigureSeriesName, points: readonly UsagePoint[]): number =>
  points.reduce((sum, point) => sum + (point[name] === undefined ? 0 : (point.runningMs ?? point.stepMs)), 0);

/** Uses a coarser step than the range's own if that is all that is still stored. */
export function instanceSeriesOf(
  range: ChartRange,
  atMs: number,
  points: readonly LimitedUsagePoint[],
): InstanceSeries {
  const [lengthMs, finestMs] = [lengthOfRange(range), stepOfRange(range, STEPS_MS)];
  const stepMs = points.reduce((max, point) => Math.max(max, point.stepMs), finestMs);
  // A coarser step at the start can hold most of the range, so it is included.
  const fromMs = atMs - lengthMs + (stepMs === finestMs ? stepMs : 1);
  const steps = coveringSteps({ fromMs, toMs: atMs + 1 }, stepMs);
  const { means, peaks, limits } = memoryColumnsOf(steps, points);
  const shown = points.filter((point) => point.atMs >= steps.fromMs);
  const isMeasured = (name: FigureSeriesName): boolean => shown.some((point) => point[name] !== undefined);
  const hasTotal = (name: FigureSeriesName): boolean =>
    USAGE_SERIES[name].kind === 'rate' && isMeasured(name);
  const sizeMeasure = shown.reduce((max, point) => Math.max(max, point.sizeMeasure ?? 0), 0);
  return {
    nowMs: atMs,
    stepMs,
    fromMs: steps.fromMs,
    cpuCores: meansOf(steps, points, ({ cpuCores }) => cpuCores, digitsOf('cpuCores')),
    cpuMaxCores: highestOf(steps, points, 'cpuCores'),
    cpuLimitCores: lowestLimitsOf(steps, points, 'cpuCores'),
    memoryBytes: means,
    memoryMaxBytes: peaks.map((peak) => peak?.bytes ?? null),
    memoryLimitBytes: limits,
    ...(isMeasured('processes') && { processesMax: highestOf(steps, points, 'processes') }),
    ...(shown.some((point) => point.processLimit) && {
      processLimit: lowestLimitsOf(steps, points, 'processes'),
    }),
    ...byFigureSeries((name) =>
      isMeasured(name) ? meansOf(steps, points, (point) => point[name] ?? null, digitsOf(name)) : undefined,
    ),
    ...(sizeMeasure > 0 && { sizeMeasure }),
    totals: byFigureSeries((name) => (hasTotal(name) ? totalOf(name, shown) : undefined)),
    measuredMs: byFigureSeries((name) => (hasTotal(name) ? measuredMsOf(name, shown) : undefined)),
  };
}
