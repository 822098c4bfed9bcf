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
import { type ListViewport, visibleRows, rowOffsets } from '../lib/visible-rows.ts';

type VirtualRowsOptions = {
  count: number;
  scroller: RefObject<HTMLElement | null>;
  /** A stable row key, used to cache measured heights. The function must be memoized. */
  keyOf(index: number): string;
  /** The estimated row height. The function must be memoized. */
  estimateHeightPx(index: number): number;
};

type VirtualRowsState = {
  heightPx: number;
  rows: readonly { index: number; topPx: number }[];
  /** The index of the first visible row. */
  firstVisible: number;
  /** The ref callback for each row. The row must have a `data-index` attribute. */
  measure(row: HTMLElement | null): (() => void) | undefined;
  /** Scrolls the minimum distance that shows the whole row. `headPx` is the height of the sticky header. */
  scrollTo(index: number, headPx: number): void;
};

/** Extra rows rendered on each side of the viewport. */
const OVERSCAN = 8;
/** Smaller height differences are rounding errors. */
const TOLERANCE_PX = 0.5;

/**
 * Virtualizes a list: returns the rows to render and their offsets. Rows are measured once they are mounted.
 */
export function useVirtualRows({
  count,
  scroller,
  keyOf,
  estimateHeightPx,
}: VirtualRowsOptions): VirtualRowsState {
  const [heights] = useState(() => new Map<string, number>());
  const [measured, remeasured] = useReducer((times: number) => times + 1, 0);
  const [view, setView] = useState<ListViewport>({ topPx: 0, heightPx: 0 });
  const heightOf = useCallback(
    (index: number) => heights.get(keyOf(index)) ?? estimateHeightPx(index),
    [heights, keyOf, estimateHeightPx],
  );
  // oxlint-disable-next-line react/exhaustive-deps -- `measured` changes whenever `heights` is mutated
  const tops = useMemo(() => rowOffsets(count, heightOf), [count, heightOf, measured]);
  const { first, end } = visibleRows(tops, view, OVERSCAN);

  // Gives event listeners and observers the values of the latest render.
  const latest = useRef({ tops, first, end, keyOf, heightOf });
  useLayoutEffect(() => {
    latest.current = { tops, first, end, keyOf, heightOf };
  });

  const [element, setElement] = useState<HTMLElement | null>(null);
  useLayoutEffect(() => setElement(scroller.current), [scroller]);
  // If the scroll container mounts together with the rows, its ref is not yet set in the layout effect.
  useEffect(() => setElement(scroller.current), [scroller]);
  useLayoutEffect(() => {
    if (element === null) return undefined;
    const readViewport = (): ListViewport => ({ topPx: element.scrollTop, heightPx: element.clientHeight });
    const update = (): void => {
      const now = readViewport();
      const wanted = visibleRows(latest.current.tops, now, OVERSCAN);
      if (wanted.first === latest.current.first && wanted.end === latest.current.end) return;
      // Render synchronously, or the next frame would be blank at the new scroll position.
      flushSync(() => setView(now));
    };
    setView(readViewport());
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
          if (!target.isConnected || !(index < latest.current.tops.length - 1)) continue;
          const grewPx = height - latest.current.heightOf(index);
          if (Math.abs(grewPx) < TOLERANCE_PX) continue;
          heights.set(latest.current.keyOf(index), height);
          changed = true;
          if ((latest.current.tops[index] ?? 0) < scrolledPx) aboveGrewPx += grewPx;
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
    rows: Array.from({ length: end - first }, (_, offset) => ({
      index: first + offset,
      topPx: tops[first + offset] ?? 0,
    })),
    firstVisible: visibleRows(tops, view, 0).first,
    measure,
    scrollTo(index, headPx) {
      const list = scroller.current;
      const [topPx = 0, endPx = 0] = tops.subarray(index, index + 2);
      if (list === null) return;
      const minScrollPx = endPx + headPx - list.clientHeight;
      list.scrollTop = Math.min(topPx, Math.max(list.scrollTop, minScrollPx));
    },
  };
}
