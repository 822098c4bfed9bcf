import {
  type VirtualItem,
  type VirtualizerOptions,
  observeElementOffset,
  useVirtualizer,
} from '@tanstack/react-virtual';
import { type RefObject, useCallback, useEffect, useState } from 'react';
import { flushSync } from 'react-dom';

type VirtualRowsOptions = {
  count: number;
  scroller: RefObject<HTMLElement | null>;
  /** Set if `scroller` has its full height and moves with the page. */
  scrollsPage?: boolean;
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
  measure(row: HTMLElement | null): void;
  /** Scrolls the minimum distance that shows the whole row. `headPx` is the height of the sticky header. */
  scrollTo(index: number, headPx: number): void;
};

/** Extra rows rendered on each side of the viewport. */
const OVERSCAN = 8;
/** The assumed viewport on the server and until the scroll container is measured. */
const INITIAL_RECT = { width: 0, height: 600 };

/**
 * Focusing a row scrolls immediately, but the scroll event fires only with the next frame. On a busy machine,
 * Tab would run out of rendered rows before then, so the offset is also read when the focus moves.
 */
const observeScrollAndFocus: typeof observeElementOffset = (virtualizer, onOffset) => {
  const list = virtualizer.scrollElement;
  const onFocus = (): void => {
    if (list !== null && list.scrollTop !== virtualizer.scrollOffset)
      flushSync(() => onOffset(list.scrollTop, virtualizer.isScrolling));
  };
  const stopObserving = observeElementOffset(virtualizer, onOffset);
  list?.addEventListener('focusin', onFocus);
  return () => {
    stopObserving?.();
    list?.removeEventListener('focusin', onFocus);
  };
};

const pageOffsetOf = (list: HTMLElement | null): number => -(list?.getBoundingClientRect().top ?? 0);

/** Calls `listener` now and on each of the window's events. */
function observeWindow(types: readonly string[], listener: (event?: Event) => void): () => void {
  const listeners = new AbortController();
  for (const type of types) addEventListener(type, listener, { signal: listeners.signal });
  listener();
  return () => listeners.abort();
}

/** Unlike `useWindowVirtualizer`, this needs no fixed margin, so notes above the list can come and go. */
const PAGE_SCROLLING: Partial<VirtualizerOptions<HTMLElement, HTMLElement>> = {
  observeElementRect: (_, onRect) =>
    observeWindow(['resize'], () => onRect({ width: 0, height: innerHeight })),
  observeElementOffset: ({ scrollElement }, onOffset) =>
    observeWindow(['scroll', 'scrollend', 'focusin'], (event) =>
      onOffset(pageOffsetOf(scrollElement), event?.type === 'scroll'),
    ),
  // The router sets the initial position. This only makes up for rows above the window that change height.
  scrollToFn(offset, { adjustments }, { scrollElement }) {
    if (adjustments) scrollBy(0, offset + adjustments - pageOffsetOf(scrollElement));
  },
};

/** Back restores an offset in pixels, which shows the same rows only if those above keep their heights. */
let lastPageRows: VirtualItem[] = [];

/**
 * Returns the offset at which the virtualized list shows the rows that are in view now. The rows above them
 * change from their rendered height to the estimate, so the current offset would show other rows.
 */
function equivalentOffset(list: HTMLElement, estimateHeightPx: (index: number) => number): number {
  let remainingPx = list.scrollTop;
  let offsetPx = 0;
  for (const [index, row] of list.querySelectorAll<HTMLElement>('[data-index]').entries()) {
    if (row.offsetHeight > remainingPx) break;
    remainingPx -= row.offsetHeight;
    offsetPx += estimateHeightPx(index);
  }
  return offsetPx + remainingPx;
}

/** Configures TanStack Virtual for the app's lists. Import it only from lazily loaded code. */
export function useVirtualRows({
  count,
  scroller,
  scrollsPage = false,
  keyOf,
  estimateHeightPx,
}: VirtualRowsOptions): VirtualRowsState {
  // If a parent's scroll container mounts together with the rows, its ref is set only after the virtualizer
  // has looked for it.
  const [element, setElement] = useState<HTMLElement | null>(null);
  useEffect(() => setElement(scroller.current), [scroller]);
  const virtualizer = useVirtualizer<HTMLElement, HTMLElement>({
    count,
    getScrollElement: () => scroller.current ?? element,
    // oxlint-disable-next-line react/exhaustive-deps -- new estimates apply only when this function changes
    getItemKey: useCallback((index: number) => keyOf(index), [keyOf, estimateHeightPx]),
    estimateSize: estimateHeightPx,
    observeElementOffset: observeScrollAndFocus,
    overscan: OVERSCAN,
    initialRect: INITIAL_RECT,
    // The user may have scrolled while this code was loading. The default would scroll back to the top.
    initialOffset: () => (scroller.current ? equivalentOffset(scroller.current, estimateHeightPx) : 0),
    ...(scrollsPage && { ...PAGE_SCROLLING, initialMeasurementsCache: lastPageRows }),
  });
  useEffect(() => {
    return () => {
      if (scrollsPage) lastPageRows = virtualizer.takeSnapshot();
    };
  }, [scrollsPage, virtualizer]);
  const rows = virtualizer.getVirtualItems().map(({ index, start }) => ({ index, topPx: start }));
  return {
    heightPx: virtualizer.getTotalSize(),
    rows,
    firstVisible: virtualizer.range?.startIndex ?? 0,
    measure: virtualizer.measureElement,
    scrollTo(index, headPx) {
      const list = scroller.current;
      const row = virtualizer.measurementsCache[index];
      if (list === null || row === undefined) return;
      list.scrollTop = Math.min(row.start, Math.max(list.scrollTop, row.end + headPx - list.clientHeight));
    },
  };
}
