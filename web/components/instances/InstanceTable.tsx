import { useMemo } from 'react';
import type { Instance } from '~wire/instance.ts';
import type { Sort } from '../../lib/rows.ts';
import { LongTable } from '../../ui/LongTable.tsx';
import { INSTANCE_SORT, type InstanceColumn } from '../../url/instances.ts';
import { INSTANCE_COLUMN_DEFS } from './instance-columns.tsx';

const AGE_REFRESH_MS = 10_000;

type InstanceTableProps = {
  instances: readonly Instance[];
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
  const looks = useMemo(
    () => ({
      ...INSTANCE_COLUMN_DEFS,
      name: {
        ...INSTANCE_COLUMN_DEFS.name,
        cell: (instance: Instance) => (
          <>
            {selected !== undefined && (
              <input
                type="checkbox"
                aria-label={`Select ${instance.name}`}
                checked={selected.has(keyOf(instance))}
                onChange={(event) => onSelect(keyOf(instance), event.target.checked)}
                className="mr-2.5 align-middle accent-accent"
              />
            )}
            {INSTANCE_COLUMN_DEFS.name.cell(instance, 0)}
          </>
        ),
      },
    }),
    [selected, onSelect],
  );
  return (
    <LongTable
      label="Instances"
      rows={instances}
      keyOf={keyOf}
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

/** The key is unique because project and instance names cannot contain a slash. */
export const keyOf = ({ project, name }: Instance): string => `${project}/${name}`;

const guessPx = (_instance: Instance, stacked: boolean): number => (stacked ? 63 : 35);
