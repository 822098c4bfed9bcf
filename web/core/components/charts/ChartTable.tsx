import { useMemo } from 'react';
import { DataTable } from '#web/ui/DataTable.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { Timestamp } from '../time/Timestamp.tsx';
import { type ChartData, type LabeledMark, describeMarks, valueAt } from './chart-data.ts';

type ChartTableProps = {
  chart: ChartData;
  timesMs: readonly number[];
  marks: readonly LabeledMark[];
  nowMs: number;
};

export function ChartTable({ chart, timesMs, marks, nowMs }: ChartTableProps) {
  const steps = useMemo(() => timesMs.map((atMs, index) => ({ atMs, index })).toReversed(), [timesMs]);
  const events = {
    head: 'Events',
    cell: ({ index }: (typeof steps)[number]) => (
      <UntrustedText text={describeMarks(marks, timesMs, index)} />
    ),
  };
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
        ...(marks.length > 0 ? [events] : []),
      ]}
    />
  );
}
