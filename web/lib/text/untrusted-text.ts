/** Helpers for displaying text from a cluster, which can have any content and length. */

/** Truncates to `max` UTF-16 code units with an ellipsis, without splitting a surrogate pair. */
export function clip(text: string, max: number): string {
  if (text.length <= max) return text;
  const cut = text.slice(0, max - 1);
  const half = /[\uD800-\uDBFF]$/.test(cut);
  return `${half ? cut.slice(0, -1) : cut}…`;
}

/**
 * Removes control and bidi characters, for places where `<bdi>` is not available, such as the document title.
 */
export const stripBidiControls = (text: string): string =>
  text.replaceAll(/[\p{Cc}\u2028-\u202e\u2066-\u2069]/gu, '');
