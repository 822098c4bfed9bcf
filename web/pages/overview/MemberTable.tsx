import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import type { RecordedChange } from '~wire/change.ts';
import type { ClusterSnapshot, Member } from '~wire/snapshot.ts';
import { statusStripsQuery } from '../../api/status-strips.ts';
import { LazyActions } from '../../components/LazyActions.tsx';
import { Timestamp } from '../../components/Timestamp.tsx';
import type { Sort } from '../../lib/rows.ts';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { LongTable } from '../../ui/LongTable.tsx';
import { useAt } from '../../url/at.tsx';
import { type Column, SORT } from '../../url/overview.ts';
import { LATENCY_ONLY_COLUMN_DEFS, MEMBER_COLUMN_DEFS, showsOnlyLatency } from './member-columns.tsx';
import { isExactReadTime } from '../../lib/read-time.ts';
import { type MemberRow, detailLinesOf, lastReadAtMs, toRow } from './member-rows.ts';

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

export function MemberTable({ snapshot, members, changes, columns, sort, onSort, nowMs }: MemberTableProps) {
  const changed = new Set(
    changes.filter(({ atMs }) => nowMs - atMs < HIGHLIGHT_MS).map(({ member }) => member),
  );
  const strips = useQuery({
    ...statusStripsQuery(snapshot.cluster.key, useAt()),
    enabled: columns.includes('history'),
  });
  const history = strips.data ?? (strips.isError ? null : undefined);
  const rows = members.map((member) => ({
    ...toRow(member, snapshot, nowMs, changed.has(member.server_name)),
    history,
  }));
  return (
    <LongTable
      label="Members"
      rows={rows}
      keyOf={nameOf}
      columns={columns}
      columnDefs={rows.every(showsOnlyLatency) ? LATENCY_ONLY_COLUMN_DEFS : MEMBER_COLUMN_DEFS}
      head="name"
      nowMs={nowMs}
      rowClassName={rowClassOf}
      extraCells={(row, count) => renderExtraCells(row, count, snapshot, nowMs)}
      sort={sort}
      onSort={(column) => onSort(SORT.next(sort, column))}
      estimateHeightPx={estimateHeightPx}
      linked
      className="xl:max-h-dvh"
    />
  );
}

const nameOf = ({ member }: MemberRow): string => member.server_name;
const rowClassOf = ({ changed, unreachable }: MemberRow): string =>
  `compact-row ${changed ? 'just-changed' : ''} ${unreachable ? 'down-row' : ''}`;

/** Assumes the default font size. An accurate estimate avoids a second measurement. */
const estimateHeightPx = (row: MemberRow, stacked: boolean): number =>
  (stacked ? 53 : 35) + 20 * Math.max(detailLinesOf(row).length, lastReadAtMs(row) === null ? 0 : 1);

function renderExtraCells(
  row: MemberRow,
  columns: number,
  snapshot: ClusterSnapshot,
  nowMs: number,
): ReactNode {
  const lines = detailLinesOf(row);
  const readAtMs = lastReadAtMs(row);
  return (
    <>
      {(lines.length > 0 || readAtMs !== null) && (
        <td
          role="cell"
          colSpan={columns}
          className="evidence text-sm text-soft max-md:order-4 max-md:in-[.down-row]:hidden"
        >
          {lines.slice(0, -1).map((line) => (
            <UntrustedText key={line} text={line} className="line-clamp-2" />
          ))}
          <div className="flex flex-wrap gap-x-3">
            <UntrustedText text={lines.at(-1) ?? null} className="line-clamp-2" />
            {readAtMs !== null && (
              <span className="text-faint">
                {isExactReadTime(readAtMs, snapshot) ? (
                  <>
                    Metrics read at <Timestamp atMs={readAtMs} nowMs={nowMs} />
                  </>
                ) : (
                  'Last known metrics'
                )}
              </span>
            )}
          </div>
        </td>
      )}
      <LazyActions member={nameOf(row)} />
    </>
  );
}
