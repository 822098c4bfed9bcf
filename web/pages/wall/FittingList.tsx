import { type CSSProperties, type ReactElement, useLayoutEffect, useRef, useState } from 'react';
import { useHydrating } from '../../ui/Suspense.tsx';
import { FittedAnew, FittingText } from './FittingText.tsx';
import { holdsAll, largestFitting } from './fit.ts';

type FittingListProps = {
  label?: string;
  /** Ordered by priority, most important first. */
  entries: readonly ReactElement[];
  /** Total number of items, if `entries` is already truncated. */
  count?: number;
  /** Index of the entry that is always shown. */
  keep?: number;
  /** Appended to "and N more" if it fits. */
  more?: string;
  /** Maximum font size, as a percentage of the inherited size. */
  mostPercent?: number;
  style?: CSSProperties;
  className: string;
};

/** Minimum font size, used when not even one entry fits at 100%. */
const SHRUNK_PERCENT = 20;

/** Whether an entry is one of the `shown` visible entries, which always include the pinned one. */
const isShown = (index: number, shown: number, keep: number): boolean =>
  index === keep || index < (keep < shown ? shown : shown - 1);

/**
 * Shows as many entries as fit, at the largest possible font size, followed by a count of the hidden ones.
 */
export function FittingList({
  label,
  entries,
  count = entries.length,
  keep = 0,
  more = '',
  mostPercent = 100,
  style,
  className,
}: FittingListProps) {
  const ref = useRef<HTMLUListElement>(null);
  const [fitted, setFitted] = useState<{ of: typeof entries; shown: number } | null>(null);
  // When the entries change, render all of them for measurement, then trim the list before the browser
  // paints.
  const measured = fitted?.of === entries;
  const hydrating = useHydrating();
  const shown = measured ? fitted.shown : entries.length;
  useLayoutEffect(() => {
    const list = ref.current;
    if (list === null || measured || hydrating) return;
    const drawn = Array.from(list.children).filter((each) => each instanceof HTMLElement);
    const others = drawn.pop();
    const fits = (number: number, percent: number): boolean => {
      drawn.forEach((entry, index) => (entry.hidden = !isShown(index, number, keep)));
      if (others !== undefined) others.hidden = number === count;
      list.style.fontSize = `${percent}%`;
      return holdsAll(list);
    };
    const most = largestFitting(1, entries.length, (number) => fits(number, 100));
    const [least, large] = fits(most, 100) ? [100, mostPercent] : [SHRUNK_PERCENT, 100];
    largestFitting(least, large, (percent) => fits(most, percent));
    for (const each of [...drawn, others]) if (each !== undefined) each.hidden = false;
    setFitted({ of: entries, shown: most });
  }, [measured, entries, count, keep, mostPercent, hydrating]);
  const rest = measured || hydrating ? count - shown : count - 1;
  return (
    <ul ref={ref} aria-label={label} style={style} className={`overflow-hidden ${className}`}>
      <FittedAnew value={fitted}>
        {entries.filter((_, index) => isShown(index, shown, keep))}
        {(rest > 0 || !(measured || hydrating)) && (
          <li style={{ minWidth: '2em' }} className="flex items-center text-soft">
            <FittingText plain texts={[`and ${rest} more${more}`, `and ${rest} more`, `+${rest}`]} />
          </li>
        )}
      </FittedAnew>
    </ul>
  );
}
