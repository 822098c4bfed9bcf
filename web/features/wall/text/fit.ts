/** Measures content to fit it on a screen that cannot be scrolled. */

/** Whether the element's content fits without overflow, allowing 1 px for rounding. */
export const contentFits = (element: Element): boolean =>
  element.scrollWidth <= element.clientWidth + 1 && element.scrollHeight <= element.clientHeight + 1;

/**
 * Binary search for the largest integer that fits, or `min` if none does. The last call to `fits` is always
 * with the result, so its side effects remain applied.
 */
export function largestFitting(min: number, max: number, fits: (value: number) => boolean): number {
  if (fits(max)) return max;
  let [low, high] = [min, max - 1];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (fits(middle)) low = middle;
    else high = middle - 1;
  }
  fits(low);
  return low;
}

let canvasContext: OffscreenCanvasRenderingContext2D | null = null;

/** Returns a function that measures text width in pixels, using the element's font. */
function createTextMeasurer(element: Element): (text: string) => number {
  const { fontWeight, fontSize, fontFamily } = getComputedStyle(element);
  const font = `${fontWeight} ${fontSize} ${fontFamily}`;
  return (text) => {
    canvasContext ??= new OffscreenCanvas(1, 1).getContext('2d');
    if (canvasContext === null) return 0;
    canvasContext.font = font;
    return canvasContext.measureText(text).width;
  };
}

/**
 * The fraction of a truncated name that is taken from its start. More is taken from the end, where member
 * names usually differ.
 */
const HEAD_SHARE = 0.35;

/** Returns the first text that fits the element's width. If none fits, truncates the last in the middle. */
export function fittingText(texts: readonly string[], element: Element): string {
  const availablePx = element.clientWidth;
  const widthOf = createTextMeasurer(element);
  const fitting = texts.find((text) => widthOf(text) <= availablePx + 1);
  if (fitting !== undefined) return fitting;
  const chars = Array.from(texts.at(-1) ?? '');
  return truncateMiddle(
    chars,
    largestFitting(1, chars.length - 1, (length) => widthOf(truncateMiddle(chars, length)) <= availablePx),
  );
}

function truncateMiddle(chars: readonly string[], length: number): string {
  const head = Math.floor(length * HEAD_SHARE);
  return `${chars.slice(0, head).join('')}…${chars.slice(chars.length - length + head).join('')}`;
}
