import { Button } from '../../../ui/Button.tsx';
import { Checkbox } from '../../../ui/Field.tsx';
import { Popover } from '../../../ui/Popover.tsx';
import { CHOSEN_COLUMNS, type InstanceColumn } from '../../url/instances.ts';
import { useParam } from '../../url/param.ts';
import { INSTANCE_COLUMN_DEFS } from './instance-columns.tsx';

export function InstanceColumnsMenu({ available }: { available: readonly InstanceColumn[] }) {
  const [chosen, setChosen] = useParam(CHOSEN_COLUMNS);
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
              checked={chosen.includes(column)}
              onChange={({ target }) =>
                setChosen(target.checked ? [...chosen, column] : chosen.filter((each) => each !== column))
              }
              className="rounded-sm px-2.5 py-1 hover:bg-hover"
            >
              {INSTANCE_COLUMN_DEFS[column].label}
            </Checkbox>
          ))}
      </Popover>
    </div>
  );
}
