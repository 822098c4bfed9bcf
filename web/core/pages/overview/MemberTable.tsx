import { type ReactNode, lazy } from 'react';
import { RowTools } from '#web/core/components/slots.tsx';
import { type Column, SORT } from '#web/core/url/overview.ts';
import type { Sort } from '#web/lib/rows.ts';
import { LongTable } from '#web/ui/LongTable.tsx';
import { Suspense } from '#web/ui/Suspense.tsx';
import { columnDefsFor, nameOf, rowClassOf } from './member-columns.tsx';
import type { MemberRow } from './member-rows.ts';
import { type MemberRowSources, useMemberRows } from './useMemberRows.ts';

const DatabaseRolesHelp = lazy(async () => ({
  default: (await import('#web/core/components/DatabaseRolesHelp.tsx')).DatabaseRolesHelp,
}));

type MemberTableProps = MemberRowSources & {
  sort: Sort<Column | null>;
  onSort(sort: Sort<Column | null>): void;
};

/** So few rows scroll with the page, however low the window is. */
const FEW_ROWS = 10;

export function MemberTable({ sort, onSort, ...sources }: MemberTableProps) {
  const { columns, nowMs } = sources;
  const rows = useMemberRows(sources);
  return (
    <>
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
      {/* Not in the column's header, which narrow screens do not show. */}
      {columns.includes('database') && (
        <div className="flex min-h-7 shrink-0 items-center border-t border-line px-5 print:hidden">
          <Suspense failure={null}>
            <DatabaseRolesHelp />
          </Suspense>
        </div>
      )}
    </>
  );
}

const actionsCell = (row: MemberRow): ReactNode => <RowTools kind="member" name={nameOf(row)} />;
