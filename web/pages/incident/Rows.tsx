import { type ReactNode, useState } from 'react';
import { Button } from '../../ui/Button.tsx';

type RowsProps<T> = { label: string; items: readonly T[]; children(item: T): ReactNode };

const MAX_ROWS = 8;

/** A panel's list. A long list shows its first rows until it is expanded. */
export function Rows<T>({ label, items, children }: RowsProps<T>) {
  const [isExpanded, setExpanded] = useState(false);
  return (
    <>
      <ol aria-label={label} className="divide-y divide-line">
        {(isExpanded ? items : items.slice(0, MAX_ROWS)).map((item, index) => (
          <li key={index} className="px-5 py-2 wrap-anywhere">
            {children(item)}
          </li>
        ))}
      </ol>
      {items.length > MAX_ROWS && (
        <p className="border-t border-line px-5 py-2 text-sm">
          <Button look="link" aria-expanded={isExpanded} onClick={() => setExpanded(!isExpanded)}>
            {isExpanded ? 'Show fewer' : `Show all ${items.length}`}
          </Button>
        </p>
      )}
    </>
  );
}
