/** Adds samples to a track of usage, and summarizes a track in coarser steps. */

import { MINUTE_MS } from '#core/domain/time.ts';
import type { UsageSample } from '#core/history/store.ts';
import { FIGURE_SERIES, STORED_SERIES, STORED_SERIES_NAMES, USAGE_SERIES } from '#core/wire/usage-series.ts';
import { isStorable } from './packing.ts';
import type { Tier } from './tiers.ts';
import {
  MEMORY,
  MINUTES_COLUMN,
  PEAK_COLUMNS,
  type UsageColumn,
  type UsageTrack,
  columnOf,
} from './usage-format.ts';

type Peak = { units: number; minute: number };

/**
 * Within `factor`, the mean shows as well as the peak whether a limit was reached. Below `minUnits`, the noise of idle
 * instances would only take space.
 */
const KEPT_PEAKS = [
  { series: 'cpuCores', factor: 1.1, minUnits: 0.04 / USAGE_SERIES.cpuCores.stored.resolution },
  { series: 'processes', factor: 1.05, minUnits: 0 },
] as const;
const PEAK_NAMES: ReadonlySet<string> = new Set(Object.values(PEAK_COLUMNS));

/** Their totals are read from the means, so a step counts for as long as the instance ran. */
const WEIGHTED: ReadonlySet<string> = new Set(
  Object.values(FIGURE_SERIES).flatMap(({ kind, stored }) => (kind === 'rate' ? stored.name : [])),
);
/** A stopped instance has none of these. */
const WHILE_RUNNING = Object.values(USAGE_SERIES).flatMap(({ source, stored }) =>
  source === 'volume' ? [] : stored.name,
);

function writableColumn({ columns }: UsageTrack, name: string): UsageColumn {
  return columns.getOrInsert(name, []);
}

function raisePeak({ peaks: [highest, minutes] }: UsageTrack, step: number, { units, minute }: Peak): void {
  if (isStorable(units) && units > (highest[step] ?? -1)) [highest[step], minutes[step]] = [units, minute];
}

export function setStep(track: UsageTrack, step: number, sample: UsageSample): void {
  const replaced = columnOf(track, MEMORY.name)[step];
  for (const series of STORED_SERIES_NAMES) {
    const [value, { name, resolution }] = [sample[series], STORED_SERIES[series].stored];
    if (typeof value !== 'number') continue;
    const units = Math.round(value / resolution);
    // One value that the reader rejects would lose the whole row, with its other instances.
    if (isStorable(units)) writableColumn(track, name)[step] = units;
  }
  const [units, peak] = [columnOf(track, MEMORY.name)[step], sample.memoryPeak];
  if (peak !== undefined) {
    const minute = Math.floor((peak.atMs - sample.atMs) / MINUTE_MS);
    raisePeak(track, step, { units: Math.round(peak.bytes / MEMORY.resolution), minute });
  } else if (
    sample.stepMs === undefined &&
    typeof replaced === 'number' &&
    typeof units === 'number' &&
    units !== replaced
  ) {
    // An instance's final reading replaces the sample of its minute, which may have been higher.
    raisePeak(track, step, { units: Math.max(replaced, units), minute: 0 });
  }
}

/** Returns the peak of these steps. It is null if they have no reading, or one has lost its peak. */
function highestOf(track: UsageTrack, { stepMs }: Tier, steps: readonly number[]): Peak | null {
  const [memory, { peaks }] = [columnOf(track, MEMORY.name), track];
  let highest: Peak | null = null;
  for (const [index, step] of steps.entries()) {
    if (typeof memory[step] !== 'number') continue;
    const units = peaks[0][step] ?? (stepMs === MINUTE_MS ? memory[step] : null);
    if (typeof units !== 'number') return null;
    if (highest === null || units > highest.units)
      highest = { units, minute: (index * stepMs) / MINUTE_MS + (peaks[1][step] ?? 0) };
  }
  return highest;
}

const isRunningAt = (track: UsageTrack, step: number): boolean =>
  WHILE_RUNNING.some((name) => typeof columnOf(track, name)[step] === 'number');

const minutesAt = (track: UsageTrack, { stepMs }: Tier, step: number): number =>
  isRunningAt(track, step) ? (columnOf(track, MINUTES_COLUMN)[step] ?? stepMs / MINUTE_MS) : 0;

function meanOf(
  column: UsageColumn,
  steps: readonly number[],
  weightOf: (step: number) => number,
): number | null {
  let [sum, weight] = [0, 0];
  for (const step of steps) {
    const value = column[step];
    if (typeof value !== 'number') continue;
    sum += value * weightOf(step);
    weight += weightOf(step);
  }
  return weight === 0 ? null : Math.round(sum / weight);
}

/** Summarizes `source` in `target`, from its step `firstStep`. A column with an unknown name gets its means too. */
export function rollUp(
  source: UsageTrack,
  tier: Tier,
  target: UsageTrack,
  coarser: Tier,
  firstStep: number,
): void {
  const ratio = coarser.stepMs / tier.stepMs;
  for (let first = 0; first < tier.chunkMs / tier.stepMs; first += ratio) {
    const at = firstStep + first / ratio;
    const steps = Array.from({ length: ratio }, (_, index) => first + index);
    const minutes = steps.map((step) => minutesAt(source, tier, step));
    const running = minutes.reduce((sum, each) => sum + each);
    // These come first, because they have to see whether the step has a mean already.
    if (!isRunningAt(target, at) && running > 0 && running < coarser.stepMs / MINUTE_MS)
      writableColumn(target, MINUTES_COLUMN)[at] = running;
    const hasLostPeak =
      typeof columnOf(target, MEMORY.name)[at] === 'number' && typeof target.peaks[0][at] !== 'number';
    const peak = hasLostPeak ? null : highestOf(source, tier, steps);
    if (peak !== null) raisePeak(target, at, peak);
    for (const [name, column] of source.columns) {
      if (name === MINUTES_COLUMN || PEAK_NAMES.has(name)) continue;
      const mean = meanOf(column, steps, (step) => (WEIGHTED.has(name) ? (minutes[step - first] ?? 0) : 1));
      // A late sample must not replace the mean of the whole step.
      if (mean !== null) writableColumn(target, name)[at] ??= mean;
    }
    for (const { series, factor, minUnits } of KEPT_PEAKS) {
      const [name, peakName] = [USAGE_SERIES[series].stored.name, PEAK_COLUMNS[series]];
      const most = Math.max(
        ...steps.map((step) => columnOf(source, peakName)[step] ?? columnOf(source, name)[step] ?? 0),
      );
      if (most > Math.max(minUnits, factor * (columnOf(target, name)[at] ?? 0)))
        writableColumn(target, peakName)[at] ??= most;
    }
  }
}
