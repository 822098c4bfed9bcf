import { useMemo } from 'react';
import { RANGE_MS } from '~domain/chart-range.ts';
import { instanceId } from '~domain/instances/instance.ts';
import { formatDuration } from '~domain/text/duration.ts';
import { MINUTE_MS } from '~domain/time.ts';
import type { SeriesRange } from '~wire/series.ts';
import { RANGE_CHOICES } from '#web/core/url/chart-range.ts';
import { INSTANCE_SORT, type InstanceColumn } from '#web/core/url/instances.ts';
import type { Sort } from '#web/lib/rows.ts';
import { Checkbox } from '#web/ui/Field.tsx';
import { LongTable } from '#web/ui/LongTable.tsx';
import { useStableValue } from '#web/ui/useStableValue.ts';
import { TrackTextures } from '../lanes/Track.tsx';
import {
  INSTANCE_COLUMN_DEFS,
  figureColumn,
  nameColumn,
  shownOnPhone,
  statusColumn,
} from './instance-columns.tsx';
import type { InstanceRow } from './instance-rows.ts';
import { StripsContext, useStrips } from './InstanceStrip.tsx';
import { byFigure, isHiddenByZfs } from './row-figures.ts';

const AGE_REFRESH_MS = 10_000;

type InstanceTableProps = {
  instances: readonly InstanceRow[];
  columns: readonly InstanceColumn[];
  /** True if the user chose the columns. A phone then shows them all. */
  areColumnsChosen?: boolean;
  filterText?: string;
  sort: Sort<InstanceColumn | null>;
  onSort(sort: Sort<InstanceColumn | null>): void;
  nowMs: number;
  /** The keys of the selected rows. Undefined hides the checkboxes. */
  selected?: ReadonlySet<string> | undefined;
  onSelect?(key: string, chosen: boolean): void;
  /** The time that the strips cover. */
  range?: SeriesRange;
};

export function InstanceTable(props: InstanceTableProps) {
  const { instances, columns, sort, onSort, nowMs, selected, onSelect, range = 'month' } = props;
  const { areColumnsChosen = false, filterText = '' } = props;
  const shown = useStableValue(columns);
  // By default, a phone has room for only the figure that orders the rows.
  const onPhone = useStableValue(columns.filter((column) => areColumnsChosen || column === sort.column));
  const hasUnwatched = useMemo(() => instances.some(({ watched }) => watched === false), [instances]);
  const zfsNotes = useStableValue(byFigure((figure) => instances.some((row) => isHiddenByZfs(row, figure))));
  const strips = useStrips(nowMs, RANGE_MS[range]);
  const coveredMs = (strips.spans?.toMs ?? Infinity) - (strips.fromMs ?? 0);
  const period =
    coveredMs < RANGE_MS[range] * 0.98
      ? `Last ${formatDuration(coveredMs)}`
      : (RANGE_CHOICES.find(({ value }) => value === range)?.title ?? '');
  const looks = useMemo(
    () => ({
      ...INSTANCE_COLUMN_DEFS,
      history: { ...INSTANCE_COLUMN_DEFS.history, label: period },
      ...Object.fromEntries(
        onPhone.map((column) => [column, shownOnPhone(column, column === 'history' ? period : undefined)]),
      ),
      ...byFigure((figure) =>
        figureColumn(figure, { isOnPhone: onPhone.includes(figure), hasZfsNote: zfsNotes[figure] }),
      ),
      status: statusColumn(filterText, shown),
      name: {
        ...nameColumn({ hasUnwatched, hasCheckbox: selected !== undefined }),
        cell: (instance: InstanceRow) =>
          selected === undefined ? (
            INSTANCE_COLUMN_DEFS.name.cell(instance, 0)
          ) : (
            <span className="flex h-6 md:h-5 items-center gap-0.5">
              <Checkbox
                aria-label={`Select ${instance.name}`}
                checked={selected.has(instanceId(instance))}
                onChange={(event) => onSelect?.(instanceId(instance), event.target.checked)}
              />
              <span className="one-line">{INSTANCE_COLUMN_DEFS.name.cell(instance, 0)}</span>
            </span>
          ),
      },
    }),
    [selected, onSelect, hasUnwatched, period, onPhone, zfsNotes, filterText, shown],
  );
  // Round the time, so that a quiet list does not re-render on every clock tick.
  const roundedMs = nowMs - (nowMs % AGE_REFRESH_MS);
  return (
    <StripsContext value={strips}>
      <TrackTextures />{' '}
      <LongTable
        label="Instances"
        rows={instances}
        keyOf={instanceId}
        columns={columns}
        columnDefs={looks}
        head="name"
        rowClassName={compactRow}
        nowMs={instances.some((each) => needsExactTime(each, roundedMs)) ? nowMs : roundedMs}
        sort={sort}
        onSort={(column) => onSort(INSTANCE_SORT.next(sort, column))}
        estimateHeightPx={guessPx}
        scrollsPage
      />
    </StripsContext>
  );
}

const compactRow = (): string => 'compact-row';

/** Other views show the age of a fault too, and any age under a minute is shown in seconds. */
const needsExactTime = (
  { down, lastKnown, lastUsedAtMs, createdAtMs }: InstanceRow,
  nowMs: number,
): boolean =>
  (down ?? lastKnown) !== undefined ||
  [lastUsedAtMs, createdAtMs].some((atMs) => atMs !== null && nowMs - atMs < MINUTE_MS);

const guessPx = (_instance: InstanceRow, stacked: boolean): number => (stacked ? 65 : 35);
