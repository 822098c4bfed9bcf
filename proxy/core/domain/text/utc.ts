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

/** Matches quoted text too, so that the times inside it are skipped. */
const TIMESTAMP = /"[^"]*"|(?:(\d{4}-\d\d-\d\d) )?(\d\d:\d\d:\d\d) UTC/g;

/**
 * Rewrites the times that `formatUtcTimestamp` put into a sentence at `writtenAtMs`. The proxy writes a sentence once
 * for all viewers and for the history, before their time zones are known.
 */
export const reformatTimestamps = (
  text: string,
  writtenAtMs: number,
  format: (atMs: number) => string,
): string =>
  text.replaceAll(TIMESTAMP, (match, day: string | undefined, time: string | undefined) => {
    const atMs = Date.parse(`${day ?? formatUtc(writtenAtMs).slice(0, 10)}T${time}Z`);
    return time === undefined || Number.isNaN(atMs) ? match : format(atMs);
  });
