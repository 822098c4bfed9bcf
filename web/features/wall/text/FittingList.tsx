import { type ReactElement, useLayoutEffect, useRef, useState } from 'react';
import { useHydrating } from '#web/ui/Suspense.tsx';
import { contentFits, largestFitting } from './fit.ts';
import { RefitContext, FittingText } from './FittingText.tsx';

type FittingListProps = {
  label?: string;
  /** Ordered by priority, most important first. */
  entries: readonly ReactElement[];
  /** Total number of items, if `entries` is already truncated. */
  count?: number;
  /** Index of the entry that is always shown. */
  pinnedIndex?: number;
  /** Returns the text to append to "and N more" if it fits, given the number of visible entries. */
  overflowSuffix?(shown: number): string;
  /** Maximum font size, as a percentage of the inherited size. */
  maxFontPercent?: number;
  className: string;
};

/** Minimum font size, used when not even one entry fits at 100%. */
const MIN_FONT_PERCENT = 20;

/** Whether an entry is one of the `shown` visible entries, which always include the pinned one. */
const isShown = (index: number, shown: number, pinnedIndex: number): boolean =>
  index === pinnedIndex || index < (pinnedIndex < shown ? shown : shown - 1);

/**
 * Shows as many entries as fit, at the largest possible font size, followed by a count of the hidden ones.
 */
export function FittingList({
  label,
  entries,
  count = entries.length,
  pinnedIndex = 0,
  overflowSuffix = () => '',
  maxFontPercent = 100,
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
    const items = Array.from(list.children).filter((each) => each instanceof HTMLElement);
    const overflowItem = items.pop();
    const fits = (number: number, percent: number): boolean => {
      items.forEach((entry, index) => (entry.hidden = !isShown(index, number, pinnedIndex)));
      if (overflowItem !== undefined) overflowItem.hidden = number === count;
      list.style.fontSize = `${percent}%`;
      return contentFits(list);
    };
    const fittingCount = largestFitting(1, entries.length, (number) => fits(number, 100));
    const [minPercent, maxPercent] = fits(fittingCount, 100)
      ? [100, maxFontPercent]
      : [MIN_FONT_PERCENT, 100];
    largestFitting(minPercent, maxPercent, (percent) => fits(fittingCount, percent));
    for (const each of [...items, overflowItem]) if (each !== undefined) each.hidden = false;
    setFitted({ of: entries, shown: fittingCount });
  }, [measured, entries, count, pinnedIndex, maxFontPercent, hydrating]);
  const rest = measured || hydrating ? count - shown : count - 1;
  return (
    <ul ref={ref} aria-label={label} className={`overflow-hidden ${className}`}>
      <RefitContext value={fitted}>
        {entries.filter((_, index) => isShown(index, shown, pinnedIndex))}
        {(rest > 0 || !(measured || hydrating)) && (
          <li style={{ minWidth: '2em' }} className="flex items-center text-soft">
            <FittingText
              plain
              texts={[`and ${rest} more${overflowSuffix(count - rest)}`, `and ${rest} more`, `+${rest}`]}
            />
          </li>
        )}
      </RefitContext>
    </ul>
  );
}
