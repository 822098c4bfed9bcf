import { createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

const RETRY_INTERVAL_MS = 100;

/**
 * Resolves when the port is free or after `timeoutMs`. While the service restarts, the operating system can briefly assign a port
 * in the ephemeral range to an outgoing connection.
 */
export async function waitForFreePort(
  address: { host: string; port: number },
  timeoutMs: number,
): Promise<void> {
  const attempts = Math.ceil(timeoutMs / RETRY_INTERVAL_MS);
  for (let count = 0; count < attempts && !(await isFree(address)); count += 1)
    await sleep(RETRY_INTERVAL_MS);
}

const isFree = (address: { host: string; port: number }): Promise<boolean> =>
  new Promise((resolve) => {
    const server = createServer();
    server.once('error', (error) => resolve(!('code' in error && error.code === 'EADDRINUSE')));
    server.listen({ ...address, exclusive: true }, () => server.close(() => resolve(true)));
  });
