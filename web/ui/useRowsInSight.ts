import {
  type RefObject,
  useCallback,
  useEffect,
  useLayoutEffect,
  useMemo,
  useReducer,
  useRef,
  useState,
} from 'react';
import { flushSync } from 'react-dom';
import { type Window, rowsInSight, topsOf } from '../lib/rows-in-sight.ts';

type Rows = {
  count: number;
  scroller: RefObject<HTMLElement | null>;
  /** A stable row key, used to cache measured heights. The function must be memoized. */
  keyOf(index: number): string;
  /** The estimated row height. The function must be memoized. */
  guessPx(index: number): number;
};

type RowsInSight = {
  heightPx: number;
  rows: readonly { index: number; topPx: number }[];
  /** The index of the first visible row. */
  firstInSight: number;
  /** The ref callback for each row. The row must have a `data-index` attribute. */
  measure(row: HTMLElement | null): (() => void) | undefined;
  /** Scrolls the minimum distance that shows the whole row. `headPx` is the height of the sticky header. */
  scrollTo(index: number, headPx: number): void;
};

/** Extra rows rendered on each side of the viewport. */
const MORE = 8;
/** Smaller height differences are rounding errors. */
const SAME_PX = 0.5;

/**
 * Virtualizes a list: returns the rows to render and their offsets. Rows are measured once they are mounted.
 */
export function useRowsInSight({ count, scroller, keyOf, guessPx }: Rows): RowsInSight {
  const [heights] = useState(() => new Map<string, number>());
  const [measured, remeasured] = useReducer((times: number) => times + 1, 0);
  const [view, setView] = useState<Window>({ topPx: 0, heightPx: 0 });
  const heightOf = useCallback(
    (index: number) => heights.get(keyOf(index)) ?? guessPx(index),
    [heights, keyOf, guessPx],
  );
  // oxlint-disable-next-line react/exhaustive-deps -- `measured` changes whenever `heights` is mutated
  const tops = useMemo(() => topsOf(count, heightOf), [count, heightOf, measured]);
  const { first, end } = rowsInSight(tops, view, MORE);

  // Gives event listeners and observers the values of the latest render.
  const drawn = useRef({ tops, first, end, keyOf, heightOf });
  useLayoutEffect(() => {
    drawn.current = { tops, first, end, keyOf, heightOf };
  });

  const [element, setElement] = useState<HTMLElement | null>(null);
  useLayoutEffect(() => setElement(scroller.current), [scroller]);
  // If the scroll container mounts together with the rows, its ref is not yet set in the layout effect.
  useEffect(() => setElement(scroller.current), [scroller]);
  useLayoutEffect(() => {
    if (element === null) return undefined;
    const look = (): Window => ({ topPx: element.scrollTop, heightPx: element.clientHeight });
    const update = (): void => {
      const now = look();
      const wanted = rowsInSight(drawn.current.tops, now, MORE);
      if (wanted.first === drawn.current.first && wanted.end === drawn.current.end) return;
      // Render synchronously, or the next frame would be blank at the new scroll position.
      flushSync(() => setView(now));
    };
    setView(look());
    const resized = new ResizeObserver(update);
    resized.observe(element);
    element.addEventListener('scroll', update, { passive: true });
    // Focusing a row scrolls immediately, but the scroll event fires only with the next frame. On a busy
    // machine, Tab would run out of rendered rows before then.
    element.addEventListener('focusin', update);
    return () => {
      resized.disconnect();
      element.removeEventListener('scroll', update);
      element.removeEventListener('focusin', update);
    };
  }, [element]);

  const [observer] = useState(
    () =>
      new ResizeObserver((entries) => {
        const scrolledPx = scroller.current?.scrollTop ?? 0;
        let [changed, aboveGrewPx] = [false, 0];
        for (const { target } of entries) {
          const index = target instanceof HTMLElement ? Number(target.dataset['index']) : NaN;
          const { height } = target.getBoundingClientRect();
          if (!target.isConnected || !(index < drawn.current.tops.length - 1)) continue;
          const grewPx = height - drawn.current.heightOf(index);
          if (Math.abs(grewPx) < SAME_PX) continue;
          heights.set(drawn.current.keyOf(index), height);
          changed = true;
          if ((drawn.current.tops[index] ?? 0) < scrolledPx) aboveGrewPx += grewPx;
        }
        if (!changed) return;
        flushSync(remeasured);
        // Compensate for resized rows above the viewport, so that the visible content does not jump.
        if (aboveGrewPx !== 0) scroller.current?.scrollBy(0, aboveGrewPx);
      }),
  );
  const measure = useCallback(
    (row: HTMLElement | null) => {
      if (row === null) return undefined;
      observer.observe(row);
      return () => observer.unobserve(row);
    },
    [observer],
  );

  return {
    heightPx: tops[count] ?? 0,
    rows: Array.from({ length: end - first }, (_, place) => ({
      index: first + place,
      topPx: tops[first + place] ?? 0,
    })),
    firstInSight: rowsInSight(tops, view, 0).first,
    measure,
    scrollTo(index, headPx) {
      const list = scroller.current;
      const [topPx = 0, endPx = 0] = tops.subarray(index, index + 2);
      if (list === null) return;
      const leastPx = endPx + headPx - list.clientHeight;
      list.scrollTop = Math.min(topPx, Math.max(list.scrollTop, leastPx));
    },
  };
}
