/** Absorbs the rounding of fractional row heights. */
const TOLERANCE_PX = 1;
/** The height of the "Scroll for more" label. */
const LABEL_PX = 16;

/** Returns the height between the last whole row and the bottom edge, or 0 if nothing should be covered. */
function coverHeight(scroller: HTMLElement): number {
  const { scrollHeight, scrollTop, clientHeight, clientTop } = scroller;
  if (scrollHeight - scrollTop - clientHeight <= TOLERANCE_PX) return 0;
  const top = scroller.getBoundingClientRect().top + clientTop;
  const bottom = top + clientHeight;
  let cutAt = top;
  for (const row of scroller.querySelectorAll(':scope > li, :scope > * > li, tbody > tr')) {
    const rowBottom = row.getBoundingClientRect().bottom;
    const staysVisible = rowBottom <= bottom - LABEL_PX || cutAt <= top + TOLERANCE_PX;
    // The first visible row and the focused row are never covered, even if they do not fit.
    if (staysVisible || (row.matches(':focus-within') && cutAt < bottom)) cutAt = rowBottom;
    else return bottom - cutAt < LABEL_PX ? 0 : bottom - cutAt;
  }
  return 0;
}

/**
 * A ref callback for a scrolling list or table. While it is at rest and has more rows below, a "Scroll for
 * more" label covers the row that its bottom edge would cut. CSS cannot do this, because rows differ in height.
 */
export function hideCutRow(scroller: HTMLElement | null): (() => void) | undefined {
  if (scroller === null) return undefined;
  const reveal = (): void => scroller.removeAttribute('data-more');
  const update = (): void => {
    const heightPx = coverHeight(scroller);
    scroller.toggleAttribute('data-more', heightPx > 0);
    if (heightPx > 0) scroller.style.setProperty('--cover', `${heightPx}px`);
  };
  const resizes = new ResizeObserver(update);
  resizes.observe(scroller);
  // Observing again reports the size after the next layout, so a change of rows forces no extra layout.
  const mutations = new MutationObserver(() => {
    resizes.unobserve(scroller);
    resizes.observe(scroller);
  });
  mutations.observe(scroller, { childList: true, subtree: true });
  const listeners = new AbortController();
  const options = { passive: true, signal: listeners.signal };
  scroller.addEventListener('scroll', reveal, options);
  scroller.addEventListener('scrollend', update, options);
  scroller.addEventListener('focusin', update, options);
  return () => {
    resizes.disconnect();
    mutations.disconnect();
    listeners.abort();
  };
}
