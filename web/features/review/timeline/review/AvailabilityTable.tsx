import { type ReactNode, useMemo } from 'react';
import type { Terms } from '~domain/members/terms.ts';
import { type MemberAvailability, formatOnlineShare, formatUpShare } from '~domain/summary/availability.ts';
import { MemberLink } from '#web/core/components/MemberLink.tsx';
import { TONES } from '#web/core/components/StatusShape.tsx';
import { useTerms } from '#web/core/components/useTerms.ts';
import { AVAILABILITY_COLUMNS, type AvailabilityColumn } from '#web/features/review/url/review.ts';
import type { Sort } from '#web/lib/rows.ts';
import { LongTable } from '#web/ui/LongTable.tsx';
import type { TableColumn } from '#web/ui/TableRow.tsx';
import {
  EMPTY_CELL,
  availabilityRows,
  formatDurationCell,
  downtimeMs,
  formatNoData,
} from './availability-rows.ts';

type AvailabilityTableProps = {
  members: readonly MemberAvailability[];
  product: string;
  sort: Sort<AvailabilityColumn | null>;
  onSort(column: AvailabilityColumn): void;
};

/** Shows probe results and reported status side by side. Time without data has its own column. */
export function AvailabilityTable({ members, product, sort, onSort }: AvailabilityTableProps) {
  const terms = useTerms('live');
  return (
    <LongTable
      label="Availability"
      rows={useMemo(() => availabilityRows(members, sort), [members, sort])}
      keyOf={nameOf}
      columns={AVAILABILITY_COLUMNS}
      columnDefs={useMemo(() => createColumns(product, terms), [product, terms])}
      head="name"
      sort={sort}
      onSort={onSort}
      estimateHeightPx={guessPx}
      alwaysShowHeader
      className="flex-1 max-md:[&_thead_button]:max-w-none"
    />
  );
}

const nameOf = ({ member }: MemberAvailability): string => member;
const guessPx = (_row: MemberAvailability, stacked: boolean): number => (stacked ? 63 : 35);

function createColumns(
  product: string,
  terms: Terms,
): Readonly<Record<AvailabilityColumn, TableColumn<MemberAvailability>>> {
  /** On narrow screens, each cell includes its column label and empty cells are hidden. */
  const textColumn = (label: string, textOf: (row: MemberAvailability) => string) => ({
    label,
    track: 'minmax(5.5rem,1fr)',
    narrow: 'text-soft max-md:col-span-3 max-md:text-sm max-md:has-[[data-none]]:hidden',
    cell(row: MemberAvailability): ReactNode {
      const text = textOf(row);
      return (
        <>
          <span className="mr-1.5 text-faint md:hidden">{label}</span>
          <span data-none={text === EMPTY_CELL || undefined}>{text}</span>
        </>
      );
    },
  });
  return {
    name: {
      label: terms.Member,
      track: 'minmax(8rem,1.4fr)',
      narrow: 'max-md:col-span-3',
      nameOf,
      cell: ({ member }) => <MemberLink name={member} />,
    },
    answering: {
      label: 'Reachable',
      track: 'minmax(9rem,1.6fr)',
      narrow: 'max-md:col-span-3',
      cell: (row) => (
        <span className="flex items-center gap-3 max-md:justify-end">
          <Bar row={row} />
          <span className="font-medium md:w-20">{formatUpShare(row)}</span>
        </span>
      ),
    },
    silent: textColumn('Unreachable', (row) => formatDurationCell(downtimeMs(row))),
    unknown: { ...textColumn('No data', formatNoData), track: 'minmax(5.5rem,1.5fr)' },
    online: textColumn(`${product}: Online`, formatOnlineShare),
    offline: textColumn(`${product}: Offline`, ({ lxd }) => formatDurationCell(lxd.offline)),
    evacuated: textColumn('Evacuated', ({ lxd }) => formatDurationCell(lxd.evacuated)),
  };
}

/** Minimum segment width, so that short outages stay visible. */
const MIN_SEGMENT_PERCENT = 1.5;

/**
 * A stacked bar of probe results. It is hidden from screen readers because the adjacent cells have the same
 * values.
 */
function Bar({ row: { probe, presentMs } }: { row: MemberAvailability }) {
  const part = (ms: number): number =>
    ms === 0 ? 0 : Math.max(MIN_SEGMENT_PERCENT, (ms / Math.max(1, presentMs)) * 100);
  return (
    <span
      aria-hidden="true"
      className="flex h-2 min-w-0 flex-1 gap-px forced-color-adjust-none max-md:hidden"
    >
      <span
        style={{ flexGrow: part(probe.answering) }}
        className={`${TONES.online} bg-(--mark) opacity-80`}
      />
      <span style={{ flexGrow: part(probe.wrong) }} className={`${TONES.attention} bg-(--mark)`} />
      <span style={{ flexGrow: part(probe.silent) }} className={`${TONES.offline} bg-(--mark)`} />
      <span style={{ flexGrow: part(probe.unknown) }} className={`${TONES.unknown} bg-(--mark) opacity-45`} />
    </span>
  );
}
