/** When the next beat of a roll call is due. */

/** While nothing answers at all, beats come ever slower up to this: a cluster that is back is seen within it. */
const CEILING_MS = 10_000;
/** Probes cost least, and what the last ones found must not grow too old to stand before the next have ended. */
const PROBE_CEILING_MS = 3000;
/** Proxies that were started together must not ask together for ever. */
const JITTER = 0.05;

/**
 * The pause (ms) before the next beat, after `silentCalls` roll calls in a row that nobody answered. `random` in [0, 1].
 */
export function nextPauseMs(
  intervalMs: number,
  silentCalls: number,
  random: number,
  ceilingMs = CEILING_MS,
): number {
  const pauseMs = Math.min(Math.max(ceilingMs, intervalMs), intervalMs * 2 ** Math.min(silentCalls, 16));
  return pauseMs * (1 + JITTER * (2 * random - 1));
}

/**
 * A pause, made as much longer or shorter as it takes to end together with those of other clusters. To wake up for each of a hundred
 * costs more than to poll a few in a row.
 */
export function onGrid(pauseMs: number, intervalMs: number, nowMs: number): number {
  const stepMs = JITTER * intervalMs;
  return Math.round((nowMs + pauseMs) / stepMs) * stepMs - nowMs;
}

/** The pause (ms) after which probes go by themselves: longer than any of a poll of the same pace, so that this takes them along. */
export const probePauseMs = (intervalMs: number, silentCalls: number): number =>
  nextPauseMs(intervalMs, silentCalls, 1, PROBE_CEILING_MS) + JITTER * intervalMs;
