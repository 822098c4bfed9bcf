/** Formats times in UTC, for text whose reader has no known time zone. */

/** Formats a time as `2026-11-20 03:12:07`. */
export const formatUtc = (atMs: number): string =>
  new Date(atMs).toISOString().replace('T', ' ').slice(0, 19);

/** Formats a time as `2026-11-20 03:12:07 UTC`. Omits the date if it is the date of `nowMs`. */
export function formatUtcTimestamp(atMs: number, { nowMs }: { nowMs?: number } = {}): string {
  const text = `${formatUtc(atMs)} UTC`;
  const isToday = nowMs !== undefined && text.startsWith(formatUtc(nowMs).slice(0, 10));
  return isToday ? text.slice(11) : text;
}
