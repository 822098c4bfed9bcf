/** A TCP relay that counts what a server sends, including headers and streams, and delays it like a slow link. */

import { once } from 'node:events';
import { type Socket, connect, createServer } from 'node:net';
import type { Scope } from '../harness/scope.ts';

export type Meter = { origin: string; receivedBytes(): number };

export async function startMeter(scope: Scope, url: URL, delayMs: number): Promise<Meter> {
  const sockets = new Set<Socket>();
  let bytes = 0;
  const relay = createServer({ noDelay: true }, (client) => {
    const server = connect({ port: Number(url.port), host: url.hostname, noDelay: true });
    sockets.add(client).add(server);
    client.on('error', () => server.destroy()).pipe(server);
    server.on('data', (chunk) => {
      bytes += chunk.length;
      setTimeout(() => client.write(chunk), delayMs);
    });
    server.on('end', () => setTimeout(() => client.end(), delayMs));
    server.on('error', () => client.destroy());
  });
  await once(relay.listen(0, url.hostname), 'listening');
  scope.own({
    async close() {
      for (const socket of sockets) socket.destroy();
      await once(relay.close(), 'close');
    },
  });
  const address = relay.address();
  if (address === null || typeof address === 'string') throw new Error('the meter has no port');
  return { origin: `http://${url.hostname}:${address.port}`, receivedBytes: () => bytes };
}
