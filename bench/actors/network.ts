/** Records a page's network traffic through the Chrome DevTools Protocol. */
import type { Page } from 'playwright';

/** Transferred bytes, compressed and including response headers. */
export type NetworkTotals = {
  requests: number;
  script: number;
  style: number;
  font: number;
  document: number;
  /** API responses, streams and images. */
  data: number;
};

type Kind = Exclude<keyof NetworkTotals, 'requests'>;

const KINDS: Readonly<Record<string, Kind>> = {
  Script: 'script',
  Stylesheet: 'style',
  Font: 'font',
  Document: 'document',
};

/** Starts recording. The returned function reports the totals so far. */
export async function recordNetwork(page: Page): Promise<() => NetworkTotals> {
  const loads = new Map<string, { kind: Kind; bytes: number }>();
  const session = await page.context().newCDPSession(page);
  session.on('Network.requestWillBeSent', ({ requestId, type }) => {
    loads.set(requestId, { kind: KINDS[type ?? ''] ?? 'data', bytes: 0 });
  });
  // Ignore cache hits: the browser reloads the icon from its cache when the URL changes.
  session.on('Network.responseReceived', ({ requestId, response }) => {
    if (response.fromDiskCache === true) loads.delete(requestId);
  });
  // Streams never finish, so count their chunks. For other requests, loadingFinished supplies the total.
  session.on('Network.dataReceived', ({ requestId, encodedDataLength }) => {
    const load = loads.get(requestId);
    if (load !== undefined) load.bytes += encodedDataLength;
  });
  session.on('Network.loadingFinished', ({ requestId, encodedDataLength }) => {
    const load = loads.get(requestId);
    if (load !== undefined) load.bytes = encodedDataLength;
  });
  await session.send('Network.enable');
  return () => {
    const all = [...loads.values()];
    const sums = { script: 0, style: 0, font: 0, document: 0, data: 0 };
    for (const { kind, bytes } of all) sums[kind] += bytes;
    return { ...sums, requests: all.length };
  };
}
