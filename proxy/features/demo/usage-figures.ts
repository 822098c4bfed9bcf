/** Derives the past of every declared series from the simulator, which knows each by its name in the metrics. */

import { instanceId } from '#core/domain/instances/instance.ts';
import type { InstanceCounters } from '#core/lxd/read/metrics.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import {
  FIGURE_SERIES,
  type FigureSeriesName,
  type FigureValues,
  type UsageSeries,
  byFigureSeries,
} from '#core/wire/usage-series.ts';
import type { Curve, Instance } from '#sim/instances/instance.ts';
import { isMeasured, rootDiskBytes } from '#sim/instances/root-disk.ts';
import { seriesByDevice } from '#sim/instances/series-devices.ts';
import { SERIES, type SeriesName, seededSeries, seriesNames } from '#sim/instances/series.ts';
import type { Cluster } from '#sim/request.ts';

export type PastFigures = {
  /** Returns the means of a running instance. */
  running(instance: InstanceRef, fromMs: number, toMs: number): FigureValues;
  /** Returns what remains known while an instance is stopped. */
  stopped(instance: InstanceRef, atMs: number): FigureValues;
  /** Returns the series as the parser of the metrics would have read them. */
  counters(instance: InstanceRef, atMs: number): Pick<InstanceCounters, 'series' | 'isVm'>;
};

function simulatedSeriesOf(name: FigureSeriesName, { type }: Instance): SeriesName | undefined {
  const { source }: UsageSeries = FIGURE_SERIES[name];
  if (typeof source === 'string' || (source.only === 'containers' && type !== 'container')) return undefined;
  return seriesNames.find((each) => SERIES[each].family === source.metric);
}

export function createPastFigures(cluster: Pick<Cluster, 'instances' | 'pools' | 'seed'>): PastFigures {
  const { instances, pools, seed } = cluster;
  const curveOf = (name: FigureSeriesName, instance: Instance): Curve | undefined => {
    const series = simulatedSeriesOf(name, instance);
    if (series !== undefined) return seededSeries(instance, seed, series);
    const hasSize =
      FIGURE_SERIES[name].source === 'volume' && isMeasured(instance, pools.find(instance.pool)?.driver);
    return hasSize ? (_, toMs) => rootDiskBytes(instance, seed, toMs) : undefined;
  };
  const curves = new Map(
    instances.list().map((each) => [instanceId(each), byFigureSeries((name) => curveOf(name, each))]),
  );
  return {
    running(instance, fromMs, toMs) {
      const own = curves.get(instanceId(instance));
      return byFigureSeries((name) => own?.[name]?.(fromMs, toMs));
    },
    stopped(instance, atMs) {
      const own = curves.get(instanceId(instance));
      return byFigureSeries((name) =>
        FIGURE_SERIES[name].source === 'volume' ? own?.[name]?.(atMs, atMs) : undefined,
      );
    },
    counters({ project, name }, atMs) {
      const instance = instances.find(project, name);
      if (instance === undefined) return {};
      const series = byFigureSeries((each) => {
        const simulated = simulatedSeriesOf(each, instance);
        const lines = simulated && seriesByDevice(instance, simulated, cluster, atMs);
        return lines && new Map(lines.filter(([device]) => device !== 'lo'));
      });
      return { series, ...(instance.type === 'virtual-machine' && { isVm: true }) };
    },
  };
}
