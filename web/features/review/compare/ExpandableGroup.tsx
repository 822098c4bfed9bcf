import { type ReactNode, useState } from 'react';
import { formatCount } from '#web/lib/text/units.ts';
import { Button } from '#web/ui/Button.tsx';
import { ComparisonGroup } from './ComparisonTable.tsx';

/** Each group is cut short, so that the moves of an evacuation do not hide one stop. */
const INITIAL_ROWS = 8;
const MORE_ROWS = 200;

type ExpandableGroupProps<T> = {
  title: string;
  items: readonly T[];
  /** Shows only the title at first. */
  isCollapsed?: boolean;
  children(item: T): ReactNode;
};

export function ExpandableGroup<T>({ title, items, isCollapsed = false, children }: ExpandableGroupProps<T>) {
  const initial = isCollapsed ? 0 : INITIAL_ROWS;
  const [limit, setLimit] = useState(initial);
  const more = Math.min(MORE_ROWS, items.length - limit);
  return (
    <ComparisonGroup
      title={
        <>
          {title} <span className="ml-1 font-normal text-faint">{formatCount(items.length)}</span>
        </>
      }
    >
      {items.slice(0, limit).map(children)}
      {items.length > initial && (
        <tr className="block px-5 py-1.5">
          <td colSpan={3} className="block">
            <Button look="small" onClick={() => setLimit(more > 0 ? limit + MORE_ROWS : initial)}>
              {more <= 0 ? 'Show fewer' : limit === 0 ? `Show ${more}` : `Show ${more} more`}
            </Button>
          </td>
        </tr>
      )}
    </ComparisonGroup>
  );
}
