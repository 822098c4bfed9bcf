/** A single tooltip element shared by the whole page. This module is loaded on first use. */

type ActiveHint = { anchor: HTMLElement; end: AbortController };

const GAP_PX = 4;

let tooltip: HTMLElement | null = null;
let active: ActiveHint | null = null;

/** Shows `text` next to `anchor` until it loses hover and focus, Escape is pressed, or the page scrolls. */
export function showHint(anchor: HTMLElement, text: string): void {
  // The pointer or focus may have left while this module was loading.
  if (!anchor.matches(':hover, :focus')) return;
  active?.end.abort();
  tooltip ??= createTooltip();
  tooltip.textContent = text;
  tooltip.showPopover();
  position(tooltip, anchor.getBoundingClientRect());
  const end = new AbortController();
  active = { anchor, end };
  end.signal.addEventListener('abort', () => tooltip?.hidePopover());
  const { signal } = end;
  const leave = (): void => {
    if (!anchor.matches(':hover, :focus')) end.abort();
  };
  anchor.addEventListener('pointerleave', leave, { signal });
  // `:focus` stops matching only after the blur event.
  anchor.addEventListener('blur', () => queueMicrotask(leave), { signal });
  document.addEventListener('scroll', () => end.abort(), { signal, capture: true });
  document.addEventListener('keydown', ({ key }) => key === 'Escape' && end.abort(), { signal });
}

/** Hidden from screen readers, because the anchor already contains the text. */
function createTooltip(): HTMLElement {
  const element = document.createElement('div');
  element.popover = 'manual';
  element.ariaHidden = 'true';
  element.className = 'hint';
  document.body.append(element);
  return element;
}

/**
 * Positions the tooltip below the anchor, or above it if there is no room, and keeps it inside the viewport.
 */
function position(element: HTMLElement, anchor: DOMRect): void {
  const { width, height } = element.getBoundingClientRect();
  const belowPx = anchor.bottom + GAP_PX;
  const topPx = belowPx + height <= innerHeight ? belowPx : anchor.top - GAP_PX - height;
  const leftPx = Math.min(anchor.left, document.documentElement.clientWidth - width - GAP_PX);
  element.style.top = `${topPx}px`;
  element.style.left = `${Math.max(leftPx, GAP_PX)}px`;
}
