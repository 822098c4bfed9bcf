import { vi } from 'vitest';

/**
 * Retries until `check` passes. Vitest's default timeout of 1 s is too short on a busy machine. This one is shorter
 * than the test timeout, so that a failure names the condition.
 */
export const waitFor = <T>(check: () => T | Promise<T>, timeoutMs = 50_000): Promise<T> =>
  vi.waitFor(check, { timeout: timeoutMs, interval: 20 });
