import { useMemo } from 'react';
import { instanceId } from '~domain/instance.ts';
import type { Sort } from '../../lib/rows.ts';
import { LongTable } from '../../ui/LongTable.tsx';
import { INSTANCE_SORT, type InstanceColumn } from '../../url/instances.ts';
import { INSTANCE_COLUMN_DEFS } from './instance-columns.tsx';
import type { InstanceRow } from './instance-rows.ts';

const AGE_REFRESH_MS = 10_000;

type InstanceTableProps = {
  instances: readonly InstanceRow[];
  columns: readonly InstanceColumn[];
  sort: Sort<InstanceColumn>;
  onSort(sort: Sort<InstanceColumn>): void;
  nowMs: number;
  /** The keys of the selected rows. Undefined hides the checkboxes. */
  selected: ReadonlySet<string> | undefined;
  onSelect(key: string, chosen: boolean): void;
};

export function InstanceTable(props: InstanceTableProps) {
  const { instances, columns, sort, onSort, nowMs, selected, onSelect } = props;
  const wideStatus = useMemo(() => instances.some(hasStatusDetail), [instances]);
  const looks = useMemo(
    () => ({
      ...INSTANCE_COLUMN_DEFS,
      status: { ...INSTANCE_COLUMN_DEFS.status, ...(wideStatus && { track: '10rem' }) },
      name: {
        ...INSTANCE_COLUMN_DEFS.name,
        cell: (instance: InstanceRow) => (
          <>
            {selected !== undefined && (
              <input
                type="checkbox"
                aria-label={`Select ${instance.name}`}
                checked={selected.has(instanceId(instance))}
                onChange={(event) => onSelect(instanceId(instance), event.target.checked)}
                className="mr-2.5 align-middle accent-accent"
              />
            )}
            {INSTANCE_COLUMN_DEFS.name.cell(instance, 0)}
          </>
        ),
      },
    }),
    [selected, onSelect, wideStatus],
  );
  return (
    <LongTable
      label="Instances"
      rows={instances}
      keyOf={instanceId}
      columns={columns}
      columnDefs={looks}
      head="name"
      // Round the time, so that rows do not re-render on every clock tick.
      nowMs={nowMs - (nowMs % AGE_REFRESH_MS)}
      sort={sort}
      onSort={(column) => onSort(INSTANCE_SORT.next(sort, column))}
      estimateHeightPx={guessPx}
    />
  );
}

const hasStatusDetail = ({ problem, lastKnown }: InstanceRow): boolean =>
  problem !== undefined || lastKnown !== undefined;

const guessPx = (instance: InstanceRow, stacked: boolean): number =>
  (stacked ? 85 : 35) + (hasStatusDetail(instance) ? 18 : 0);
