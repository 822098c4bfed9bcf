/**
 * Over HTTP/1.1, a browser allows six connections per host across all tabs, and each open stream occupies
 * one. Six streams would block all page loads, so only the most recently opened ones stay open.
 */
const MAX_STREAMS = 3;

type Channel = {
  postMessage(message: string): void;
  addEventListener(type: 'message', listener: (event: MessageEvent) => void): void;
};

/**
 * Calls `fallBackToPolling` once `MAX_STREAMS` other tabs have opened a newer stream. `tab` is a unique ID
 * for this tab. Call the returned function whenever this tab opens a stream.
 */
export function shareStreams(channel: Channel, tab: string, fallBackToPolling: () => void): () => void {
  const openedSince = new Set<string>();
  channel.addEventListener('message', ({ data }) => {
    openedSince.add(String(data));
    if (openedSince.size >= MAX_STREAMS) fallBackToPolling();
  });
  return () => {
    openedSince.clear();
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a BroadcastChannel is same-origin
    channel.postMessage(tab);
  };
}
