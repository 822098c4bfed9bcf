/**
 * Holds one open stream per viewer. Sends `ready` to the parent when every viewer has its first view, and
 * replies to each message with the totals.
 */
import { createGunzip } from 'node:zlib';
import { type IncomingMessage, get } from 'node:http';
import { ViewersTask, type ViewersTotals } from './viewers-protocol.ts';

const { url, key, count } = ViewersTask.parse(JSON.parse(process.argv[2] ?? ''));
const totals: ViewersTotals = { streamBytes: 0, failures: 0 };

const open = (): Promise<IncomingMessage> =>
  new Promise((resolve, reject) => {
    const path = `/api/stream?cluster=${key}&compress=1`;
    get(url + path, { headers: { 'accept-encoding': 'gzip' } }, (response) => {
      if (response.statusCode === 200) resolve(response);
      else reject(new Error(`${path}: HTTP ${response.statusCode}`));
    }).on('error', reject);
  });

/** Resolves on the first full view and leaves the stream open. */
async function follow(): Promise<void> {
  const response = await open();
  response.on('data', (part: Buffer) => (totals.streamBytes += part.length));
  // The server should never close a stream.
  response.on('close', () => (totals.failures += 1));
  await new Promise<void>((resolve) => {
    let tail = '';
    const unpacked = response.pipe(createGunzip()).setEncoding('latin1');
    unpacked.on('data', (text: string) => {
      tail = (tail + text).slice(-text.length - 16);
      if (tail.includes('event: view')) resolve();
    });
  });
}

await Promise.all(Array.from({ length: count }, follow));
process.on('message', () => process.send?.(totals));
process.on('disconnect', () => process.exit());
process.send?.('ready');
