import { MINUTE_MS } from '~domain/time.ts';
import { type Zone, formatClock, formatDate } from '#web/lib/time/instant.ts';
import type { Tick } from '#web/lib/time/time-ticks.ts';

/** A tick at midnight shows the date instead of the time. */
export function tickLabel({ atMs, midnight }: Tick, stepMs: number, zone: Zone): string {
  if (midnight) return formatDate(atMs, zone);
  const clock = formatClock(atMs, zone);
  return stepMs < MINUTE_MS ? clock : clock.slice(0, 5);
}

/** Omits the year, for a narrow axis. */
export const shortTickLabel: typeof tickLabel = (tick, stepMs, zone) =>
  tickLabel(tick, stepMs, zone).replace(/ \d{4}$/, '');
