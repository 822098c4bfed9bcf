import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { Product } from './cluster.ts';

/** An image server whose single download never finishes. */
export type SlowImage = {
  /** Use as the image source `{ type: 'url', url }`. */
  url: string;
  close(): void;
};

const SIZE = 1_000_000;
const BLOCK = 1000;
const BLOCK_INTERVAL_MS = 100;

/** Serves an image over several minutes, to produce a long operation with progress. */
export async function serveSlowImage(product: Product): Promise<SlowImage> {
  const header = product === 'lxd' ? 'LXD-Image' : 'Incus-Image';
  const trickles = new Set<NodeJS.Timeout>();
  const trickle = (response: ServerResponse) => {
    const timer = setInterval(() => response.write(Buffer.alloc(BLOCK)), BLOCK_INTERVAL_MS);
    trickles.add(timer);
    response.once('close', () => clearInterval(timer));
  };

  const server = createServer(({ url }, response) => {
    if (url === '/') {
      response.writeHead(200, { [`${header}-Hash`]: '0'.repeat(64), [`${header}-URL`]: `${origin}/image` });
      response.end();
      return;
    }
    response.writeHead(200, { 'content-length': SIZE });
    // Daemons report progress only after some data has arrived.
    response.write(Buffer.alloc(SIZE / 10));
    trickle(response);
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('the image server has no port');
  const origin = `http://127.0.0.1:${address.port}`;

  return {
    url: `${origin}/`,
    close() {
      for (const timer of trickles) clearInterval(timer);
      server.close();
      server.closeAllConnections();
    },
  };
}
