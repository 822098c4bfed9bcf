/** Computes what each instance adds to the usage of a member or a cluster in each step. */

import { MINUTE_MS } from '#core/domain/time.ts';
import { isRunning } from '#core/history/usage-summary.ts';
import { mapInTurns } from '#core/util/take-turns.ts';
import type { UsageShare } from '#core/wire/breakdown.ts';
import { BREAKDOWN_CHARTS, seriesOfChart } from '#core/wire/usage-series.ts';
import { type StepValues, durationsIn, filled, forEachStep, valueAt } from './axis.ts';
import type { InstanceHistory } from './instance-histories.ts';
import type { BreakdownSources } from './sources.ts';
import { meansBySteps, measuredMsBySteps } from './tracks.ts';

export type ShareSeries = keyof UsageShare;

export const SHARE_SERIES = BREAKDOWN_CHARTS.flatMap(seriesOfChart);

/** `sum` is the integral of a series over the `measuredMs` in which it had a value. */
type Integral = { sum: number; measuredMs: number };

/** `values` are NaN in a step without a reading. */
type Share = StepValues & Integral;

export type InstanceShares = {
  history: InstanceHistory;
  measuredMs: StepValues;
  /** For how long the instance is known not to have run, since the first recorded step. */
  idleMs: number;
  /** Omits the series that were never measured. */
  shares: Partial<Record<ShareSeries, Share>>;
};

/** `runningMs` is from the instance's records, and `measuredMs` from its readings. */
type InstanceTimes = { history: InstanceHistory; measuredMs: StepValues; runningMs: StepValues };

export function integrate(means: StepValues, measuredMs: StepValues): Integral {
  const integral = { sum: 0, measuredMs: 0 };
  forEachStep(means, (mean, step) => {
    if (Number.isNaN(mean)) return;
    integral.sum += mean * valueAt(measuredMs, step);
    integral.measuredMs += valueAt(measuredMs, step);
  });
  return integral;
}

/**
 * Returns for how long each step was measured. The store says only for how long each instance was, so the instance that
 * ran longest shows how much is missing. Time in which it did not run counts as measured, or short jobs on an otherwise
 * idle member would fill their steps.
 */
function findRecordedMs({ steps, watchedMs, metric }: BreakdownSources, all: InstanceTimes[]): number[] {
  const [measured, running] = [filled(steps, 0), filled(steps, 0)];
  for (const { measuredMs, runningMs } of all) {
    forEachStep(measuredMs, (ms, step) => (measured[step] = Math.max(measured[step] ?? 0, ms)));
    forEachStep(runningMs, (ms, step) => (running[step] = Math.max(running[step] ?? 0, ms)));
  }
  const answered = metric('answered');
  return measured.map((measuredMs, step) => {
    const runningMs = running[step] ?? 0;
    if (measuredMs === 0 && (runningMs > 0 || !answered[step])) return 0;
    return Math.min(steps.stepMs, measuredMs + Math.max(0, (watchedMs[step] ?? 0) - runningMs));
  });
}

/**
 * Returns the shares of the instances that were measured, and for how long each step was. Only an instance's own
 * records show when it did not run, because the readings of other instances do not prove that its member was read.
 */
export async function computeShares(
  sources: BreakdownSources,
): Promise<{ instances: InstanceShares[]; recordedMs: number[] }> {
  const { steps, histories, watchedMs } = sources;
  const all = await mapInTurns(histories.byKey.values(), (history) => ({
    history,
    measuredMs: measuredMsBySteps(steps, history.tracks),
    runningMs: durationsIn(steps, history.placements.filter(isRunning)),
  }));
  const recordedMs = findRecordedMs(sources, all);
  const firstRecorded = recordedMs.findIndex((ms) => ms > 0);
  const watchedSince = watchedMs.map((ms, step) => (step < firstRecorded ? 0 : ms));
  const totalMs = watchedSince.reduce((sum, ms) => sum + ms, 0);

  const computeOne = ({ history, measuredMs, runningMs }: InstanceTimes): InstanceShares => {
    // The part of each step in which the instance ran, of the time in which that is known.
    const fractions = measuredMs.values.map((ms, index) => {
      const step = measuredMs.firstStep + index;
      const knownMs = ms + Math.max(0, (watchedMs[step] ?? 0) - valueAt(runningMs, step));
      return ms / Math.min(recordedMs[step] || steps.stepMs, knownMs);
    });
    const shares: InstanceShares['shares'] = {};
    for (const name of SHARE_SERIES) {
      const means = meansBySteps(steps, history.tracks, name);
      const { sum, measuredMs: ms } = integrate(means, measuredMs);
      if (ms === 0) continue;
      const { firstStep, values } = means;
      for (let at = 0; at < values.length; at += 1) values[at] = (values[at] ?? 0) * (fractions[at] ?? 0);
      shares[name] = { firstStep, values, sum, measuredMs: ms };
    }
    let expectedMs = 0;
    forEachStep(runningMs, (ms, step) => (expectedMs += Math.min(ms, watchedSince[step] ?? 0)));
    const ranMs = measuredMs.values.reduce((sum, ms) => sum + ms, 0);
    // Readings count in whole minutes, so the seconds before the first list of instances must not count either.
    const idleMinutes = Math.max(0, Math.floor((totalMs - Math.max(expectedMs, ranMs)) / MINUTE_MS));
    return { history, measuredMs, idleMs: idleMinutes * MINUTE_MS, shares };
  };
  const measured = all.filter(({ measuredMs }) => measuredMs.values.some((ms) => ms > 0));
  return { instances: await mapInTurns(measured, computeOne), recordedMs };
}
