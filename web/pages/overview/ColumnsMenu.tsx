import { Button } from '../../ui/Button.tsx';
import { Icon } from '../../ui/Icon.tsx';
import { COLUMNS, type Column, DEFAULT_COLUMNS } from '../../url/overview.ts';
import { MEMBER_COLUMN_DEFS } from './member-columns.tsx';

type ColumnsMenuProps = { columns: readonly Column[]; onChange(columns: readonly Column[]): void };

/** Selects the visible columns. Hidden on narrow screens, where rows are stacked. */
export function ColumnsMenu({ columns, onChange }: ColumnsMenuProps) {
  return (
    <div className="max-md:hidden">
      <Button look="tool" popoverTarget="columns">
        <Icon name="columns" className="size-3.5" />
        Columns
      </Button>
      <fieldset id="columns" popover="auto" className="popover-menu popover-menu-left">
        <legend className="sr-only">Columns</legend>
        {COLUMNS.filter((column) => column !== 'name').map((column) => (
          <label key={column} className="flex items-center gap-2.5 rounded-sm px-2.5 py-1 hover:bg-hover">
            <input
              type="checkbox"
              checked={columns.includes(column)}
              onChange={(event) =>
                onChange(
                  event.target.checked ? [...columns, column] : columns.filter((other) => other !== column),
                )
              }
              className="accent-accent"
            />
            {MEMBER_COLUMN_DEFS[column].label}
          </label>
        ))}
        <Button
          look="link"
          onClick={() => onChange(DEFAULT_COLUMNS)}
          className="mt-1 w-full border-t border-line px-2.5 pt-2 pb-1 text-left"
        >
          Reset columns
        </Button>
      </fieldset>
    </div>
  );
}
