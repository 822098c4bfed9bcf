import { type Zone, formatClock, formatDay } from '#web/lib/time/instant.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';

/** Returns a phrase that does not wrap, such as `at 02:40` or `4 Jan, 02:40`. */
export function formatStepTime(timeMs: number, zone: Zone, nowMs: number): string {
  const day = formatDay(timeMs, zone, nowMs)?.replace(/ \d+$/, ',') ?? 'at';
  return `${day} ${formatClock(timeMs, zone).slice(0, 5)}`.replaceAll(' ', '\u00A0');
}

/** Returns a phrase such as `02:10 to 02:40`. The end has a date only if it differs from that of the start. */
export const formatStepRange = ({ fromMs, toMs }: Bounds, zone: Zone, nowMs: number): string =>
  [formatStepTime(fromMs, zone, nowMs), formatStepTime(toMs, zone, fromMs)]
    .map((text) => text.replace(/^at\s/, ''))
    .join(' to ');
