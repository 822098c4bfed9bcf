/** Prepares the chart and the table of each pool. */

import { compareInstances, instanceId } from '~domain/instances/instance.ts';
import type { Holding, PoolBreakdown, StorageBreakdown } from '~wire/breakdown.ts';
import { timeAxisOf, valueAt } from '#web/core/components/charts/chart-data.ts';
import { OTHERS_COLOR, REST_COLOR, instanceColor } from '#web/core/components/charts/Swatch.tsx';
import { formatBytes } from '#web/lib/text/units.ts';
import type { ChartArea, ChartLine, ChartValue } from '#web/ui/Chart.tsx';

export type PoolInstance = PoolBreakdown['instances'][number];
export type PoolVolume = PoolBreakdown['volumes'][number];

type Holder =
  | { kind: 'instance'; instance: PoolInstance }
  | { kind: 'volume'; volume: PoolVolume }
  | { kind: 'others' | 'other-volumes'; count: number }
  | { kind: 'rest' };

/** A row of the table, and its area in the chart. */
export type HolderRow = Holder &
  ChartArea &
  Omit<Holding, 'sizes'> &
  Pick<PoolVolume, 'grewMost' | 'sizeAtMs' | 'sizeMeasure'>;

export type PoolHistory = {
  name: string;
  isShared: boolean;
  /** The instances and volumes, largest first, then the others and the rest. Empty if none has a size. */
  rows: HolderRow[];
  /** Empty if the sizes cannot be stacked. */
  areas: ChartArea[];
  lines: [used: ChartLine];
  hasValues: boolean;
  atLeast: number;
  unsized: number;
  unsizedVolumes: number;
  areVolumesDenied: boolean;
  /** True if the sizes begin after the start of the range. */
  isPartlySized: boolean;
};

export type StorageHistory = { timesMs: number[]; stepMs: number; pools: PoolHistory[] };

const isNumber = (value: unknown): value is number => typeof value === 'number';

function holdersOf(pool: PoolBreakdown): (Holder & Holding & Omit<ChartArea, 'values'>)[] {
  const { instances, others, volumes, otherVolumes, rest } = pool;
  const named = [
    // Colors go by name, so that they stay when one instance outgrows another.
    ...instances
      .toSorted(compareInstances)
      .map((instance) => ({ ...instance, kind: 'instance' as const, instance })),
    ...volumes.map((volume) => ({ ...volume, kind: 'volume' as const, volume })),
  ]
    .map((holder, index) => ({
      ...holder,
      // A new instance can have the name of a deleted one.
      key: `${holder.kind} ${instanceId(holder)}${holder.gone === undefined ? '' : ` ${index}`}`,
      color: instanceColor(index),
    }))
    // Sizes are never negative, so an unknown one comes last.
    .toSorted((a, b) => (b.sizeBytes ?? -1) - (a.sizeBytes ?? -1));
  const sums = [
    { kind: 'others' as const, ...others },
    { kind: 'other-volumes' as const, ...otherVolumes },
  ].flatMap((sum) => (sum.count === 0 ? [] : { ...sum, key: sum.kind, color: OTHERS_COLOR }));
  return [
    ...named,
    ...sums,
    ...(rest === null ? [] : [{ kind: 'rest' as const, key: 'rest', color: REST_COLOR, ...rest }]),
  ];
}

/** All pools share one time axis. `everyMs` is the interval at which they are read. */
export function storageHistoryOf(breakdown: StorageBreakdown, everyMs: number): StorageHistory {
  const { fromMs, stepMs } = breakdown;
  const columns = breakdown.pools.flatMap(({ usedBytes, instances, volumes }) => [
    usedBytes,
    ...[...instances, ...volumes].map(({ sizes }) => sizes),
  ]);
  const axis = timeAxisOf(breakdown, columns, []);
  // Old history can have a single step in a short range. It needs a second point to have a width.
  const isOneStep = axis.timesMs.length === 1;
  const timesMs = isOneStep ? [fromMs, Math.max(breakdown.nowMs, fromMs + 1)] : axis.timesMs;
  const lineOf = (column: Holding['sizes']): ChartValue[] =>
    isOneStep ? [...column, ...column] : axis.lineOf(column, everyMs);
  const pools = breakdown.pools.map((pool): PoolHistory => {
    const { name, isShared, unsized, unsizedVolumes, usedBytes, totalBytes, instances, volumes } = pool;
    const rows = holdersOf(pool).map(({ sizes, ...holder }): HolderRow => {
      const line = lineOf(sizes);
      return { ...holder, values: line.map((_, index) => valueAt(line, index)) };
    });
    const firstSized = usedBytes.findIndex((_, step) =>
      [...instances, ...volumes].some(({ sizes }) => isNumber(sizes[step])),
    );
    const peak = Math.max(0, ...usedBytes.filter(isNumber));
    return {
      name,
      isShared,
      unsized,
      unsizedVolumes,
      areVolumesDenied: pool.areVolumesDenied === true,
      rows,
      areas: pool.rest === null ? [] : rows,
      lines: [
        {
          label: 'used',
          values: lineOf(usedBytes),
          color: '--color-soft',
          filled: pool.rest === null,
        },
      ],
      hasValues: usedBytes.some(isNumber),
      // The capacity of a mostly empty pool would flatten its areas.
      atLeast: totalBytes !== null && peak >= totalBytes / 2 ? totalBytes : 1024,
      // The first step of a range is incomplete, and may have no reading.
      isPartlySized: firstSized > 1,
    };
  });
  return { timesMs, stepMs, pools };
}

/** Formats a change of size, such as `+9.00 GiB`. */
export const formatGrowth = (bytes: number): string =>
  Math.round(bytes) === 0 ? '0' : `${bytes > 0 ? '+' : '−'}${formatBytes(Math.abs(bytes))}`;
