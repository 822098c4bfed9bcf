/** A single tooltip element shared by the whole page. This module is loaded on first use. */

type Shown = { over: HTMLElement; end: AbortController };

const GAP_PX = 4;

let note: HTMLElement | null = null;
let shown: Shown | null = null;

/** Shows `text` next to `anchor` until it loses hover and focus, Escape is pressed, or the page scrolls. */
export function showHint(over: HTMLElement, text: string): void {
  // The pointer or focus may have left while this module was loading.
  if (!over.matches(':hover, :focus')) return;
  shown?.end.abort();
  note ??= makeNote();
  note.textContent = text;
  note.showPopover();
  place(note, over.getBoundingClientRect());
  const end = new AbortController();
  shown = { over, end };
  end.signal.addEventListener('abort', () => note?.hidePopover());
  const { signal } = end;
  const leave = (): void => {
    if (!over.matches(':hover, :focus')) end.abort();
  };
  over.addEventListener('pointerleave', leave, { signal });
  // `:focus` stops matching only after the blur event.
  over.addEventListener('blur', () => queueMicrotask(leave), { signal });
  document.addEventListener('scroll', () => end.abort(), { signal, capture: true });
  document.addEventListener('keydown', ({ key }) => key === 'Escape' && end.abort(), { signal });
}

/** Hidden from screen readers, because the anchor already contains the text. */
function makeNote(): HTMLElement {
  const made = document.createElement('div');
  made.popover = 'manual';
  made.ariaHidden = 'true';
  made.className = 'hint';
  document.body.append(made);
  return made;
}

/**
 * Positions the tooltip below the anchor, or above it if there is no room, and keeps it inside the viewport.
 */
function place(made: HTMLElement, over: DOMRect): void {
  const { width, height } = made.getBoundingClientRect();
  const belowPx = over.bottom + GAP_PX;
  const topPx = belowPx + height <= innerHeight ? belowPx : over.top - GAP_PX - height;
  const leftPx = Math.min(over.left, document.documentElement.clientWidth - width - GAP_PX);
  made.style.top = `${topPx}px`;
  made.style.left = `${Math.max(leftPx, GAP_PX)}px`;
}
