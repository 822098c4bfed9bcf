/**
 * Logs `label` and the milliseconds since navigation start when the first member row, wall tile, member
 * heading or incident title is painted. Runs in the browser before the page's scripts, so it must be self-contained.
 */
export function reportFirstRow(label: string): void {
  const { pathname } = location;
  const selector = pathname.startsWith('/wall')
    ? '[data-form] li'
    : pathname.includes('/members/')
      ? 'main:not(#meanwhile) :is(h1:not(.sr-only), h2)'
      : pathname.startsWith('/incidents/')
        ? 'main:not(#meanwhile) h1'
        : 'tbody tr a[href*="/members/"]';
  new PerformanceObserver((list, observer) => {
    console.debug(`${label} ${list.getEntries()[0]?.startTime}`);
    observer.disconnect();
  }).observe({ type: 'element' });
  // Runs before each frame. Element Timing reports the block that contains the text, so mark every
  // descendant.
  const markFirstRow = (): void => {
    const first = document.querySelector(selector)?.closest('tr, li, h1, h2');
    if (first === null || first === undefined || first.textContent === '')
      requestAnimationFrame(markFirstRow);
    else
      for (const each of [first, ...first.querySelectorAll('*')]) each.setAttribute('elementtiming', 'row');
  };
  requestAnimationFrame(markFirstRow);
}
