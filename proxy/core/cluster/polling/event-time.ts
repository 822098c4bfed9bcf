/** An event can arrive late, and its timestamp comes from a member's clock. */

import { CLOCK_SKEW_MS } from '#core/domain/server-timings.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { DateHeader } from '../sensors/clock-sensor.ts';

/**
 * Returns a time on Rollcall's clock by which the event had been sent. `clock` is from the member's last probe. The
 * header is truncated to seconds, so the result errs only on the late side.
 */
export function sentAtMsOf(
  { atMs }: LifecycleEvent,
  receivedAtMs: number,
  clock: DateHeader | undefined,
): number {
  const offsetMs = clock === undefined ? Number.NaN : Date.parse(clock.date) - clock.receivedAtMs;
  // The timestamp of a clock that is far off has been replaced with the time of arrival.
  const isUsable = Math.abs(offsetMs) <= CLOCK_SKEW_MS && atMs !== receivedAtMs;
  return isUsable ? Math.min(receivedAtMs, atMs - offsetMs) : receivedAtMs;
}
