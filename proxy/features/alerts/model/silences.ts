/** The identity of a silence and the windows of a recurring one. */

import { Cron } from 'croner';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { Recurrence, Silence } from '#core/wire/alerts.ts';
import { idOf } from './ids.ts';

export type NewSilence = Omit<Silence, 'id' | 'by'>;
type SilenceWindow = Pick<Silence, 'fromMs' | 'toMs'>;

/** A repeated request gets the same ID on every proxy. A copy would outlive the silence that the user ends. */
export function silenceId(silence: NewSilence, by: string | null): string {
  const { cluster, member, instance, fromMs, toMs, repeat, why } = silence;
  return idOf(cluster, member, instance, repeat ?? [fromMs, toMs], why, by);
}

/** Returns the first window that ends after `nowMs`. */
export function windowAt(
  { weekdays, time, durationMinutes, timeZone }: Recurrence,
  nowMs: number,
): SilenceWindow {
  const [hour, minute] = time.split(':').map(Number);
  const durationMs = durationMinutes * MINUTE_MS;
  const cron = new Cron(`${minute} ${hour} * * ${weekdays.join(',')}`, { timezone: timeZone });
  const fromMs = cron.nextRun(new Date(nowMs - durationMs))?.getTime() ?? 0;
  return { fromMs, toMs: fromMs + durationMs };
}

/** Alerting checks every second, and a window takes about a millisecond to compute. */
const windows = new WeakMap<Recurrence, { atMs: number; window: SilenceWindow }>();

function cachedWindowAt(repeat: Recurrence, nowMs: number): SilenceWindow {
  const cached = windows.get(repeat);
  if (cached !== undefined && cached.atMs <= nowMs && nowMs < cached.window.toMs) return cached.window;
  const window = windowAt(repeat, nowMs);
  windows.set(repeat, { atMs: nowMs, window });
  return window;
}

/** Moves recurring silences to their current or next window, and omits the silences that have expired. */
export const silencesAt = (silences: readonly Silence[], nowMs: number): Silence[] =>
  silences
    .map((each) => ({ ...each, ...(each.repeat && cachedWindowAt(each.repeat, nowMs)) }))
    .filter(({ toMs }) => toMs > nowMs);

export const activeSilences = (silences: readonly Silence[], cluster: string, nowMs: number): Silence[] =>
  silencesAt(silences, nowMs).filter((each) => each.fromMs <= nowMs && (each.cluster ?? cluster) === cluster);
