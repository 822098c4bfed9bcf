/** Waits for an address that was ours a moment ago. */
import { createServer } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';

const TRY_EVERY_MS = 100;

/**
 * Resolves once it can be listened on, or after `withinMs`. Between two runs of the service in one process any connection of this
 * machine may get the port for a moment, where it is among those that the system gives out.
 */
export async function untilFree(address: { host: string; port: number }, withinMs: number): Promise<void> {
  const tries = Math.ceil(withinMs / TRY_EVERY_MS);
  for (let count = 0; count < tries && !(await isFree(address)); count += 1) await pause(TRY_EVERY_MS);
}

const isFree = (address: { host: string; port: number }): Promise<boolean> =>
  new Promise((resolve) => {
    const server = createServer();
    server.once('error', (error) => resolve(!('code' in error && error.code === 'EADDRINUSE')));
    server.listen({ ...address, exclusive: true }, () => server.close(() => resolve(true)));
  });
