/** Summarizes the stored usage of many instances in coarser steps, without building a point for each reading. */

import { MINUTE_MS } from '#core/domain/time.ts';
import type { UsageMeans, UsageMeansQuery, UsageMeansResult } from '#core/history/store.ts';
import type { UnreadableRow } from '#core/history/stored/read.ts';
import { STORED_SERIES } from '#core/wire/usage-series.ts';
import type { Sql } from '../tables.ts';
import type { Tier } from './tiers.ts';
import {
  MINUTES_COLUMN,
  PEAK,
  PEAK_COLUMNS,
  type TrackOwner,
  USAGE_METRIC,
  USAGE_TIERS,
} from './usage-format.ts';
import { readUsageRows } from './usage-reads.ts';
import { createUsageScanner } from './usage-scan.ts';

/** `sums` and `weights` have the steps of one series after another. */
type TrackTotals = Pick<
  UsageMeans,
  'runningMs' | 'peaks' | 'memoryPeakAtMs' | 'firstSizeBytes' | 'lastSizeBytes'
> & {
  sums: number[];
  weights: number[];
};

const zeros = (length: number): number[] => Array<number>(length).fill(0);

export async function readUsageMeans(db: Sql, query: UsageMeansQuery): Promise<UsageMeansResult> {
  const { fromMs, toMs, stepMs, series } = query;
  const length = Math.ceil((toMs - fromMs) / stepMs);
  const resolutions = series.map((name) => STORED_SERIES[name].stored.resolution);
  // A size is also known while the instance is stopped.
  const [sizeIndex, measureIndex] = [series.indexOf('sizeBytes'), series.indexOf('sizeMeasure')];
  const [memoryIndex, processIndex] = [series.indexOf('memoryBytes'), series.indexOf('processes')];
  const cpuIndex = series.indexOf('cpuCores');
  const scan = createUsageScanner(
    [
      ...series.map((name) => STORED_SERIES[name].stored.name),
      MINUTES_COLUMN,
      ...(memoryIndex === -1 ? [] : [PEAK, PEAK_COLUMNS.processes, PEAK_COLUMNS.cpuCores]),
    ],
    query,
  );
  const tracks = new Map<TrackOwner, TrackTotals>();
  const unreadable: UnreadableRow[] = [];
  let storedStepMs = 0;

  const add = (owner: TrackOwner, columns: readonly Float64Array[], rowFromMs: number, tier: Tier): void => {
    let track = tracks.get(owner);
    if (track === undefined) {
      track = {
        runningMs: zeros(length),
        peaks: Array<number>(2 * series.length).fill(-1),
        sums: zeros(length * series.length),
        weights: zeros(length * series.length),
      };
      tracks.set(owner, track);
    }
    const { sums, weights, runningMs, peaks } = track;
    const first = Math.max(0, Math.floor((fromMs - rowFromMs) / tier.stepMs));
    const end = Math.ceil(Math.min(tier.chunkMs, toMs - rowFromMs) / tier.stepMs);
    const [minutes, excesses, mostProcesses, mostCpu] = columns.slice(series.length);
    for (let step = first; step < end; step += 1) {
      const at = Math.max(0, Math.floor((rowFromMs + step * tier.stepMs - fromMs) / stepMs));
      const ranMs = (minutes?.[step] ?? 0) * MINUTE_MS || tier.stepMs;
      let hasRun = false;
      for (let index = 0; index < series.length; index += 1) {
        const resolution = resolutions[index] ?? 1;
        const value = (columns[index]?.[step] ?? Number.NaN) * resolution;
        if (Number.isNaN(value)) continue;
        const weight = index === sizeIndex || index === measureIndex ? tier.stepMs : ranMs;
        const slot = index * length + at;
        sums[slot] = (sums[slot] ?? 0) + value * weight;
        weights[slot] = (weights[slot] ?? 0) + weight;
        let peak = value;
        if (index === memoryIndex) peak += (excesses?.[step] || 0) * resolution;
        else if (index === processIndex) peak = mostProcesses?.[step] || value;
        else if (index === cpuIndex) peak = (mostCpu?.[step] ?? 0) * resolution || value;
        if (peak > (peaks[2 * index] ?? -1)) {
          peaks[2 * index] = peak;
          peaks[2 * index + 1] = at;
          if (index === memoryIndex) track.memoryPeakAtMs = rowFromMs + step * tier.stepMs;
        }
        if (tier.stepMs > storedStepMs) storedStepMs = tier.stepMs;
        if (index === sizeIndex) {
          track.firstSizeBytes ??= value;
          track.lastSizeBytes = value;
        } else hasRun ||= index !== measureIndex;
      }
      if (hasRun) runningMs[at] = (runningMs[at] ?? 0) + ranMs;
    }
  };

  // The coarsest tier has the oldest readings.
  for (const tier of USAGE_TIERS.toReversed())
    for (const row of await readUsageRows(db, query, tier))
      if (!scan(row.data, (owner, columns) => add(owner, columns, row.from_ms, tier)))
        unreadable.push({ kind: USAGE_METRIC, name: String(row.id), problem: 'invalid data' });

  const items = [...tracks].flatMap(([owner, { sums, weights, ...track }]): UsageMeans[] => {
    if (!weights.some((weight) => weight > 0)) return [];
    const all = weights.map((weight, slot) => (weight === 0 ? null : (sums[slot] ?? 0) / weight));
    return [
      {
        ...owner,
        ...track,
        means: series.map((_, index) => all.slice(index * length, (index + 1) * length)),
      },
    ];
  });
  return { items, unreadable, storedStepMs };
}
