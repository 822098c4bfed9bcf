import { once } from 'node:events';
import type { ServerResponse } from 'node:http';
import { createServer } from 'node:https';
import { selfSigned } from '#core/util/self-signed.ts';

/** An image server whose single download never finishes. */
export type SlowImage = {
  /** The `source` for `POST /1.0/images`. LXD 6 rejects the simpler type `url`. */
  source: { type: 'image'; mode: 'pull'; server: string; certificate: string; fingerprint: string };
  close(): void;
};

const SIZE = 1_000_000;
const BLOCK = 1000;
const BLOCK_INTERVAL_MS = 100;
const FINGERPRINT = '0'.repeat(64);
const IMAGE = `/1.0/images/${FINGERPRINT}`;
/** What a daemon reads before the download, by path. */
const METADATA: Readonly<Record<string, object>> = {
  '/1.0': { api_extensions: [], api_version: '1.0', auth: 'untrusted', public: true },
  [IMAGE]: { fingerprint: FINGERPRINT, size: SIZE, public: true, type: 'container' },
};

/** Serves an image over several minutes, to produce a long operation with progress. */
export async function serveSlowImage(): Promise<SlowImage> {
  const trickles = new Set<NodeJS.Timeout>();
  const trickle = (response: ServerResponse) => {
    const timer = setInterval(() => response.write(Buffer.alloc(BLOCK)), BLOCK_INTERVAL_MS);
    trickles.add(timer);
    response.once('close', () => clearInterval(timer));
  };

  const { certPem, keyPem } = await selfSigned({
    commonName: 'images',
    usage: 'server',
    fromMs: Date.now(),
    years: 1,
  });
  const server = createServer({ cert: certPem, key: keyPem }, ({ url = '' }, response) => {
    const [path = ''] = url.split('?');
    if (path !== `${IMAGE}/export`) {
      const metadata = METADATA[path];
      const body = metadata ? { type: 'sync', metadata } : { type: 'error', error: 'not found' };
      response.writeHead(metadata ? 200 : 404).end(JSON.stringify(body));
      return;
    }
    response.writeHead(200, { 'content-length': SIZE, 'content-disposition': 'inline; filename=slow.tar' });
    // Daemons report progress only after some data has arrived.
    response.write(Buffer.alloc(SIZE / 10));
    trickle(response);
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('the image server has no port');
  const origin = `https://127.0.0.1:${address.port}`;

  return {
    source: { type: 'image', mode: 'pull', server: origin, certificate: certPem, fingerprint: FINGERPRINT },
    close() {
      for (const timer of trickles) clearInterval(timer);
      server.close();
      server.closeAllConnections();
    },
  };
}
