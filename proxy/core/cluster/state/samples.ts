/** Stores one member's metrics for the last hour and day in memory. */

import type { MemberMetrics } from '#core/wire/member-metrics.ts';
import type { Series, SeriesRange } from '#core/wire/series.ts';
import type { Probe } from '#core/wire/snapshot.ts';
import { type TimeSeriesBuffer, createTimeSeriesBuffer } from './time-series-buffer.ts';

/** The chart ranges that are kept in memory. Longer ranges are read from history. */
const RANGES = {
  hour: { stepMs: 10_000, length: 360 },
  day: { stepMs: 180_000, length: 480 },
} as const satisfies Partial<Record<SeriesRange, { stepMs: number; length: number }>>;
export type RecentRange = keyof typeof RANGES;
/** Bounds memory use when pools are repeatedly created and deleted. */
const MAX_POOLS = 12;
const POOL = 'pool:';

export type Samples = {
  probed(probe: Probe): void;
  /** Records the member's metrics and pool usage (0 to 1) at the timestamps in `vitals`. */
  measured(vitals: MemberMetrics, pools: ReadonlyMap<string, number>): void;
  series(range: RecentRange, nowMs: number): Series;
  /** Shifts all samples after a clock jump. */
  shift(byMs: number): void;
};

/** Probe counts and latencies, accumulated over the current time step. */
type Tally = { step: number; probes: number; answered: number; sumMs: number; maxMs: number };

function newRange(range: RecentRange): { stepMs: number; track: TimeSeriesBuffer; tally: Tally } {
  const { stepMs, length } = RANGES[range];
  const tally = { step: -1, probes: 0, answered: 0, sumMs: 0, maxMs: 0 };
  return { stepMs, track: createTimeSeriesBuffer(stepMs, length), tally };
}

export function createSamples(): Samples {
  const byRange = { hour: newRange('hour'), day: newRange('day') };
  const ranges = [byRange.hour, byRange.day];

  /** `merge` combines the value with an earlier one of the same step, which it otherwise replaces. */
  const put = (
    column: string,
    atMs: number | null,
    value: number | null | undefined,
    merge?: (earlier: number, later: number) => number,
  ): void => {
    if (atMs === null || value === null || value === undefined) return;
    for (const { track } of ranges)
      track.put(column, atMs, merge?.(track.at(column, atMs) ?? value, value) ?? value);
  };

  return {
    probed({ observedAtMs, latencyMs }) {
      if (observedAtMs === null) return;
      for (const { stepMs, track, tally } of ranges) {
        count(tally, Math.floor(observedAtMs / stepMs), latencyMs);
        track.put('answered', observedAtMs, tally.answered / tally.probes);
        if (tally.answered === 0) continue;
        track.put('latency', observedAtMs, tally.sumMs / tally.answered);
        track.put('latencyMax', observedAtMs, tally.maxMs);
      }
    },
    measured({ stateAtMs, load, resourcesAtMs, memory, poolsAtMs }, pools) {
      put('load', stateAtMs, load?.[0]);
      put('memoryFree', stateAtMs, memory?.freeBytes);
      put('memoryFreeMin', stateAtMs, memory?.freeBytes, Math.min);
      put('memoryUsed', resourcesAtMs, memory?.usedBytes);
      put('memoryUsedMax', resourcesAtMs, memory?.usedBytes, Math.max);
      for (const [name, share] of pools) {
        const column = POOL + name;
        const known = byRange.hour.track.columns();
        const full = known.filter((each) => each.startsWith(POOL)).length >= MAX_POOLS;
        if (known.includes(column) || !full) put(column, poolsAtMs, share);
      }
    },
    shift(byMs) {
      for (const { track, tally } of ranges) {
        track.shift(byMs);
        tally.step = -1;
      }
    },
    series: (range, nowMs) => seriesOf(byRange[range].track, byRange[range].stepMs, nowMs),
  };
}

function count(tally: Tally, step: number, latencyMs: number | null): void {
  if (tally.step !== step) Object.assign(tally, { step, probes: 0, answered: 0, sumMs: 0, maxMs: 0 });
  tally.probes += 1;
  if (latencyMs === null) return;
  tally.answered += 1;
  tally.sumMs += latencyMs;
  tally.maxMs = Math.max(tally.maxMs, latencyMs);
}

/** Values are stored as 32-bit floats, so further digits would be noise. */
const rounded = (values: (number | null)[], digits: number): (number | null)[] =>
  values.map((value) => (value === null ? null : Number(value.toFixed(digits))));

function seriesOf(track: TimeSeriesBuffer, stepMs: number, nowMs: number): Series {
  const read = (column: string, digits: number) => rounded(track.read(column, nowMs), digits);
  const pools = track.columns().filter((column) => column.startsWith(POOL));
  return {
    nowMs,
    stepMs,
    fromMs: track.fromMs(nowMs),
    latencyMs: read('latency', 1),
    latencyMaxMs: read('latencyMax', 1),
    answered: read('answered', 2),
    load: read('load', 2),
    memoryUsedBytes: read('memoryUsed', 0),
    memoryUsedMaxBytes: read('memoryUsedMax', 0),
    memoryFreeBytes: read('memoryFree', 0),
    memoryFreeMinBytes: read('memoryFreeMin', 0),
    pools: Object.fromEntries(pools.map((column) => [column.slice(POOL.length), read(column, 4)])),
  };
}
