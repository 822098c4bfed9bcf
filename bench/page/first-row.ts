/**
 * Runs in the page, before anything of it: writes `label` and the time since the start of the navigation, ms, to the
 * console, once what a page is opened for has been painted: the first row of members, on a wall the first of them, and of one
 * member its name. Must not refer to anything outside of itself.
 */
export function reportFirstRow(label: string): void {
  const { pathname } = location;
  const wanted = pathname.startsWith('/wall')
    ? '[data-form] li'
    : pathname.includes('/members/')
      ? 'main section h1'
      : 'tbody tr a[href*="/members/"]';
  new PerformanceObserver((list, observer) => {
    console.debug(`${label} ${list.getEntries()[0]?.startTime}`);
    observer.disconnect();
  }).observe({ type: 'element' });
  // Before each frame is painted. Element Timing tells of the block that a text is in, whichever of these that is.
  const look = (): void => {
    const first = document.querySelector(wanted)?.closest('tr, li, h1');
    if (first === null || first === undefined || first.textContent === '') requestAnimationFrame(look);
    else
      for (const each of [first, ...first.querySelectorAll('*')]) each.setAttribute('elementtiming', 'row');
  };
  requestAnimationFrame(look);
}
