import { type RefObject, useEffect, useState } from 'react';
import { Button } from './Button.tsx';
import { Icon } from './Icon.tsx';

type OffscreenColumnsProps = { scroller: RefObject<HTMLElement | null>; labels: readonly string[] };

const BUTTON = 'text-accent aria-disabled:text-faint';

/** Names the columns that a table has scrolled out of sight, because its scrollbar can be many screens below. */
export function OffscreenColumns({ scroller, labels }: OffscreenColumnsProps) {
  const [left, setLeft] = useState(0);
  const [right, setRight] = useState(0);
  // After every render, because the columns can change while the box keeps its size.
  useEffect(() => {
    const box = scroller.current;
    if (box === null) return undefined;
    const measure = (): void => {
      const frame = box.getBoundingClientRect();
      const headers = box.scrollWidth > box.clientWidth ? [...box.querySelectorAll('thead th')] : [];
      const rects = headers.map((header) => header.getBoundingClientRect());
      setLeft(rects.filter((rect) => rect.left < frame.left - 1).length);
      setRight(rects.filter((rect) => rect.right > frame.right + 1).length);
    };
    const observer = new ResizeObserver(measure);
    observer.observe(box);
    box.addEventListener('scroll', measure);
    return () => {
      observer.disconnect();
      box.removeEventListener('scroll', measure);
    };
  });
  if (left + right === 0) return null;
  const scroll = (sign: number) => (): void =>
    scroller.current?.scrollBy({ left: sign * 0.8 * scroller.current.clientWidth });
  return (
    <div className="sticky top-12 z-20 flex h-8 shrink-0 items-center justify-between gap-4 border-b border-line bg-surface px-3.5 text-sm max-md:hidden print:hidden">
      {/* Both stay, so that the focus is kept at the end of the table. */}
      <Button look="ghost" aria-disabled={left === 0} onClick={scroll(-1)} className={BUTTON}>
        <Icon name="left" className="size-3" />
        <span className="sr-only">Scroll left </span>
        <span className="one-line">{labels.slice(0, left).join(', ')}</span>
      </Button>
      <Button look="ghost" aria-disabled={right === 0} onClick={scroll(1)} className={BUTTON}>
        <span className="sr-only">Scroll right </span>
        <span className="one-line">{labels.slice(labels.length - right).join(', ')}</span>
        <Icon name="right" className="size-3" />
      </Button>
    </div>
  );
}
