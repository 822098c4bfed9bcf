import { type ReactNode, useState } from 'react';
import { Button } from '../../../ui/Button.tsx';

/** `preview` is the part of `items` that is shown until the list is expanded. */
type RowsProps<T> = {
  items: readonly T[];
  preview: readonly T[];
  className: string;
  children(item: T, index: number): ReactNode;
};

export function Rows<T>({ items, preview, className, children }: RowsProps<T>) {
  const [isExpanded, setExpanded] = useState(false);
  return (
    <>
      <ol className={`px-5 py-2 ${className}`}>{(isExpanded ? items : preview).map(children)}</ol>
      {items.length > preview.length && (
        <p className="border-t border-line px-5 py-2 text-sm">
          <Button look="link" aria-expanded={isExpanded} onClick={() => setExpanded(!isExpanded)}>
            {isExpanded ? 'Show fewer' : `Show all ${items.length}`}
          </Button>
        </p>
      )}
    </>
  );
}
