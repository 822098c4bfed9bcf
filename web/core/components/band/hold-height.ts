/**
 * Keeps the band's lower edge from moving up, so that the page below it holds still. The band also takes over
 * the space of a banner above it that disappears. Its style limits `--held` to half of the window, because a
 * passing headline can fill a phone's screen. Returns a function that ends the hold.
 */
export function holdHeight(band: HTMLElement): () => void {
  const frame = band.closest('.cluster-frame') ?? band;
  // The lowest edge for each number of expanded parts, so that collapsing one gives its space back.
  let edges: number[] = [];
  let width = innerWidth;

  const hold = (): void => {
    const expanded = band.querySelectorAll('details[open], [aria-expanded=true]').length;
    const top = band.getBoundingClientRect().top - frame.getBoundingClientRect().top;
    edges = edges.slice(0, expanded + 1);
    band.style.setProperty('--held', `${Math.max(0, (edges.findLast(Boolean) ?? 0) - top)}px`);
    edges[expanded] = top + band.getBoundingClientRect().height;
  };
  const refit = (): void => {
    edges = [];
    width = innerWidth;
    hold();
  };
  // A phone's window changes its height during scrolling.
  const onResize = (): void => (innerWidth === width ? undefined : refit());

  const observer = new MutationObserver(hold);
  observer.observe(frame, { childList: true });
  observer.observe(band, { subtree: true, childList: true, characterData: true, attributeFilter: ['open'] });
  addEventListener('resize', onResize);
  hold();
  return () => {
    observer.disconnect();
    removeEventListener('resize', onResize);
    band.style.removeProperty('--held');
  };
}
