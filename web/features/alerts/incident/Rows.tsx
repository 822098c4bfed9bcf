import { type ReactNode, useEffect, useState } from 'react';
import { flushSync } from 'react-dom';
import { Button } from '#web/ui/Button.tsx';

/** `preview` is the part of `items` that is shown until the list is expanded or printed. */
type RowsProps<T> = {
  label?: string;
  items: readonly T[];
  preview: readonly T[];
  className?: string;
  footerClassName: string;
  children(item: T, index: number): ReactNode;
};

export function Rows<T>({ label, items, preview, className, footerClassName, children }: RowsProps<T>) {
  const [isExpanded, setExpanded] = useState(false);
  const [isPrinting, setPrinting] = useState(false);
  useEffect(() => {
    const listening = new AbortController();
    const { signal } = listening;
    addEventListener('beforeprint', () => flushSync(() => setPrinting(true)), { signal });
    addEventListener('afterprint', () => setPrinting(false), { signal });
    return () => listening.abort();
  }, []);
  return (
    <>
      <ol aria-label={label} className={className}>
        {(isExpanded || isPrinting ? items : preview).map(children)}
      </ol>
      {items.length > preview.length && (
        <p className={`text-sm print:hidden ${footerClassName}`}>
          <Button look="link" aria-expanded={isExpanded} onClick={() => setExpanded(!isExpanded)}>
            {isExpanded ? 'Show fewer' : `Show all ${items.length}`}
          </Button>
        </p>
      )}
    </>
  );
}
