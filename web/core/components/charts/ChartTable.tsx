import { useMemo } from 'react';
import { DataTable } from '#web/ui/DataTable.tsx';
import { Timestamp } from '../time/Timestamp.tsx';
import { type ChartData, valueAt } from './chart-data.ts';

type ChartTableProps = { chart: ChartData; timesMs: readonly number[]; nowMs: number };

export function ChartTable({ chart, timesMs, nowMs }: ChartTableProps) {
  const steps = useMemo(() => timesMs.map((atMs, index) => ({ atMs, index })).toReversed(), [timesMs]);
  return (
    <DataTable
      label={`${chart.title}, newest first`}
      rows={steps}
      keyOf={({ atMs }) => String(atMs)}
      initialRows={60}
      className="h-48 rounded-sm border border-line text-sm"
      columns={[
        { head: 'Time', cell: ({ atMs }) => <Timestamp atMs={atMs} nowMs={nowMs} /> },
        ...chart.lines.map(({ label, values }) => ({
          head: label,
          numeric: true,
          cell({ index }: (typeof steps)[number]) {
            const value = valueAt(values, index);
            return value === null ? '–' : chart.format(value);
          },
        })),
      ]}
    />
  );
}
