/** Moves the focus between the rows of a table marked with `data-shortcut="rows"`, using `aria-rowindex`. */

export type RowStep = 'down' | 'up' | 'first' | 'last';

/** ARIA row indexes start at 1, and the header is row 1. */
const FIRST_ROW_INDEX = 2;
/** How many animation frames to wait for a row to render after scrolling to it. */
const MAX_WAIT_FRAMES = 30;

/** Returns false if the page has no such table or there is no row to move to. */
export function stepRow(step: RowStep): boolean {
  const list = document.querySelector('[data-shortcut="rows"]');
  if (list === null) return false;
  const focusedRow = document.activeElement?.closest('[aria-rowindex]') ?? null;
  const inside = list.contains(focusedRow);
  const last = Number(list.querySelector('[aria-rowcount]')?.ariaRowCount);
  if (step === 'first' || step === 'last') {
    // Outside the table, Home and End scroll the page.
    if (!inside) return false;
    const index = step === 'first' ? FIRST_ROW_INDEX : last;
    list.scrollTop = step === 'first' ? 0 : list.scrollHeight;
    focusWhenRendered(list, index, MAX_WAIT_FRAMES);
    return true;
  }
  const index = inside
    ? Number(focusedRow?.ariaRowIndex) + (step === 'down' ? 1 : -1)
    : firstVisibleRow(list);
  if (focusRow(list, index)) return true;
  if (!inside || index < FIRST_ROW_INDEX || index > last) return false;
  // The row is not rendered yet, which can happen on a busy page.
  focusedRow?.scrollIntoView({ block: 'nearest' });
  focusWhenRendered(list, index, MAX_WAIT_FRAMES);
  return true;
}

function focusWhenRendered(list: Element, index: number, frames: number): void {
  if (focusRow(list, index) || frames === 0) return;
  requestAnimationFrame(() => focusWhenRendered(list, index, frames - 1));
}

/** Returns false if the row is not rendered. Overscan makes that rare for adjacent rows. */
function focusRow(list: Element, index: number): boolean {
  const row = list.querySelector(`[aria-rowindex="${index}"]`);
  const link = row?.querySelector<HTMLElement>('a[href]');
  if (link === null || link === undefined) return false;
  row?.scrollIntoView({ block: 'nearest' });
  link.focus({ preventScroll: true });
  return true;
}

/** The index of the first fully visible row. */
function firstVisibleRow(list: Element): number {
  const rows = [...list.querySelectorAll('[aria-rowindex]')];
  const head = rows.find((row) => Number(row.ariaRowIndex) < FIRST_ROW_INDEX);
  const topPx = Math.max(head?.getBoundingClientRect().bottom ?? 0, 0);
  const visible = rows
    .filter((row) => row !== head && row.getBoundingClientRect().top >= topPx - 1)
    .map((row) => Number(row.ariaRowIndex));
  return Math.min(...visible);
}
