const INITIAL_DELAY_MS = 500;
const MAX_DELAY_MS = 10_000;

/**
 * The retry delay after `failures` consecutive failures (at least 1). `random` (0 to 1) subtracts up to half
 * as jitter, so that clients do not all reconnect at once.
 */
export function backOffMs(failures: number, random: number): number {
  const fullMs = Math.min(MAX_DELAY_MS, INITIAL_DELAY_MS * 2 ** Math.min(failures - 1, 10));
  return Math.round(fullMs * (1 - random / 2));
}
