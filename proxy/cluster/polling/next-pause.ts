/** Computes the delay until the next poll or probe round. */

/** Maximum backoff while no member responds. A recovered cluster is detected within this time. */
const CEILING_MS = 10_000;
/** Probes are cheap, and their results must not expire before the next round ends. */
const PROBE_CEILING_MS = 3000;
/** Keeps proxies that started together from polling in lockstep. */
const JITTER = 0.05;

/** Returns the delay after `failedPolls` consecutive polls without a response. `random` is in [0, 1]. */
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
 * Rounds a delay so that it ends together with those of other clusters. With 100 clusters, waking up for each
 * one costs more than polling several in a row.
 */
export function onGrid(pauseMs: number, intervalMs: number, nowMs: number): number {
  const stepMs = JITTER * intervalMs;
  return Math.round((nowMs + pauseMs) / stepMs) * stepMs - nowMs;
}

/**
 * Delay of the fallback probe timer. It exceeds every poll delay for the same interval, so probes normally
 * start with a poll.
 */
export const probePauseMs = (intervalMs: number, silentCalls: number): number =>
  nextPauseMs(intervalMs, silentCalls, 1, PROBE_CEILING_MS) + JITTER * intervalMs;
