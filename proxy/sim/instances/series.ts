/** The traffic, disk I/O, swap and processes of instances. One entry gives a series its metrics and its control. */

import { hashOf, seededRandom } from '../random.ts';
import type { Random } from '../random.ts';
import type { Curve, Instance } from './instance.ts';

const MINUTE_MS = 60_000;
const WAVE_MS = 173 * MINUTE_MS;
/** Their sum is below 1, so that a counter never decreases. */
const WAVE_SHARE = 0.5;
const NOISE_SHARE = 0.4;

type Series = {
  /** The name in `/1.0/metrics`, without the product's prefix. */
  family: string;
  help: string;
  kind: 'counter' | 'gauge';
  per?: 'nic' | 'disk';
  /** The server reports whole multiples of this. */
  step: number;
  /** The mean of one instance, per second for a counter. `activity` runs from 0 to 1, and is mostly near 0. */
  mean: (activity: number, random: Random) => number;
};

const rateFrom =
  (idle: number): Series['mean'] =>
  (activity, random) =>
    idle * 10 ** (random() + 4 * activity);

/** The keys are options of the `setInstanceUsage` control. */
export const SERIES = {
  receivedBytesPerSecond: {
    family: 'network_receive_bytes_total',
    help: 'The amount of received bytes on a given interface.',
    kind: 'counter',
    per: 'nic',
    step: 1,
    mean: rateFrom(150),
  },
  sentBytesPerSecond: {
    family: 'network_transmit_bytes_total',
    help: 'The amount of transmitted bytes on a given interface.',
    kind: 'counter',
    per: 'nic',
    step: 1,
    mean: rateFrom(100),
  },
  readBytesPerSecond: {
    family: 'disk_read_bytes_total',
    help: 'The total number of bytes read.',
    kind: 'counter',
    per: 'disk',
    step: 4096,
    // An idle instance reads from the page cache.
    mean: (activity, random) => (activity < 0.05 ? 0 : rateFrom(200)(activity, random)),
  },
  writtenBytesPerSecond: {
    family: 'disk_written_bytes_total',
    help: 'The total number of bytes written.',
    kind: 'counter',
    per: 'disk',
    step: 4096,
    mean: rateFrom(400),
  },
  swapBytes: {
    family: 'memory_Swap_bytes',
    help: 'The amount of used swap memory.',
    kind: 'gauge',
    step: 4096,
    mean: (_, random) => (random() < 0.75 ? 0 : 2 ** (20 + 7 * random())),
  },
  processes: {
    family: 'procs_total',
    help: 'The number of running processes.',
    kind: 'gauge',
    step: 1,
    mean: (activity, random) => 12 + 40 * random() + 400 * activity,
  },
} as const satisfies Record<string, Series>;
export type SeriesName = keyof typeof SERIES;
export const seriesNames = Object.keys(SERIES).filter((name): name is SeriesName => name in SERIES);

type Subject = Pick<Instance, 'project' | 'name' | 'workload'>;

/** A smooth curve between 0 and 1 that takes a random value each minute. */
function noiseAt(hash: number, atMs: number): number {
  const minute = Math.floor(atMs / MINUTE_MS);
  const valueOf = (index: number): number => seededRandom(hash ^ Math.imul(index, 0x9e3779b1))();
  const share = atMs / MINUTE_MS - minute;
  return valueOf(minute) * (1 - share) + valueOf(minute + 1) * share;
}

/** Returns the mean of a series between two times, without injected values. A counter's mean is per second. */
export function seededSeries({ project, name, workload }: Subject, seed: number, series: SeriesName): Curve {
  const given = workload?.series[series];
  if (given) return given;
  const { kind, per, mean: meanOf }: Series = SERIES[series];
  // Both directions of a device are busy together.
  const activity = seededRandom(hashOf(`${seed}/${project}/${name}/${per ?? series}/activity`))() ** 8;
  const hash = hashOf(`${seed}/${project}/${name}/${series}`);
  const random = seededRandom(hash);
  const mean = meanOf(activity, random);
  const phase = random();
  const waveAt = (atMs: number): number => Math.sin((atMs / WAVE_MS + phase) * 2 * Math.PI);
  if (kind === 'gauge') return (_, toMs) => mean * (1 + 0.05 * waveAt(toMs) + 0.05 * noiseAt(hash, toMs));
  const aheadMs = (atMs: number): number =>
    (WAVE_SHARE * waveAt(atMs) * WAVE_MS) / (2 * Math.PI) + NOISE_SHARE * noiseAt(hash, atMs) * MINUTE_MS;
  return (fromMs, toMs) => mean * (1 + (aheadMs(toMs) - aheadMs(fromMs)) / Math.max(1, toMs - fromMs));
}

function exactValueOf(instance: Instance, seed: number, series: SeriesName, nowMs: number): number {
  const forced = instance.forcedSeries[series];
  if (SERIES[series].kind === 'gauge')
    return forced?.value ?? seededSeries(instance, seed, series)(nowMs, nowMs);
  const startedAtMs = Math.min(instance.lastUsedAtMs ?? nowMs, nowMs);
  if (!forced)
    return (seededSeries(instance, seed, series)(startedAtMs, nowMs) * (nowMs - startedAtMs)) / 1000;
  const before = forced.sinceMs >= startedAtMs ? forced.total : 0;
  return before + (forced.value * (nowMs - Math.max(forced.sinceMs, startedAtMs))) / 1000;
}

/** What the server reports for a running instance. A counter restarts with the instance. */
export function seriesValue(instance: Instance, seed: number, series: SeriesName, nowMs: number): number {
  const { step } = SERIES[series];
  const value = Math.floor(exactValueOf(instance, seed, series, nowMs) / step) * step;
  const limit =
    series === 'processes' && instance.type === 'container' && instance.config['limits.processes'];
  return Math.min(value, Number(limit) || Infinity);
}

/** Returns the instance's injected values with `values` added. Each counter continues from its current total. */
export function withForced(
  instance: Instance,
  seed: number,
  values: Partial<Record<SeriesName, number | undefined>>,
  nowMs: number,
): Instance['forcedSeries'] {
  const forced = { ...instance.forcedSeries };
  for (const series of seriesNames) {
    const value = values[series];
    if (value !== undefined)
      forced[series] = { value, sinceMs: nowMs, total: exactValueOf(instance, seed, series, nowMs) };
  }
  return forced;
}
