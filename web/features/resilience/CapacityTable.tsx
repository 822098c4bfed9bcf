import { useMemo } from 'react';
import type { MemberCapacity } from '~features/resilience/wire/resilience.ts';
import { MemberLink } from '#web/core/components/MemberLink.tsx';
import { formatBytes } from '#web/lib/text/units.ts';
import { type DataColumn, DataTable } from '#web/ui/DataTable.tsx';
import { LongTable } from '#web/ui/LongTable.tsx';
import type { TableColumn } from '#web/ui/TableRow.tsx';
import { INSTANCE_NAME_COLUMNS } from './ScenarioImpact.tsx';

type Row = MemberCapacity['instances'][number] & { member: string };

const bytesOrUnknown = (bytes: number | null): string => (bytes === null ? 'Unknown' : formatBytes(bytes));

const MEMBER_COLUMNS: readonly DataColumn<MemberCapacity>[] = [
  { head: 'Member', cell: ({ member }) => <MemberLink name={member} className="whitespace-nowrap" /> },
  { head: 'Physical', numeric: true, cell: ({ totalBytes }) => bytesOrUnknown(totalBytes) },
  { head: 'Committed', numeric: true, cell: ({ committedBytes }) => bytesOrUnknown(committedBytes) },
  { head: 'Used', numeric: true, cell: ({ usedBytes }) => bytesOrUnknown(usedBytes) },
];

const BASES = { limit: 'Limit', default: 'Default limit', usage: 'Usage, no limit', unknown: 'No limit' };
const COLUMNS = ['name', 'project', 'member', 'memory', 'basis'] as const;
const column = (label: string, cell: TableColumn<Row>['cell']): TableColumn<Row> => ({
  label,
  track: 'minmax(6rem,1fr)',
  narrow: 'max-md:col-span-3',
  cell,
});
const COLUMN_DEFS = {
  ...INSTANCE_NAME_COLUMNS,
  memory: column('Committed', ({ bytes }) => bytesOrUnknown(bytes)),
  basis: column('Basis', ({ basis }) => BASES[basis]),
};

const keyOf = ({ project, name }: Row): string => `${project}/${name}`;
const estimateHeightPx = (_: Row, stacked: boolean): number => (stacked ? 85 : 35);

/** The data of the capacity chart. */
export function CapacityTable({ capacity }: { capacity: readonly MemberCapacity[] }) {
  const rows = useMemo(
    () => capacity.flatMap(({ member, instances }) => instances.map((instance) => ({ ...instance, member }))),
    [capacity],
  );
  return (
    <>
      <DataTable
        label="Memory by member"
        columns={MEMBER_COLUMNS}
        rows={capacity}
        keyOf={({ member }) => member}
        initialRows={20}
      />
      {rows.length > 0 && (
        <LongTable
          label="Memory by instance"
          rows={rows}
          keyOf={keyOf}
          columns={COLUMNS}
          columnDefs={COLUMN_DEFS}
          head="name"
          estimateHeightPx={estimateHeightPx}
          className="border-t border-line"
        />
      )}
    </>
  );
}
