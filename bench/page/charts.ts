/**
 * Logs `label` and the milliseconds since navigation start when an incident's charts are drawn. They arrive in one
 * response, so the first stands for all. Runs in the browser before the page's scripts, so it must be self-contained.
 */
export function reportCharts(label: string): void {
  const check = (): void => {
    if (document.querySelector('main svg[role="img"] g path') === null) requestAnimationFrame(check);
    // Element Timing ignores SVG paths. A task that is queued here runs after the frame has been rendered.
    else setTimeout(() => console.debug(`${label} ${performance.now()}`));
  };
  requestAnimationFrame(check);
}
