import type { InstanceColumn } from '#web/core/url/instances.ts';
import { Button } from '#web/ui/Button.tsx';
import { Checkbox } from '#web/ui/Field.tsx';
import { Popover } from '#web/ui/Popover.tsx';
import { INSTANCE_COLUMN_DEFS } from './instance-columns.tsx';

type InstanceColumnsMenuProps = {
  available: readonly InstanceColumn[];
  chosen: readonly InstanceColumn[];
  /** The column that orders the rows is shown even if it is not chosen. */
  sorted: InstanceColumn | null;
  /** Null resets the columns. */
  onChange(columns: readonly InstanceColumn[] | null): void;
};

export function InstanceColumnsMenu({ available, chosen, sorted, onChange }: InstanceColumnsMenuProps) {
  return (
    <div className="max-md:hidden">
      <Button look="ghost" popoverTarget="instance-columns" className="h-7">
        Columns
      </Button>
      <Popover id="instance-columns" label="Columns" align="end">
        {available
          .filter((column) => column !== 'name')
          .map((column) => (
            <Checkbox
              key={column}
              checked={chosen.includes(column) || column === sorted}
              disabled={column === sorted && !chosen.includes(column)}
              onChange={({ target }) =>
                onChange(target.checked ? [...chosen, column] : chosen.filter((each) => each !== column))
              }
              className="rounded-sm px-2.5 py-1 hover:bg-hover"
            >
              {INSTANCE_COLUMN_DEFS[column].label}
            </Checkbox>
          ))}
        <div className="mt-1 border-t border-line px-2.5 pt-2 pb-1">
          <Button look="link" onClick={() => onChange(null)}>
            Reset columns
          </Button>
        </div>
      </Popover>
    </div>
  );
}
