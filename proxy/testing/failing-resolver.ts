import dns from 'node:dns';
import { onTestFinished, vi } from 'vitest';

/** Until the test ends, no connection can resolve a host name, and no query leaves the process. */
export function failNameLookups(): void {
  const lookup = vi.spyOn(dns, 'lookup').mockImplementation((host: string, ...rest: unknown[]) => {
    const callback = rest.at(-1);
    const error = Object.assign(new Error(`getaddrinfo ENOTFOUND ${host}`), { code: 'ENOTFOUND' });
    if (typeof callback === 'function') process.nextTick(callback, error);
  });
  onTestFinished(() => lookup.mockRestore());
}
