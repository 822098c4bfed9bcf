import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import type { RecordedChange } from '~wire/change.ts';
import type { ClusterSnapshot, Member } from '~wire/snapshot.ts';
import { statusStripsQuery } from '#web/core/api/status-strips.ts';
import { RowTools } from '#web/core/components/slots.tsx';
import { useAt } from '#web/core/url/at.tsx';
import { type Column, SORT } from '#web/core/url/overview.ts';
import type { Sort } from '#web/lib/rows.ts';
import { LongTable } from '#web/ui/LongTable.tsx';
import { columnDefsFor, nameOf } from './member-columns.tsx';
import { type MemberRow, namesInstances, rowAgeOf, toRow } from './member-rows.ts';

type MemberTableProps = {
  snapshot: ClusterSnapshot;
  members: readonly Member[];
  changes: readonly RecordedChange[];
  columns: readonly Column[];
  sort: Sort<Column | null>;
  onSort(sort: Sort<Column | null>): void;
  nowMs: number;
};

/** How long a changed row stays highlighted. */
const HIGHLIGHT_MS = 5000;

/** So few rows scroll with the page, however low the window is. */
const FEW_ROWS = 10;

export function MemberTable({ snapshot, members, changes, columns, sort, onSort, nowMs }: MemberTableProps) {
  const changed = new Set(
    changes.filter(({ atMs }) => nowMs - atMs < HIGHLIGHT_MS).map(({ member }) => member),
  );
  const strips = useQuery({
    ...statusStripsQuery(snapshot.cluster.key, useAt()),
    enabled: columns.includes('history'),
  });
  const history = strips.data ?? (strips.isError ? null : undefined);
  const hasNames = namesInstances(snapshot);
  const rows = members.map((member): MemberRow => {
    const row = toRow(member, snapshot, nowMs);
    return {
      ...row,
      changed: changed.has(member.server_name),
      namesInstances: hasNames,
      history,
      age: rowAgeOf(row, columns),
    };
  });
  return (
    <LongTable
      label="Members"
      rows={rows}
      keyOf={nameOf}
      columns={columns}
      columnDefs={columnDefsFor(rows, columns)}
      head="name"
      nowMs={nowMs}
      rowClassName={rowClassOf}
      extraCells={actionsCell}
      sort={sort}
      onSort={(column) => onSort(SORT.next(sort, column))}
      estimateHeightPx={(_row, stacked) => (!stacked ? 35 : columns.includes('instances') ? 77 : 53)}
      linked
      className={rows.length <= FEW_ROWS ? 'max-h-none!' : 'md:max-h-[max(26rem,100dvh-10rem)]'}
    />
  );
}

const rowClassOf = ({ changed }: MemberRow): string => `steady-row ${changed ? 'just-changed' : ''}`;

const actionsCell = (row: MemberRow): ReactNode => <RowTools kind="member" name={nameOf(row)} />;
