/** Absorbs the rounding of fractional row heights. */
const TOLERANCE_PX = 1;

/** Returns the row that crosses the bottom edge, unless no other row is visible above it. */
function findCutRow(scroller: HTMLElement): Element | undefined {
  const top = scroller.getBoundingClientRect().top + scroller.clientTop;
  const bottom = top + scroller.clientHeight;
  let previousBottom = top;
  for (const row of scroller.querySelectorAll(':scope > li, :scope > * > li, tbody > tr')) {
    const box = row.getBoundingClientRect();
    if (box.bottom > bottom + TOLERANCE_PX)
      return box.top < bottom && previousBottom > top + TOLERANCE_PX ? row : undefined;
    previousBottom = box.bottom;
  }
  return undefined;
}

/**
 * A ref callback for a scrolling list or table. While it is at rest, the row that its bottom edge would cut
 * gets `data-cut`, which makes it transparent. The row stays in the layout, so it can be scrolled to and
 * focused.
 */
export function hideCutRow(scroller: HTMLElement | null): (() => void) | undefined {
  if (scroller === null) return undefined;
  let cut: Element | undefined;
  const mark = (row: Element | undefined): void => {
    if (row === cut) return;
    cut?.removeAttribute('data-cut');
    row?.setAttribute('data-cut', '');
    cut = row;
  };
  const update = (): void => mark(findCutRow(scroller));
  const resizes = new ResizeObserver(update);
  resizes.observe(scroller);
  // Observing again reports the size after the next layout, so a change of rows forces no extra layout.
  const mutations = new MutationObserver(() => {
    resizes.unobserve(scroller);
    resizes.observe(scroller);
  });
  mutations.observe(scroller, { childList: true, subtree: true });
  const reveal = (): void => mark(undefined);
  scroller.addEventListener('scroll', reveal, { passive: true });
  scroller.addEventListener('scrollend', update);
  return () => {
    resizes.disconnect();
    mutations.disconnect();
    scroller.removeEventListener('scroll', reveal);
    scroller.removeEventListener('scrollend', update);
  };
}
