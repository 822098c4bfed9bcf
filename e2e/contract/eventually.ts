import { setTimeout as sleep } from 'node:timers/promises';

const PAUSE_MS = 100;

/** Shorter than the test runner's timeout, so that failures show the last assertion error. */
const TIMEOUT_MS = 100_000;

/**
 * Retries `attempt` every `pauseMs` until it succeeds, and returns its result. After `withinMs`, throws the
 * last error with the elapsed time. A running attempt is not interrupted.
 */
export async function eventually<T>(
  attempt: () => T | Promise<T>,
  { withinMs = TIMEOUT_MS, pauseMs = PAUSE_MS }: { withinMs?: number; pauseMs?: number } = {},
): Promise<T> {
  const startedAtMs = Date.now();
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      const tookMs = Date.now() - startedAtMs;
      if (tookMs > withinMs)
        throw new Error(`still failing after ${tookMs} ms: ${String(error)}`, { cause: error });
    }
    await sleep(pauseMs);
  }
}
