import { INSTANCE_SORT, type InstanceColumn } from '#web/core/url/instances.ts';
import type { Sort } from '#web/lib/rows.ts';
import { Button } from '#web/ui/Button.tsx';
import { Select } from '#web/ui/Field.tsx';
import { INSTANCE_COLUMN_DEFS } from './instance-columns.tsx';

type InstanceSortMenuProps = {
  available: readonly InstanceColumn[];
  sort: Sort<InstanceColumn | null>;
  onChange(sort: Sort<InstanceColumn | null>): void;
};

/** Sort control for narrow screens, which have no column headers. */
export function InstanceSortMenu({ available, sort, onChange }: InstanceSortMenuProps) {
  const sortable = available.filter((column) => INSTANCE_COLUMN_DEFS[column].sortable !== false);
  return (
    <div className="flex items-center gap-2 md:hidden">
      <span aria-hidden="true" className="text-sm text-soft">
        Sort by
      </span>
      <Select
        compact
        aria-label="Sort by"
        value={sort.column ?? ''}
        onChange={({ target }) => {
          const column = sortable.find((each) => each === target.value);
          onChange(column === undefined ? { column: null, descending: false } : INSTANCE_SORT.first(column));
        }}
        className="w-40"
      >
        <option value="">Worst first</option>
        {sortable.map((column) => (
          <option key={column} value={column}>
            {INSTANCE_COLUMN_DEFS[column].label}
          </option>
        ))}
      </Select>
      {sort.column !== null && (
        <Button look="tool" onClick={() => onChange({ column: sort.column, descending: !sort.descending })}>
          Reverse
        </Button>
      )}
    </div>
  );
}
