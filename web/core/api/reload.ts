/** Reloads an unattended page, such as a wall display, once the proxy is reachable. */

import { useEffect } from 'react';
import { withBasePath } from '../url/base-path.ts';
import { backOffMs } from './back-off.ts';

const TIMEOUT_MS = 5000;
/** The pause before a page whose files failed to load is reloaded, in case they are missing for good. */
export const LOAD_RETRY_MS = 5000;

let trying = false;

/**
 * Retries the health check indefinitely before reloading, because a failed reload would leave the browser
 * stuck on its error page. Repeated calls have no effect.
 */
export function reloadWhenReachable(failures = 0): void {
  if (trying) return;
  trying = true;
  const isReachable = async (): Promise<boolean> => {
    try {
      const signal = AbortSignal.timeout(TIMEOUT_MS);
      return (await fetch(withBasePath('/healthz'), { cache: 'no-store', signal })).ok;
    } catch {
      return false;
    }
  };
  void isReachable().then((alive) => {
    if (alive) return location.reload();
    setTimeout(
      () => {
        trying = false;
        reloadWhenReachable(failures + 1);
      },
      backOffMs(failures + 1, Math.random()),
    );
  });
}

/** Calls `reloadWhenReachable` after the delay, unless it is null. */
export function useReloadAfter(delayMs: number | null): void {
  useEffect(() => {
    const timer = delayMs === null ? undefined : setTimeout(reloadWhenReachable, delayMs);
    return () => clearTimeout(timer);
  }, [delayMs]);
}
