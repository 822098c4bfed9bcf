/**
 * Formats times and durations as Go does. Inputs are in milliseconds, so the sub-millisecond digits are
 * derived from the input to look realistic and be deterministic.
 */

const madeUpNanos = (ms: number): number => (Math.abs(ms) * 7919) % 1_000_000;

const trimZeros = (digits: string): string => digits.replace(/0+$/, '');

const fraction = (ms: number): string => {
  const digits = trimZeros(String((Math.abs(ms) % 1000) * 1_000_000 + madeUpNanos(ms)).padStart(9, '0'));
  return digits === '' ? '' : `.${digits}`;
};

/**
 * Formats a duration like Go's `time.Duration.String()`, such as `20.465676514s` or `1h0m3s`. `rounded`
 * rounds to whole seconds.
 */
export function goDuration(ms: number, options: { rounded: boolean }): string {
  const shownMs = options.rounded ? Math.round(ms / 1000) * 1000 : ms;
  const totalSeconds = Math.floor(shownMs / 1000);
  const hours = Math.floor(totalSeconds / 3600);
  const minutes = Math.floor((totalSeconds % 3600) / 60);
  const seconds = `${totalSeconds % 60}${options.rounded ? '' : fraction(shownMs)}s`;
  if (hours > 0) return `${hours}h${minutes}m${seconds}`;
  return minutes > 0 ? `${minutes}m${seconds}` : seconds;
}

/**
 * Formats a UTC time like Go's `time.Time.String()`: `2026-11-23 10:57:27.217897438 +0000 UTC`. `rounded`
 * omits the fractional seconds and the zone name.
 */
export function goTime(atMs: number, options: { rounded: boolean }): string {
  const [date, time] = new Date(atMs).toISOString().slice(0, 19).split('T');
  return options.rounded ? `${date} ${time} +0000` : `${date} ${time}${fraction(atMs)} +0000 UTC`;
}

/** Formats a time as RFC 3339 with nanoseconds, as used in events and operations. */
export const goTimestamp = (atMs: number): string =>
  `${new Date(atMs).toISOString().slice(0, 19)}${fraction(atMs)}Z`;
