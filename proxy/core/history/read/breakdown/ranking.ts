/** Finds the largest users of each chart, and chooses the instances that get a name. */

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

/** `leaders` has the largest user of each step. `unmeasured` are the instances without any value in the chart. */
export type RankedChart = ChartPeaks<InstanceShares> & {
  chart: BreakdownChart;
  noise: number;
  leaders: (StepLeader | null)[];
  unmeasured: InstanceShares[];
};

export function rankChart(
  steps: Steps,
  instances: readonly InstanceShares[],
  chart: BreakdownChart,
): RankedChart {
  const series = seriesOfChart(chart);
  const [totals, leaders] = [filled(steps, 0), filled<StepLeader | null>(steps, null)];
  const highest = filled(steps, 0);
  const [peaks, unmeasured]: [[InstanceShares, number][], InstanceShares[]] = [[], []];
  for (const instance of instances) {
    const columns = series.map((name) => instance.shares[name]?.values).filter((each) => each !== undefined);
    const { firstStep, values } = instance.measuredMs;
    let peak = 0;
    for (let at = 0, step = firstStep; at < values.length; at += 1, step += 1) {
      let value = 0;
      for (let column = 0; column < columns.length; column += 1) value += columns[column]?.[at] || 0;
      totals[step] = (totals[step] ?? 0) + value;
      peak = Math.max(peak, value);
      if (value <= (highest[step] ?? 0)) continue;
      highest[step] = value;
      leaders[step] = { instance, value };
    }
    if (columns.length === 0) unmeasured.push(instance);
    else peaks.push([instance, peak]);
  }
  const noise = Math.max(...series.map((name) => NOISE_LEVELS[USAGE_SERIES[name].unit]));
  return { chart, leaders, unmeasured, peaks, highestTotal: Math.max(...totals), noise };
}

/** A short peak hardly changes the mean of a step, so these charts are also ranked by single readings. */
const SERIES_WITH_PEAKS: Partial<Record<BreakdownChart, ShareSeries>> = {
  cpu: 'cpuCores',
  memory: 'memoryBytes',
};

/** A spike below this share of the chart's largest user is not worth a name. */
const MIN_SPIKE_SHARE = 0.1;

/** Ranks the instances by how far their highest reading exceeds their highest step. */
function rankSpikes({
  chart,
  peaks,
  leaders,
  highestTotal,
  noise,
}: RankedChart): ChartPeaks<InstanceShares>[] {
  const series = SERIES_WITH_PEAKS[chart];
  if (series === undefined) return [];
  const spikes = Array.from(peaks, ([each, peak]) => {
    const excess = (findPeak(each.history.tracks, series)?.value ?? 0) - peak;
    return [each, excess > peak / 2 ? excess : 0] as const;
  });
  const largest = Math.max(...leaders.map((leader) => leader?.value ?? 0));
  return [{ peaks: spikes, highestTotal, noise: Math.max(noise, MIN_SPIKE_SHARE * largest) }];
}

/** A cluster and a member use the same rule. Of equal instances, the first in `instances` is named. */
export async function rankInstances(
  steps: Steps,
  instances: readonly InstanceShares[],
): Promise<{ charts: RankedChart[]; named: InstanceShares[] }> {
  const charts: RankedChart[] = [];
  for (const chart of BREAKDOWN_CHARTS) charts.push(await inTurn(() => rankChart(steps, instances, chart)));
  const spikes = await inTurn(() => charts.flatMap(rankSpikes));
  return { charts, named: await inTurn(() => mostNotable([...charts, ...spikes], MAX_NAMED)) };
}
