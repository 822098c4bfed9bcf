import { type Zone, formatClock, formatDay } from '#web/lib/time/instant.ts';

/** Returns a phrase that does not wrap, such as `at 02:40` or `4 Jan, 02:40`. */
export function formatStepTime(timeMs: number, zone: Zone, nowMs: number): string {
  const day = formatDay(timeMs, zone, nowMs)?.replace(/ \d+$/, ',') ?? 'at';
  return `${day} ${formatClock(timeMs, zone).slice(0, 5)}`.replaceAll(' ', '\u00A0');
}
