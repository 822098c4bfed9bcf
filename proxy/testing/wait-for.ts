import { vi } from 'vitest';

/** Retries until `check` passes. Vitest's default timeout of 1 s is too short on a busy machine. */
export const waitFor = <T>(check: () => T | Promise<T>): Promise<T> =>
  vi.waitFor(check, { timeout: 150_000, interval: 20 });
