import { useMemo } from 'react';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import { capitalize } from '~domain/text/clause.ts';
import type { InstanceStatistics } from '~wire/breakdown.ts';
import { USAGE_SERIES } from '~wire/usage-series.ts';
import { enumParam, sortParam, useParam } from '#web/core/url/param.ts';
import { type SortKey, sortRows } from '#web/lib/rows.ts';
import { formatUsage } from '#web/lib/text/usage-units.ts';
import { Choice } from '#web/ui/Choice.tsx';
import { LongTable } from '#web/ui/LongTable.tsx';
import type { TableColumn } from '#web/ui/TableRow.tsx';
import { SERIES, limitOf } from './usage-rows.ts';
import { InstanceName } from './UsageRowName.tsx';

type Row = InstanceStatistics & { key: string };
type Column = TableColumn<Row> & { keyOf(row: Row): SortKey };

const FIGURES = [...SERIES, 'processes'] as const;
const STATISTIC = enumParam('of', ['peak', 'mean']);
const COLUMNS: readonly string[] = ['name', ...FIGURES];
const SORT = sortParam('sort', COLUMNS, { column: 'cpuCores', descending: true }, FIGURES);

function figureColumn(name: (typeof FIGURES)[number], statistic: 'mean' | 'peak'): Column {
  const { label, unit } = USAGE_SERIES[name];
  const format = (amount: number): string => formatUsage(unit, amount);
  const other = statistic === 'mean' ? 'peak' : 'mean';
  return {
    label: capitalize(label),
    track: `minmax(6rem,${unit === 'cores' || unit === 'bytes' ? 1.5 : 1}fr)`,
    narrow: 'max-md:col-span-3',
    keyOf: ({ figures }) => figures[name]?.[statistic] ?? null,
    cell(row) {
      const [figure, limit] = [row.figures[name], limitOf(row, name)];
      return (
        <>
          <span className="block text-sm text-faint md:hidden">{capitalize(label)}</span>
          {figure === undefined ? (
            <span className="text-faint">not measured</span>
          ) : (
            format(figure[statistic])
          )}
          {figure && limit !== undefined && <span className="text-faint"> of {format(limit)}</span>}
          {figure && (
            <span className="block text-sm text-faint">
              {other} {format(figure[other])}
            </span>
          )}
        </>
      );
    },
  };
}

const LIMIT_NAMES = { cpu: 'CPU', memory: 'memory', processes: 'process' };

const describeLimits = ({ atLimit }: InstanceStatistics): string =>
  `Reached its ${atLimit.map((figure) => LIMIT_NAMES[figure]).join(' and ')} limit`;

const NAME: Column = {
  label: 'Instance',
  track: 'minmax(9rem,3.4fr)',
  narrow: 'max-md:col-span-6',
  keyOf: qualifiedName,
  cell: (row) => (
    <>
      <InstanceName instance={row} memberClass="font-normal md:block md:text-sm" />
      {row.atLimit.length > 0 && (
        <span className="block text-sm font-medium text-attention">{describeLimits(row)}</span>
      )}
    </>
  ),
};

/** Lists every instance that ran in the range, with its mean and its peak beside its limits. */
export function AllInstances({ all }: { all: readonly InstanceStatistics[] | undefined }) {
  const [[sort, setSort], [statistic, setStatistic]] = [useParam(SORT), useParam(STATISTIC)];
  const columnDefs = useMemo(
    (): Record<string, Column> => ({
      name: NAME,
      ...Object.fromEntries(FIGURES.map((name) => [name, figureColumn(name, statistic)])),
    }),
    [statistic],
  );
  const rows = useMemo(() => {
    // A deleted instance can have the name of its successor.
    const keyed = (all ?? []).map((each, index) => ({
      ...each,
      key: `${qualifiedName(each)} ${each.gone ? index : ''}`,
    }));
    return sortRows(keyed, (row) => columnDefs[sort.column]?.keyOf(row) ?? null, sort.descending);
  }, [all, sort, columnDefs]);
  if (all === undefined) return <p className="px-5 py-3 text-soft">Loading…</p>;
  return (
    <>
      <Choice
        label="Sort by"
        options={['peak', 'mean'] as const}
        labels={{ peak: 'Peaks', mean: 'Means' }}
        selected={statistic}
        onSelect={setStatistic}
        className="mx-5 my-2 w-fit"
      />
      <LongTable
        label="Usage of all instances"
        {...{ rows, columnDefs, sort }}
        keyOf={({ key }) => key}
        columns={COLUMNS}
        head="name"
        onSort={(column) => setSort(SORT.next(sort, column))}
        estimateHeightPx={(_row, stacked) => (stacked ? 270 : 53)}
        alwaysShowHeader
        scrollsPage
      />
    </>
  );
}
