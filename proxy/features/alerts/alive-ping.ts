import type { FastifyBaseLogger } from 'fastify';
import { MINUTE_MS } from '#core/domain/time.ts';
import { pingUrl } from './send.ts';

/**
 * Returns a function that pings the dead man's switch (`alerts.alive`) at most once a minute, so an external
 * monitor notices when alerting stops.
 */
export function createAlivePing(
  url: string | null,
  log: Pick<FastifyBaseLogger, 'warn'>,
  now: () => number,
): () => void {
  let lastPingMs = 0;
  return () => {
    // Use the absolute difference, so a clock that was set backwards does not delay the ping.
    if (url === null || Math.abs(now() - lastPingMs) < MINUTE_MS) return;
    lastPingMs = now();
    pingUrl(url).catch((error: Error) =>
      log.warn({ reason: error.message }, 'the alerts.alive URL is unreachable'),
    );
  };
}
