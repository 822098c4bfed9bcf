/** `elements` names the panels in which something moved. */
export type Shift = { score: number; elements: string; tableTop: number };

/** TypeScript has no types for the Layout Instability API. */
type ShiftEntry = PerformanceEntry & { value?: number; sources?: { node: Node | null }[] };

/** Returns a list that grows with each layout shift. Runs in the browser, so it must be self-contained. */
export function recordShifts(): Shift[] {
  const shifts: Shift[] = [];
  const record = ({ value = 0, sources = [] }: Partial<ShiftEntry>): void => {
    const names = sources.map(({ node }) => {
      const element = node instanceof Element ? node : node?.parentElement;
      const panel = element?.closest('section');
      const name = panel?.ariaLabel ?? panel?.querySelector('h2')?.textContent ?? 'page';
      return element === panel ? name : `${element?.localName} in ${name}`;
    });
    const tableTop = Math.round(document.querySelector('table')?.getBoundingClientRect().top ?? 0);
    shifts.push({ score: value, elements: [...new Set(names)].join(', '), tableTop });
  };
  // The first entry gives the table's initial position.
  record({});
  new PerformanceObserver((list) => list.getEntries().forEach(record)).observe({ type: 'layout-shift' });
  return shifts;
}
