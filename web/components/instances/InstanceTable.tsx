import { useMemo } from 'react';
import type { Instance } from '~wire/instance.ts';
import type { Sort } from '../../lib/rows.ts';
import { LongTable } from '../../ui/LongTable.tsx';
import { INSTANCE_SORT, type InstanceColumn } from '../../url/instances.ts';
import { INSTANCE_LOOKS } from './instance-columns.tsx';

const AGES_MOVE_MS = 10_000;

type InstanceTableProps = {
  instances: readonly Instance[];
  columns: readonly InstanceColumn[];
  sort: Sort<InstanceColumn>;
  onSort(sort: Sort<InstanceColumn>): void;
  nowMs: number;
  /** The keys of the selected rows. Undefined hides the checkboxes. */
  chosen: ReadonlySet<string> | undefined;
  onChoose(key: string, chosen: boolean): void;
};

export function InstanceTable(props: InstanceTableProps) {
  const { instances, columns, sort, onSort, nowMs, chosen, onChoose } = props;
  const looks = useMemo(
    () => ({
      ...INSTANCE_LOOKS,
      name: {
        ...INSTANCE_LOOKS.name,
        cell: (instance: Instance) => (
          <>
            {chosen !== undefined && (
              <input
                type="checkbox"
                aria-label={`Select ${instance.name}`}
                checked={chosen.has(keyOf(instance))}
                onChange={(event) => onChoose(keyOf(instance), event.target.checked)}
                className="mr-2.5 align-middle accent-accent"
              />
            )}
            {INSTANCE_LOOKS.name.cell(instance, 0)}
          </>
        ),
      },
    }),
    [chosen, onChoose],
  );
  return (
    <LongTable
      label="Instances"
      rows={instances}
      keyOf={keyOf}
      columns={columns}
      looks={looks}
      head="name"
      // Rounded, so that rows do not re-render on every clock tick.
      nowMs={nowMs - (nowMs % AGES_MOVE_MS)}
      sort={sort}
      onSort={(column) => onSort(INSTANCE_SORT.next(sort, column))}
      guessPx={guessPx}
    />
  );
}

/** Unique, because project and instance names cannot contain a slash. */
export const keyOf = ({ project, name }: Instance): string => `${project}/${name}`;

const guessPx = (_instance: Instance, stacked: boolean): number => (stacked ? 63 : 35);
