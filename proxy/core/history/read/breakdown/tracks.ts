/** Reads the tracks of an instance in the steps of a breakdown, each of which spans whole steps of a summary. */

import { LIMITED_FIGURES, type LimitedFigure } from '#core/domain/resources/at-limit.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { Steps } from '#core/history/store.ts';
import { type InstanceSettings, MISSING, isAboutSize, unitOfSeries } from '#core/history/usage-summary.ts';
import type { StoredSeriesName } from '#core/wire/usage-series.ts';
import { type StepValues, stepAt } from './axis.ts';
import type { Track } from './instance-histories.ts';

/** Returns when the first step of the track begins. That can be before its summary does. */
const startOfTrack = ({ summary: { fromMs, stepMs }, stored }: Track): number =>
  (Math.floor(fromMs / stepMs) + stored.firstStep) * stepMs;

/** Returns a zero for each step that the tracks span. */
function zerosFor(steps: Steps, tracks: readonly Track[]): StepValues {
  let [firstStep, lastStep] = [Infinity, -1];
  for (const track of tracks) {
    const startMs = startOfTrack(track);
    firstStep = Math.min(firstStep, stepAt(steps, startMs));
    lastStep = Math.max(lastStep, stepAt(steps, startMs + (track.stored.length - 1) * track.summary.stepMs));
  }
  if (lastStep === -1) return { firstStep: 0, values: [] };
  return { firstStep, values: Array<number>(lastStep + 1 - firstStep).fill(0) };
}

/** Returns for how long the instance was measured while it ran. */
export function measuredMsBySteps(steps: Steps, tracks: readonly Track[]): StepValues {
  const { firstStep, values } = zerosFor(steps, tracks);
  for (const track of tracks) {
    const [{ minutes, stepMs }, { offset, length }, startMs] = [
      track.summary,
      track.stored,
      startOfTrack(track),
    ];
    for (let index = 0; index < length; index += 1) {
      const at = stepAt(steps, startMs + index * stepMs) - firstStep;
      values[at] = (values[at] ?? 0) + (minutes[offset + index] ?? 0) * MINUTE_MS;
    }
  }
  return { firstStep, values };
}

/** Returns the means over the time in which the series was measured, or NaN. They have the steps of `measuredMsBySteps`. */
export function meansBySteps(steps: Steps, tracks: readonly Track[], series: StoredSeriesName): StepValues {
  const { firstStep, values } = zerosFor(steps, tracks);
  const weights = values.slice();
  for (const track of tracks) {
    const { summary, stored } = track;
    const [means = [], startMs] = [summary.means[series], startOfTrack(track)];
    const minutes = isAboutSize(series) ? summary.sizeMinutes : summary.minutes;
    for (let index = 0; index < stored.length; index += 1) {
      const mean = means[stored.offset + index] ?? MISSING;
      if (mean === MISSING) continue;
      const weight = minutes[stored.offset + index] ?? 0;
      const at = stepAt(steps, startMs + index * summary.stepMs) - firstStep;
      values[at] = (values[at] ?? 0) + mean * weight;
      weights[at] = (weights[at] ?? 0) + weight;
    }
  }
  const unit = unitOfSeries(series);
  for (let at = 0; at < values.length; at += 1) values[at] = ((values[at] ?? 0) / (weights[at] ?? 0)) * unit;
  return { firstStep, values };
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

/** `ms` is for how long the instance is known to have been at a limit. The other fields describe the last time. */
export type ReachedLimit = {
  figure: LimitedFigure;
  ms: number;
  lastAtMs: number;
  limit: number;
  settings: InstanceSettings;
};

/** The Usage pages and the digest both take their limits from here. */
export function findReachedLimits(tracks: readonly Track[]): ReachedLimit[] {
  if (tracks.every(({ stored }) => stored.atLimit === undefined)) return [];
  return LIMITED_FIGURES.flatMap((figure) => {
    const times = tracks.flatMap(({ stored, summary }) => {
      const time = stored.atLimit?.[figure];
      const settings = time && summary.settings[time.settings];
      return time && settings ? { ...time, settings } : [];
    });
    const last = times.toSorted((a, b) => a.lastAtMs - b.lastAtMs).at(-1);
    return last ? { ...last, figure, ms: times.reduce((sum, { ms }) => sum + ms, 0) } : [];
  });
}
