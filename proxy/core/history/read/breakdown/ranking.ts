/** Finds the largest users of each chart, and chooses the instances that get a name. */

import { compareInstances } from '#core/domain/instances/instance.ts';
import { type ChartPeaks, mostNotable } from '#core/domain/resources/notable.ts';
import type { Steps } from '#core/history/store.ts';
import { inTurn } from '#core/util/take-turns.ts';
import { MAX_NAMED } from '#core/wire/breakdown.ts';
import {
  BREAKDOWN_CHARTS,
  type BreakdownChart,
  NOISE_LEVELS,
  USAGE_SERIES,
  seriesOfChart,
} from '#core/wire/usage-series.ts';
import { filled } from './axis.ts';
import type { InstanceShares, ShareSeries } from './shares.ts';
import { findPeak } from './tracks.ts';

type StepLeader = { instance: InstanceShares; value: number };

/** `peaks` omits the instances without any value in the chart. `leaders` has the largest user of each step. */
export type RankedChart = ChartPeaks<InstanceShares> & {
  chart: BreakdownChart;
  noise: number;
  leaders: (StepLeader | null)[];
};

function rankChart(steps: Steps, instances: readonly InstanceShares[], chart: BreakdownChart): RankedChart {
  const series = seriesOfChart(chart);
  const [totals, leaders] = [filled(steps, 0), filled<StepLeader | null>(steps, null)];
  const peaks = new Map<InstanceShares, number>();
  for (const instance of instances) {
    const shares = series.map((name) => instance.shares[name]).filter((share) => share !== undefined);
    if (shares.length === 0) continue;
    const { firstStep, values } = instance.measuredMs;
    let peak = 0;
    for (let at = 0; at < values.length; at += 1) {
      let value = 0;
      for (const share of shares) value += share.values[at] || 0;
      const step = firstStep + at;
      totals[step] = (totals[step] ?? 0) + value;
      if (value > peak) peak = value;
      if (value > (leaders[step]?.value ?? 0)) leaders[step] = { instance, value };
    }
    peaks.set(instance, peak);
  }
  const noise = Math.max(...series.map((name) => NOISE_LEVELS[USAGE_SERIES[name].unit]));
  return { chart, leaders, peaks, highestTotal: Math.max(...totals), noise };
}

/** A short peak hardly changes the mean of a step, so these charts are also ranked by single readings. */
const SERIES_WITH_PEAKS: Partial<Record<BreakdownChart, ShareSeries>> = {
  cpu: 'cpuCores',
  memory: 'memoryBytes',
};

function rankReadings({ chart, peaks, highestTotal, noise }: RankedChart): ChartPeaks<InstanceShares>[] {
  const series = SERIES_WITH_PEAKS[chart];
  if (series === undefined) return [];
  const readings = new Map<InstanceShares, number>();
  for (const instance of peaks.keys())
    readings.set(instance, findPeak(instance.history.tracks, series)?.value ?? 0);
  return [{ peaks: readings, highestTotal, noise }];
}

export const byName = (a: InstanceShares, b: InstanceShares): number =>
  compareInstances(a.history.ref, b.history.ref);

/** A cluster and a member use the same rule. Of equal instances, the first in `instances` is named. */
export async function rankInstances(
  steps: Steps,
  instances: readonly InstanceShares[],
): Promise<{ charts: RankedChart[]; named: InstanceShares[] }> {
  const charts: RankedChart[] = [];
  for (const chart of BREAKDOWN_CHARTS) charts.push(await inTurn(() => rankChart(steps, instances, chart)));
  const byReadings = await inTurn(() => charts.flatMap(rankReadings));
  return { charts, named: await inTurn(() => mostNotable([...charts, ...byReadings], MAX_NAMED)) };
}
