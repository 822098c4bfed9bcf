import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { totalInstances } from '~domain/instances/instance.ts';
import type { RecordedChange } from '~wire/change.ts';
import type { ClusterSnapshot, Member } from '~wire/snapshot.ts';
import type { Sort } from '../../../lib/rows.ts';
import { LongTable } from '../../../ui/LongTable.tsx';
import { statusStripsQuery } from '../../api/status-strips.ts';
import { RowTools } from '../../components/slots.tsx';
import { useAt } from '../../url/at.tsx';
import { type Column, SORT } from '../../url/overview.ts';
import { columnDefsFor, nameOf } from './member-columns.tsx';
import { type MemberRow, toRow } from './member-rows.ts';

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

/** A longer list would be too large to load again after every change. */
const MAX_NAMED_INSTANCES = 500;

export function MemberTable({ snapshot, members, changes, columns, sort, onSort, nowMs }: MemberTableProps) {
  const changed = new Set(
    changes.filter(({ atMs }) => nowMs - atMs < HIGHLIGHT_MS).map(({ member }) => member),
  );
  const strips = useQuery({
    ...statusStripsQuery(snapshot.cluster.key, useAt()),
    enabled: columns.includes('history'),
  });
  const history = strips.data ?? (strips.isError ? null : undefined);
  const instances = snapshot.members
    .flatMap(({ vitals }) => vitals.instances ?? [])
    .reduce((sum, counts) => sum + totalInstances(counts), 0);
  const rows = members.map((member): MemberRow => ({
    ...toRow(member, snapshot, nowMs),
    changed: changed.has(member.server_name),
    namesInstances: instances <= MAX_NAMED_INSTANCES,
    history,
  }));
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
      className="md:max-h-[max(26rem,100dvh-10rem)]"
    />
  );
}

const rowClassOf = ({ changed, unreachable }: MemberRow): string =>
  `compact-row ${changed ? 'just-changed' : ''} ${unreachable ? 'down-row' : ''}`;

const actionsCell = (row: MemberRow): ReactNode => <RowTools kind="member" name={nameOf(row)} />;
