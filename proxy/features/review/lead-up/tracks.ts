/** Reads one metric of one member or instance over a time range. */

import type { Cluster } from '#core/cluster/cluster.ts';
import { MAX_MISSED_POLLS } from '#core/domain/freshness.ts';
import { type Metric, fromStoredValue, poolOfMetric } from '#core/domain/resources/metrics.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';
import { memoryColumnsOf } from '#core/history/read/past-usage.ts';
import { coveringSteps, meansOf, peaksOf } from '#core/history/read/steps.ts';
import { unwrap } from '#core/history/read/store-reads.ts';
import { limitPeriodsOf } from '#core/history/read/usage-limits.ts';
import { RAW } from '#core/history/sql/samples/tiers.ts';
import type { Steps } from '#core/history/store.ts';
import type { Range } from '#core/http/request/range.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { FigureBasis, LimitPeriod } from '#core/wire/lead-up.ts';
import type { Series } from '#core/wire/series.ts';
import type { Capacity } from './capacity.ts';

type Column = (number | null)[];

/** `measured` has a value only in the steps with a reading. `values` also has one between two polls. */
export type Track = Steps & {
  measured: Column;
  values: Column;
  /** The share of a member's probes that succeeded. */
  answered?: Column;
  /** Whether a step can stand for several readings. */
  isSummarized: boolean;
  /** Set for memory. Like `measured` and `values`, but null also where only the mean was kept. */
  peaks?: { measured: Column; values: Column };
  /** Set for an instance's memory: the minute of each peak. */
  peakTimesMs?: Column;
  limits?: LimitPeriod[];
};

const STEPS_MS = [10 * SECOND_MS, MINUTE_MS, 5 * MINUTE_MS, 15 * MINUTE_MS, HOUR_MS, 6 * HOUR_MS];
const MAX_STEPS = 750;
const DIGITS = 4;

export const stepFor = ({ fromMs, toMs }: Range): number =>
  STEPS_MS.find((stepMs) => (toMs - fromMs) / stepMs <= MAX_STEPS) ?? DAY_MS;

export async function readInstanceTrack(
  { history }: Pick<Cluster, 'history'>,
  instance: InstanceRef,
  field: 'cpuCores' | 'memoryBytes',
  range: Range,
): Promise<Track> {
  const points = await unwrap(history.instanceUsage(instance, range.fromMs, range.toMs));
  const steps = coveringSteps(
    range,
    points.reduce((max, { stepMs }) => Math.max(max, stepMs), stepFor(range)),
  );
  const isSummarized = steps.stepMs > MINUTE_MS;
  if (field === 'cpuCores') {
    const measured = meansOf(steps, points, ({ cpuCores }) => cpuCores, DIGITS);
    return { ...steps, isSummarized, measured, values: measured };
  }
  const { means, peaks } = memoryColumnsOf(steps, points);
  const highest = peaks.map((peak) => peak?.bytes ?? null);
  return {
    ...steps,
    isSummarized,
    measured: means,
    values: means,
    peaks: { measured: highest, values: highest },
    peakTimesMs: peaks.map((peak) => peak?.atMs ?? null),
    limits: limitPeriodsOf(points),
  };
}

type MemberTrackQuery = {
  member: string;
  metric: Metric;
  /** A time at which the member had this name. */
  namedAtMs: number;
  /** Set to get shares of it. */
  capacity: Capacity | null;
  everyMs: number;
  probeIntervalMs: number;
  nowMs: number;
};

export async function readMemberTrack(
  { history, members }: Pick<Cluster, 'history' | 'members'>,
  { member, metric, namedAtMs, capacity, everyMs, probeIntervalMs, nowMs }: MemberTrackQuery,
  range: Range,
): Promise<Track> {
  const steps = await unwrap(history.sampleSteps(coveringSteps(range, stepFor(range))));
  const { stepMs } = steps;
  const rows = await unwrap(
    history.samples({ members: [member], metrics: [metric, 'answered'], namedAtMs, ...steps }),
  );
  // Samples are stored once a minute, so the latest ones are only in memory.
  const live = members.series(member, 'hour', nowMs);
  const columnOf = (name: Metric, total: Capacity | null, basis: FigureBasis = 'mean'): Column => {
    const merge = basis === 'mean' ? meansOf : highestOf;
    const relative = (value: number, endMs: number): number => value / (total?.(endMs - 1) ?? 1);
    const stored = merge(
      steps,
      rows.flatMap((row) => (row.metric === name && row.count > 0 ? { ...row, stepMs } : [])),
      ({ sum, count, max, atMs }) =>
        relative(fromStoredValue(name, basis === 'mean' ? sum / count : max), atMs + stepMs),
      DIGITS,
    );
    if (live === undefined) return stored;
    const pool = poolOfMetric(name);
    // The pools in memory are shares already.
    if (pool !== null && total === null) return stored;
    const points = (basis === 'mean' ? liveColumn(live, name) : live.memoryUsedMaxBytes).flatMap(
      (value, index) => {
        const atMs = live.fromMs + index * live.stepMs;
        if (value === null) return [];
        return {
          atMs,
          stepMs: live.stepMs,
          value: pool === null ? relative(value, atMs + live.stepMs) : value,
        };
      },
    );
    return merge(steps, points, ({ value }) => value, DIGITS).map((value, index) => {
      const own = stored[index] ?? null;
      // A step can be stored only in part.
      return basis === 'peak' && own !== null && value !== null ? Math.max(own, value) : (own ?? value);
    });
  };
  const measured = columnOf(metric, capacity);
  // A probe that runs in every step leaves no room for a missing one.
  const probeSteps = probeIntervalMs < stepMs ? 0 : Math.ceil(probeIntervalMs / stepMs);
  const answered = held(columnOf('answered', null), probeSteps, () => true);
  const freshSteps = Math.ceil((MAX_MISSED_POLLS * everyMs) / stepMs) - 1;
  const hold = (column: Column): Column => held(column, freshSteps, (index) => answered[index] === 1);
  const peaks = metric === 'memoryUsed' ? columnOf(metric, capacity, 'peak') : null;
  return {
    ...steps,
    isSummarized: stepMs > Math.max(RAW.stepMs, everyMs),
    measured,
    values: hold(measured),
    answered,
    ...(peaks !== null && { peaks: { measured: peaks, values: hold(peaks) } }),
  };
}

const highestOf: typeof meansOf = (steps, points, valueOf, digits) =>
  peaksOf(steps, points, valueOf).map((point) => {
    const value = point && valueOf(point);
    return value === null ? null : Number(value.toFixed(digits));
  });

function liveColumn(series: Series, metric: Metric): Column {
  if (metric === 'answered') return series.answered;
  if (metric === 'latency') return series.latencyMs;
  if (metric === 'load1') return series.load;
  if (metric === 'memoryUsed') return series.memoryUsedBytes;
  return Object.entries(series.pools).find(([name]) => name === poolOfMetric(metric))?.[1] ?? [];
}

/** A reading stands for up to `maxSteps` more, as on the dashboard, but not across an outage or a data gap. */
function held(column: Column, maxSteps: number, isUp: (index: number) => boolean): Column {
  let last: { index: number; value: number } | null = null;
  return column.map((value, index) => {
    if (value !== null) last = { index, value };
    else if (last !== null && (index - last.index > maxSteps || !isUp(index))) last = null;
    return last?.value ?? null;
  });
}

/** Whether every step with a reading has its peak. Peaks and means in one line would show a change that never was. */
export const hasAllPeaks = ({ measured, peaks }: Track): boolean =>
  peaks !== undefined && measured.every((value, index) => value === null || peaks.measured[index] !== null);
