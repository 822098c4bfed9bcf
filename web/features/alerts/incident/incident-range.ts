import { SECOND_MS } from '~domain/time.ts';
import type { IncidentSummary } from '~wire/incident.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';

/** An open incident extends to the current time. */
export const rangeOf = (
  { startedAtMs, startedAfterMs, endedAtMs }: IncidentSummary,
  nowMs: number,
): Bounds => ({
  fromMs: startedAfterMs ?? startedAtMs,
  toMs: Math.max(endedAtMs ?? nowMs, startedAtMs + 1),
});

const MIN_MARGIN_MS = 30 * SECOND_MS;

/** Adds some context before and after the range, but never extends it into the future. */
export function withMargin({ fromMs, toMs }: Bounds, nowMs: number): Bounds {
  const marginMs = Math.max(MIN_MARGIN_MS, Math.round((toMs - fromMs) / 8));
  return { fromMs: fromMs - marginMs, toMs: Math.max(toMs, Math.min(toMs + marginMs, nowMs)) };
}
