/** Measures content to fit it on a screen that cannot be scrolled. */

/** Whether the element's content fits without overflow, allowing 1 px for rounding. */
export const holdsAll = (element: Element): boolean =>
  element.scrollWidth <= element.clientWidth + 1 && element.scrollHeight <= element.clientHeight + 1;

/**
 * Binary search for the largest integer that fits, or `min` if none does. The last call to `fits` is always
 * with the result, so its side effects remain applied.
 */
export function largestFitting(least: number, most: number, fits: (value: number) => boolean): number {
  if (fits(most)) return most;
  let [low, high] = [least, most - 1];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (fits(middle)) low = middle;
    else high = middle - 1;
  }
  fits(low);
  return low;
}

let pen: OffscreenCanvasRenderingContext2D | null = null;

/** Returns a function that measures text width in pixels, using the element's font. */
export function widthsIn(element: Element): (text: string) => number {
  const { fontWeight, fontSize, fontFamily } = getComputedStyle(element);
  const font = `${fontWeight} ${fontSize} ${fontFamily}`;
  return (text) => {
    pen ??= new OffscreenCanvas(1, 1).getContext('2d');
    if (pen === null) return 0;
    pen.font = font;
    return pen.measureText(text).width;
  };
}

/**
 * Share of a truncated name taken from its start. The end gets more because member names usually differ
 * there.
 */
const HEAD = 0.35;

/** Returns the first text that fits the element's width. If none fits, truncates the last in the middle. */
export function fittingText(texts: readonly string[], element: Element): string {
  const roomPx = element.clientWidth;
  const widthOf = widthsIn(element);
  const fitting = texts.find((text) => widthOf(text) <= roomPx + 1);
  if (fitting !== undefined) return fitting;
  const letters = Array.from(texts.at(-1) ?? '');
  return shortened(
    letters,
    largestFitting(1, letters.length - 1, (kept) => widthOf(shortened(letters, kept)) <= roomPx),
  );
}

function shortened(letters: readonly string[], kept: number): string {
  const head = Math.floor(kept * HEAD);
  return `${letters.slice(0, head).join('')}…${letters.slice(letters.length - kept + head).join('')}`;
}
