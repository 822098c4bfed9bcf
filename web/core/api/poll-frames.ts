/** Polls for stream messages when the page cannot keep an SSE connection open. */

import { urlOf } from '#web/lib/url.ts';

const POLL_INTERVAL_MS = 2000;
const TIMEOUT_MS = 10_000;

/** Not a general SSE parser: the proxy always sends single-line fields in this order. */
const FRAME = /^event: (.+)\n(?:id: (.+)\n)?data: (.+)$/gm;

/**
 * Polls the stream's `url` and calls `onFrame` for each message until `closed` aborts. Rejects on a network
 * error, timeout or error status.
 */
export async function pollFrames(
  url: string,
  onFrame: (event: string, data: string) => void,
  closed: AbortSignal,
  onRequest?: () => void,
): Promise<void> {
  const pollUrl = urlOf(url, { once: 1 });
  let lastId = '';
  while (!closed.aborted) {
    onRequest?.();
    const response = await fetch(pollUrl, {
      headers: { 'last-event-id': lastId },
      signal: AbortSignal.any([closed, AbortSignal.timeout(TIMEOUT_MS)]),
    });
    if (!response.ok) throw new Error(`${pollUrl}: ${response.status}`);
    for (const [, event = '', id = lastId, data = ''] of (await response.text()).matchAll(FRAME)) {
      lastId = id;
      onFrame(event, data);
    }
    await new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_MS));
  }
}
