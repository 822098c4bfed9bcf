import { useEffect } from 'react';
import { apiPaths } from '#web/core/url/paths.ts';

/** Much shorter than the idle timeout of a session. */
const RENEW_INTERVAL_MS = 15 * 60_000;

/**
 * Renews the session cookie periodically. A wall can run for months with no request other than its stream, so
 * its session would otherwise expire.
 */
export function useRenewSession(): void {
  useEffect(() => {
    const renew = async (): Promise<void> => {
      // Errors are ignored: the stream reports outages, and the next interval retries.
      await fetch(apiPaths.clusters(), { method: 'HEAD', cache: 'no-store' }).catch(() => null);
    };
    const timer = setInterval(() => void renew(), RENEW_INTERVAL_MS);
    return () => clearInterval(timer);
  }, []);
}
