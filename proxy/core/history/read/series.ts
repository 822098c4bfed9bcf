import {
  type FixedMetric,
  type Metric,
  fromStoredValue,
  isMetric,
  poolOfMetric,
} from '#core/domain/resources/metrics.ts';
import type { Series, SeriesRange } from '#core/wire/series.ts';
import type { SampleRow, Steps } from '../store.ts';

/**
 * The resolution of each chart range. The hour and day ranges match the live charts, and the week and month
 * ranges align with the stored samples.
 */
const RANGES = {
  hour: { stepMs: 10_000, length: 360 },
  day: { stepMs: 180_000, length: 480 },
  week: { stepMs: 900_000, length: 672 },
  month: { stepMs: 3_600_000, length: 720 },
} as const satisfies Record<SeriesRange, { stepMs: number; length: number }>;

/** Returns the bounds of the range whose last step contains `atMs`. */
export function stepsOf(range: SeriesRange, atMs: number): Steps {
  const { stepMs, length } = RANGES[range];
  const toMs = (Math.floor(atMs / stepMs) + 1) * stepMs;
  return { stepMs, fromMs: toMs - length * stepMs, toMs };
}

type Column = (number | null)[];

const rounded = (value: number, digits: number): number => Number(value.toFixed(digits));

/** `totals` gives each pool's capacity in bytes. Pools without a total are omitted. */
export function seriesOf(
  { fromMs, toMs, stepMs }: Steps,
  atMs: number,
  rows: readonly SampleRow[],
  totals: ReadonlyMap<string, number>,
): Series {
  const length = (toMs - fromMs) / stepMs;
  const byMetric = Map.groupBy(rows, ({ metric }) => metric);
  const column = (metric: Metric, value: (row: SampleRow) => number): Column => {
    const values: Column = Array.from({ length }, () => null);
    for (const row of byMetric.get(metric) ?? []) {
      const index = (row.atMs - fromMs) / stepMs;
      if (row.count > 0 && index >= 0 && index < length) values[Math.floor(index)] = value(row);
    }
    return values;
  };
  const mean = (metric: FixedMetric, digits: number): Column =>
    column(metric, ({ sum, count }) => rounded(fromStoredValue(metric, sum / count), digits));
  const pools: Record<string, Column> = {};
  for (const metric of byMetric.keys()) {
    if (!isMetric(metric)) continue;
    const pool = poolOfMetric(metric);
    const total = pool === null ? undefined : totals.get(pool);
    if (pool === null || total === undefined || total === 0) continue;
    pools[pool] = column(metric, ({ sum, count }) =>
      rounded(fromStoredValue(metric, sum / count) / total, 4),
    );
  }
  return {
    nowMs: atMs,
    stepMs,
    fromMs,
    latencyMs: mean('latency', 1),
    latencyMaxMs: column('latency', ({ max }) => rounded(fromStoredValue('latency', max), 1)),
    answered: mean('answered', 2),
    load: mean('load1', 2),
    memoryUsedBytes: mean('memoryUsed', 0),
    memoryUsedMaxBytes: column('memoryUsed', ({ max }) => fromStoredValue('memoryUsed', max)),
    memoryFreeBytes: mean('memoryFree', 0),
    memoryFreeMinBytes: column('memoryFree', ({ min }) => fromStoredValue('memoryFree', min)),
    pools,
  };
}

/** Fills the gaps in `live` from `past`. Coarser steps would hide short outages, so they end at `liveSinceMs`. */
export function fillGaps(live: Series, past: Series, liveSinceMs: number): Series {
  const fill = (own: Column | undefined, other: Column | undefined): Column =>
    live.answered.map((_, index) => {
      const atMs = live.fromMs + index * live.stepMs;
      const stored = other?.[Math.floor((atMs - past.fromMs) / past.stepMs)] ?? null;
      return own?.[index] ?? (past.stepMs === live.stepMs || atMs < liveSinceMs ? stored : null);
    });
  const names = new Set([...Object.keys(live.pools), ...Object.keys(past.pools)]);
  return {
    ...live,
    latencyMs: fill(live.latencyMs, past.latencyMs),
    latencyMaxMs: fill(live.latencyMaxMs, past.latencyMaxMs),
    answered: fill(live.answered, past.answered),
    load: fill(live.load, past.load),
    memoryUsedBytes: fill(live.memoryUsedBytes, past.memoryUsedBytes),
    memoryUsedMaxBytes: fill(live.memoryUsedMaxBytes, past.memoryUsedMaxBytes),
    memoryFreeBytes: fill(live.memoryFreeBytes, past.memoryFreeBytes),
    memoryFreeMinBytes: fill(live.memoryFreeMinBytes, past.memoryFreeMinBytes),
    pools: Object.fromEntries([...names].map((name) => [name, fill(live.pools[name], past.pools[name])])),
  };
}
