/** The timestamp format used in URLs: `2026-11-20T03:12:07Z`. */

/** The offset is required. A space is accepted for `+`, because query strings decode `+` as a space. */
const INSTANT = /^\d{4}-\d\d-\d\dT\d\d:\d\d(?::\d\d(?:\.\d{1,9})?)?(?:Z|[+ -]\d\d:\d\d)$/;

/** Returns Unix milliseconds, or null if the text is invalid. */
export function parseRfc3339(text: string | null): number | null {
  if (text === null || !INSTANT.test(text)) return null;
  const atMs = Date.parse(text.replace(' ', '+'));
  return Number.isNaN(atMs) ? null : atMs;
}

/** Formats in UTC and omits zero milliseconds. */
export const formatRfc3339 = (atMs: number): string => new Date(atMs).toISOString().replace('.000Z', 'Z');
