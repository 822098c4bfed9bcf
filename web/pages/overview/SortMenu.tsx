import type { Sort } from '../../lib/rows.ts';
import { COLUMNS, type Column, SORT } from '../../url/overview.ts';
import { MEMBER_COLUMN_DEFS } from './member-columns.tsx';

type SortMenuProps = { sort: Sort<Column | null>; onChange(sort: Sort<Column | null>): void };

/** Sort control for narrow screens, which have no column headers. */
export function SortMenu({ sort, onChange }: SortMenuProps) {
  const sortable = COLUMNS.filter(
    (column) => MEMBER_COLUMN_DEFS[column].narrow !== undefined || column === sort.column,
  );
  return (
    <label className="flex items-center gap-2 text-sm text-soft md:hidden">
      Sort by{' '}
      <select
        value={sort.column ?? ''}
        onChange={(event) => {
          const column = COLUMNS.find((candidate) => candidate === event.target.value);
          onChange(column === undefined ? { column: null, descending: false } : SORT.first(column));
        }}
        className="h-7 rounded-sm border border-control bg-surface px-1.5"
      >
        <option value="">worst first</option>
        {sortable.map((column) => (
          <option key={column} value={column}>
            {MEMBER_COLUMN_DEFS[column].label.toLowerCase()}
          </option>
        ))}
      </select>
    </label>
  );
}
