import { COLUMNS, type Column, SORT } from '#web/core/url/overview.ts';
import type { Sort } from '#web/lib/rows.ts';
import { Select } from '#web/ui/Field.tsx';
import { MEMBER_COLUMN_DEFS } from './member-columns.tsx';

type SortMenuProps = {
  columns: readonly Column[];
  sort: Sort<Column | null>;
  onChange(sort: Sort<Column | null>): void;
};

/** Sort control for narrow screens, which have no column headers. */
export function SortMenu({ columns, sort, onChange }: SortMenuProps) {
  const sortable = COLUMNS.filter((column) => {
    const { narrow, sortable: canSort = true } = MEMBER_COLUMN_DEFS[column];
    return column === sort.column || (columns.includes(column) && narrow !== undefined && canSort);
  });
  return (
    <Select
      compact
      aria-label="Sort by"
      value={sort.column ?? ''}
      onChange={(event) => {
        const column = COLUMNS.find((candidate) => candidate === event.target.value);
        onChange(column === undefined ? { column: null, descending: false } : SORT.first(column));
      }}
      className="w-40"
    >
      <option value="">Worst first</option>
      {sortable.map((column) => (
        <option key={column} value={column}>
          {MEMBER_COLUMN_DEFS[column].label}
        </option>
      ))}
    </Select>
  );
}
