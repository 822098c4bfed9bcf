import { useMemo } from 'react';
import { Timestamp } from '../../../components/Timestamp.tsx';
import { DataTable } from '../../../ui/DataTable.tsx';
import { useMember } from '../member-context.tsx';
import { type MemberChart, valueAt } from './member-charts.ts';

export function ChartTable({ chart, timesMs }: { chart: MemberChart; timesMs: readonly number[] }) {
  const { nowMs } = useMember();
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
