import type { InstanceColumn } from '#web/core/url/instances.ts';
import { Button } from '#web/ui/Button.tsx';
import { Checkbox } from '#web/ui/Field.tsx';
import { Popover } from '#web/ui/Popover.tsx';
import { INSTANCE_COLUMN_DEFS } from './instance-columns.tsx';

type InstanceColumnsMenuProps = {
  /** Includes those whose values can still arrive, so that no entry moves when they do. */
  offered: readonly InstanceColumn[];
  filled: readonly InstanceColumn[];
  /** The number of chosen columns that the table omits for lack of values. */
  emptyCount: number;
  chosen: readonly InstanceColumn[];
  /** The column that orders the rows is shown even if it is not chosen. */
  sorted: InstanceColumn | null;
  /** Null resets the columns. */
  onChange(columns: readonly InstanceColumn[] | null): void;
};

export function InstanceColumnsMenu(props: InstanceColumnsMenuProps) {
  const { offered, filled, emptyCount, chosen, sorted, onChange } = props;
  return (
    <div className="flex items-center max-md:hidden">
      <Button look="ghost" popoverTarget="instance-columns" className="h-7">
        Columns
      </Button>
      {emptyCount > 0 && <span className="text-sm text-faint"> {emptyCount} without data</span>}
      <Popover id="instance-columns" label="Columns" align="end" className="w-96">
        <div className="columns-2 gap-0">
          {offered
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
                {!filled.includes(column) && <span className="text-sm text-faint"> no data</span>}
              </Checkbox>
            ))}
        </div>
        <div className="mt-1 border-t border-line px-2.5 pt-2 pb-1">
          <Button look="link" onClick={() => onChange(null)}>
            Reset columns
          </Button>
        </div>
      </Popover>
    </div>
  );
}
