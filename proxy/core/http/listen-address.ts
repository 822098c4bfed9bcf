/** Waits for a listen address that does not exist yet, as when Rollcall starts before the network. */

import { createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { FastifyBaseLogger } from 'fastify';

const RETRY_INTERVAL_MS = 1000;

/** The errors that can go away without a change to the configuration. */
const TEMPORARY_ERRORS: ReadonlyMap<string, string> = new Map([
  ['EADDRNOTAVAIL', 'is not an address of this machine yet'],
  ['ENOTFOUND', 'does not resolve yet'],
  ['EAI_AGAIN', 'does not resolve yet'],
  ['EAI_FAIL', 'does not resolve yet'],
]);

export const isTemporaryListenError = (code: string): boolean => TEMPORARY_ERRORS.has(code);

export type AddressWaitDeps = {
  log: Pick<FastifyBaseLogger, 'warn'>;
  signal: AbortSignal;
  /** Returns the error code of an attempt to listen on the host, or null if it succeeds. */
  tryListen?: (host: string) => Promise<string | null>;
  everyMs?: number;
};

/**
 * Resolves when the host is available, or when it fails for another reason, which the real `listen` call then
 * reports. Rejects if `signal` aborts the wait.
 */
export async function waitForAddress(
  host: string,
  { log, signal, tryListen = listenOnAnyPort, everyMs = RETRY_INTERVAL_MS }: AddressWaitDeps,
): Promise<void> {
  for (let attempt = 0; ; attempt += 1) {
    const code = await tryListen(host);
    const reason = code === null ? undefined : TEMPORARY_ERRORS.get(code);
    if (reason === undefined) return;
    if (attempt === 0) {
      log.warn(
        { host, code },
        `listen: ${host} ${reason}; retrying until it is available. If it is wrong, correct "listen" and restart Rollcall`,
      );
    }
    await sleep(everyMs, undefined, { signal });
  }
}

const listenOnAnyPort = (host: string): Promise<string | null> =>
  new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy());
    server.once('error', (error) => resolve('code' in error ? String(error.code) : 'unknown'));
    server.listen({ host, port: 0 }, () => server.close(() => resolve(null)));
  });
