/** Reads the tracks of an instance in the steps of a breakdown, each of which spans whole steps of a summary. */

import { LIMITED_FIGURES, type LimitedFigure, haveSameLimit } from '#core/domain/resources/at-limit.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { Steps } from '#core/history/store.ts';
import {
  type InstanceSettings,
  MISSING,
  type TimeAtLimit,
  addTimes,
  isAboutSize,
  unitOfSeries,
} from '#core/history/usage-summary.ts';
import type { StoredSeriesName } from '#core/wire/usage-series.ts';
import { type StepValues, startOfStep, stepAt } from './axis.ts';
import type { Track } from './instance-histories.ts';

/** Returns the steps that the tracks span. */
function findSpan(steps: Steps, tracks: readonly Track[]): { firstStep: number; length: number } {
  let [fromMs, toMs] = [Infinity, -Infinity];
  for (const track of tracks) {
    fromMs = Math.min(fromMs, track.fromMs);
    toMs = Math.max(toMs, track.toMs);
  }
  if (tracks.length === 0) return { firstStep: 0, length: 0 };
  const firstStep = stepAt(steps, fromMs);
  return { firstStep, length: stepAt(steps, toMs - 1) + 1 - firstStep };
}

/** `weights` are the minutes in which the series had a reading, or any series if it is null. `sums` are weighted by them. */
function addUp(
  steps: Steps,
  tracks: readonly Track[],
  series: StoredSeriesName | null,
): { firstStep: number; sums: number[]; weights: number[] } {
  const { firstStep, length } = findSpan(steps, tracks);
  const [sums, weights] = [Array<number>(length).fill(0), Array<number>(length).fill(0)];
  const startMs = startOfStep(steps, firstStep);
  for (const { summary, offset, fromMs, toMs } of tracks) {
    const minutes = series !== null && isAboutSize(series) ? summary.sizeMinutes : summary.minutes;
    const means = series === null ? minutes : (summary.means[series] ?? []);
    let at = Math.floor((fromMs - startMs) / steps.stepMs);
    let nextStepMs = startMs + (at + 1) * steps.stepMs;
    for (let atMs = fromMs, index = offset; atMs < toMs; atMs += summary.stepMs, index += 1) {
      if (atMs >= nextStepMs) {
        at += 1;
        nextStepMs += steps.stepMs;
      }
      const mean = means[index] ?? MISSING;
      if (mean === MISSING) continue;
      const weight = minutes[index] ?? 0;
      sums[at] = (sums[at] ?? 0) + mean * weight;
      weights[at] = (weights[at] ?? 0) + weight;
    }
  }
  return { firstStep, sums, weights };
}

/** Returns for how long the instance was measured while it ran. */
export function measuredMsBySteps(steps: Steps, tracks: readonly Track[]): StepValues {
  const { firstStep, weights } = addUp(steps, tracks, null);
  return { firstStep, values: weights.map((minutes) => minutes * MINUTE_MS) };
}

/** Returns the means over the time in which the series was measured, or NaN. They have the steps of `measuredMsBySteps`. */
export function meansBySteps(steps: Steps, tracks: readonly Track[], series: StoredSeriesName): StepValues {
  const { firstStep, sums, weights } = addUp(steps, tracks, series);
  const unit = unitOfSeries(series);
  for (let at = 0; at < sums.length; at += 1) sums[at] = ((sums[at] ?? 0) / (weights[at] ?? 0)) * unit;
  return { firstStep, values: sums };
}

/** Sets each step of `isRead` in which the track has a value of the series. */
export function markReadSteps(steps: Steps, track: Track, series: StoredSeriesName, isRead: boolean[]): void {
  const { summary, fromMs, toMs, offset } = track;
  const means = summary.means[series] ?? [];
  for (let atMs = fromMs, index = offset; atMs < toMs; atMs += summary.stepMs, index += 1)
    if ((means[index] ?? MISSING) !== MISSING) isRead[stepAt(steps, atMs)] = true;
}

/** `atMs` is the start of the stored step. It is known only for CPU and memory. */
export type Peak = { value: number; atMs: number };

/** Returns the highest stored value, which the mean of a step can hide. */
export function findPeak(tracks: readonly Track[], series: StoredSeriesName): Peak | undefined {
  let [units, atMs] = [MISSING, 0];
  for (const { summary, index } of tracks) {
    const peak = summary.peaks[series]?.[index] ?? MISSING;
    if (peak <= units) continue;
    units = peak;
    atMs = summary.fromMs + (summary.peakMinutes[series]?.[index] ?? 0) * MINUTE_MS;
  }
  return units === MISSING ? undefined : { value: units * unitOfSeries(series), atMs };
}

export type ReachedLimit = Omit<TimeAtLimit, 'settings'> & { settings: InstanceSettings };

/** Returns one entry for each limit that a figure has had. The Usage pages and the digest both take them from here. */
export function findReachedLimits(tracks: readonly Track[]): ReachedLimit[] {
  const reached: ReachedLimit[] = [];
  for (const { stored, summary } of tracks)
    for (const time of stored.atLimit?.toSorted((a, b) => a.lastAtMs - b.lastAtMs) ?? []) {
      const settings = summary.settings[time.settings];
      if (settings === undefined) continue;
      const index = reached.findIndex(
        (each) => each.figure === time.figure && haveSameLimit(time.figure, each.settings, settings),
      );
      reached[index === -1 ? reached.length : index] = addTimes(reached[index], { ...time, settings });
    }
  return reached;
}

export const listFigures = (limits: readonly ReachedLimit[]): LimitedFigure[] =>
  LIMITED_FIGURES.filter((figure) => limits.some((each) => each.figure === figure));
