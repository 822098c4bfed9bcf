/** Prepares the chart and the table of each pool. */

import { compareInstances, instanceId } from '~domain/instances/instance.ts';
import type { Holding, PoolBreakdown, StorageBreakdown } from '~wire/breakdown.ts';
import { timeAxisOf, valueAt } from '#web/core/components/charts/chart-data.ts';
import { OTHERS_COLOR, REST_COLOR, instanceColor } from '#web/core/components/charts/Swatch.tsx';
import { formatBytes } from '#web/lib/text/units.ts';
import type { ChartArea, ChartLine, ChartValue } from '#web/ui/Chart.tsx';

export type PoolInstance = PoolBreakdown['instances'][number];

type Holder =
  | { kind: 'instance'; instance: PoolInstance }
  | { kind: 'others'; count: number }
  | { kind: 'rest' };

/** A row of the table, and its area in the chart. */
export type HolderRow = Holder & ChartArea & Omit<Holding, 'sizes'>;

export type PoolHistory = {
  name: string;
  isShared: boolean;
  /** The instances, largest first, then their sum and the rest. Empty if no instance has a size. */
  rows: HolderRow[];
  /** Empty if the sizes cannot be stacked. */
  areas: ChartArea[];
  lines: [used: ChartLine];
  hasValues: boolean;
  atLeast: number;
  unsized: number;
  /** The key of the instance that grew most, if any grew. */
  grewMost: string | null;
  /** True if the sizes begin after the start of the range. */
  isPartlySized: boolean;
};

export type StorageHistory = { timesMs: number[]; stepMs: number; pools: PoolHistory[] };

const isNumber = (value: unknown): value is number => typeof value === 'number';

function holdersOf({
  instances,
  others,
  rest,
}: PoolBreakdown): (Holder & Holding & Omit<ChartArea, 'values'>)[] {
  const named = instances
    // Colors go by name, so that they stay when one instance outgrows another.
    .toSorted(compareInstances)
    .map((instance, index) => {
      const { sizes, sizeBytes, growthBytes, gone } = instance;
      // A new instance can have the name of a deleted one.
      const key = gone === undefined ? instanceId(instance) : `${instanceId(instance)} ${index}`;
      return {
        kind: 'instance' as const,
        instance,
        key,
        color: instanceColor(index),
        sizes,
        sizeBytes,
        growthBytes,
      };
    })
    // Sizes are never negative, so an unknown one comes last.
    .toSorted((a, b) => (b.sizeBytes ?? -1) - (a.sizeBytes ?? -1));
  return [
    ...named,
    ...(others.count === 0
      ? []
      : [{ kind: 'others' as const, key: 'others', color: OTHERS_COLOR, ...others }]),
    ...(rest === null ? [] : [{ kind: 'rest' as const, key: 'rest', color: REST_COLOR, ...rest }]),
  ];
}

/** All pools share one time axis. `everyMs` is the interval at which they are read. */
export function storageHistoryOf(breakdown: StorageBreakdown, everyMs: number): StorageHistory {
  const { fromMs, stepMs } = breakdown;
  const columns = breakdown.pools.flatMap(({ usedBytes, instances }) => [
    usedBytes,
    ...instances.map(({ sizes }) => sizes),
  ]);
  const axis = timeAxisOf(breakdown, columns, []);
  // Old history can have a single step in a short range. It needs a second point to have a width.
  const isOneStep = axis.timesMs.length === 1;
  const timesMs = isOneStep ? [fromMs, Math.max(breakdown.nowMs, fromMs + 1)] : axis.timesMs;
  const lineOf = (column: Holding['sizes']): ChartValue[] =>
    isOneStep ? [...column, ...column] : axis.lineOf(column, everyMs);
  const pools = breakdown.pools.map((pool): PoolHistory => {
    const { name, isShared, unsized, usedBytes, totalBytes, instances } = pool;
    const rows = holdersOf(pool).map(({ sizes, ...holder }): HolderRow => {
      const line = lineOf(sizes);
      return { ...holder, values: line.map((_, index) => valueAt(line, index)) };
    });
    const growths = rows.map((row) => (row.kind === 'instance' ? (row.growthBytes ?? 0) : 0));
    const most = Math.max(0, ...growths);
    const firstSized = usedBytes.findIndex((_, step) => instances.some(({ sizes }) => isNumber(sizes[step])));
    const peak = Math.max(0, ...usedBytes.filter(isNumber));
    return {
      name,
      isShared,
      unsized,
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
      grewMost: most > 0 ? (rows[growths.indexOf(most)]?.key ?? null) : null,
      // The first step of a range is incomplete, and may have no reading.
      isPartlySized: firstSized > 1,
    };
  });
  return { timesMs, stepMs, pools };
}

/** Formats a change of size, such as `+9.00 GiB`. */
export const formatGrowth = (bytes: number): string =>
  Math.round(bytes) === 0 ? '0' : `${bytes > 0 ? '+' : '−'}${formatBytes(Math.abs(bytes))}`;
