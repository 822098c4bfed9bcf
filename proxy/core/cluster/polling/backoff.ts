/** Computes the delay until the next poll or probe round. */

/** Maximum backoff while no member responds. A recovered cluster is detected within this time. */
const MAX_BACKOFF_MS = 10_000;
/**
 * Probes back off less than polls, because they are cheap and their results must not expire before the next
 * round ends.
 */
const MAX_PROBE_BACKOFF_MS = 3000;
/** Random variation of the delay, which prevents proxies that started together from polling in lockstep. */
const JITTER = 0.05;

/** Returns the delay after `failedPolls` consecutive polls without a response. `random` is in [0, 1]. */
export function pollDelayMs(
  intervalMs: number,
  failedPolls: number,
  random: number,
  maxMs = MAX_BACKOFF_MS,
): number {
  const delayMs = Math.min(Math.max(maxMs, intervalMs), intervalMs * 2 ** Math.min(failedPolls, 16));
  return delayMs * (1 + JITTER * (2 * random - 1));
}

/**
 * Rounds a delay so that it ends together with those of other clusters. With 100 clusters, waking up for each
 * one costs more than polling several in a row.
 */
export function alignDelay(delayMs: number, intervalMs: number, nowMs: number): number {
  const stepMs = JITTER * intervalMs;
  return Math.round((nowMs + delayMs) / stepMs) * stepMs - nowMs;
}

/**
 * Delay of the fallback probe timer. It exceeds every poll delay for the same interval, so probes normally
 * start with a poll.
 */
export const probeDelayMs = (intervalMs: number, failedPolls: number): number =>
  pollDelayMs(intervalMs, failedPolls, 1, MAX_PROBE_BACKOFF_MS) + JITTER * intervalMs;
