/** The member metrics that are stored in the history. */

/**
 * Samples are multiplied by `scale` and stored as integers, so that aggregated sums are exact. Latency is in
 * milliseconds, and memory and pool usage are in bytes. `answered` is 1 for a successful probe and 0
 * otherwise, so its mean is the success rate.
 */
export const METRICS = {
  latency: { scale: 10 },
  answered: { scale: 1 },
  load1: { scale: 100 },
  load5: { scale: 100 },
  load15: { scale: 100 },
  memoryUsed: { scale: 1 / 1024 },
  memoryFree: { scale: 1 / 1024 },
  processes: { scale: 1 },
  instances: { scale: 1 },
} as const;
export type FixedMetric = keyof typeof METRICS;

const POOL = 'pool:';
const POOL_SCALE = 1 / 1024;

export type Metric = FixedMetric | `pool:${string}`;

export const poolMetric = (pool: string): Metric => `${POOL}${pool}`;

/** Returns null if the metric is not a pool metric. */
export const poolOfMetric = (metric: string): string | null =>
  metric.startsWith(POOL) ? metric.slice(POOL.length) : null;

export const isMetric = (name: string): name is Metric =>
  Object.hasOwn(METRICS, name) || name.startsWith(POOL);

const SCALES: Readonly<Partial<Record<Metric, { scale: number }>>> = METRICS;
const scaleOf = (metric: Metric): number => SCALES[metric]?.scale ?? POOL_SCALE;

export const toStoredValue = (metric: Metric, value: number): number => Math.round(value * scaleOf(metric));
export const fromStoredValue = (metric: Metric, stored: number): number => stored / scaleOf(metric);
