/** Computes the series of an instance that the table declares, from its metrics and its state. */

import { type ByDevice, currentNics, totalOfDisks, totalOfNics } from '#core/domain/resources/own-devices.ts';
import type { InstanceCounters } from '#core/lxd/read/metrics.ts';
import type { Inspection } from '#core/wire/inspection.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import {
  FIGURE_SERIES,
  type FigureSeriesName,
  type FigureValues,
  type UsageSeries,
  byFigureSeries,
} from '#core/wire/usage-series.ts';

export type FigureInput = {
  /** As the server reported them, with every file system. */
  counters: InstanceCounters;
  /** The previous reading, if a rate can be computed from it. */
  previous: { counters: InstanceCounters; elapsedMs: number } | undefined;
  instance: MonitoredInstance | undefined;
  inspection: Inspection;
  sizeBytes: number | undefined;
  /** That of its root disk's pool. Incus omits a file system that has the figures of the pool. */
  driver?: string | undefined;
};

/** ZFS does its I/O outside the container's cgroup. See issue 4275 of openzfs/zfs. */
export const hasIoHiddenByZfs = ({ isVm, rootDisk }: InstanceCounters): boolean =>
  isVm !== true && rootDisk?.type === 'zfs';

/** A restart resets the counters, and a VM's agent reports other devices than QEMU does. */
const isSameRun = (before: InstanceCounters, after: InstanceCounters): boolean =>
  before.startedAtMs === after.startedAtMs &&
  before.isHostSide === after.isHostSide &&
  (after.cpuSeconds ?? 0) >= (before.cpuSeconds ?? 0);

/** Omits a device that is new or was reset, because the start of its count is unknown. */
function ratesOf(name: FigureSeriesName, { counters, previous }: FigureInput): ByDevice {
  if (previous === undefined || !isSameRun(previous.counters, counters)) return new Map();
  const rates = new Map<string, number>();
  for (const [device, total] of counters.series?.[name] ?? []) {
    const before = previous.counters.series?.[name]?.get(device);
    if (before !== undefined && total >= before)
      rates.set(device, ((total - before) * 1000) / previous.elapsedMs);
  }
  return rates;
}

function valueOf(name: FigureSeriesName, input: FigureInput): number | undefined {
  const { source, kind }: UsageSeries = FIGURE_SERIES[name];
  const { counters, instance, inspection } = input;
  if (typeof source === 'string') return input.sizeBytes;
  const reported = counters.series?.[name];
  const isMeaningless =
    (source.only === 'containers' && counters.isVm) || (source.only === 'guests' && counters.isHostSide);
  if (reported === undefined || isMeaningless) return undefined;
  const figures = kind === 'rate' ? ratesOf(name, input) : reported;
  if (source.per === undefined) return figures.get('');
  if (source.per === 'nic') return totalOfNics(figures, currentNics(reported, inspection.nics, instance));
  if (hasIoHiddenByZfs(counters)) return undefined;
  return totalOfDisks(
    figures,
    counters.isVm !== true && (counters.rootDisk?.type ?? input.driver) === 'btrfs',
  );
}

/** A rate is a mean over an interval that is only known to a second, so further digits would be noise. */
const rounded = (name: FigureSeriesName, value: number): number =>
  FIGURE_SERIES[name].kind === 'rate' ? Number(value.toPrecision(3)) : value;

export const figuresOf = (input: FigureInput): FigureValues =>
  byFigureSeries((name) => {
    const value = valueOf(name, input);
    return value === undefined ? undefined : rounded(name, value);
  });
