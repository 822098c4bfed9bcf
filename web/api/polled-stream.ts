import type { Source } from './live.ts';

/** Emulates an `EventSource` by polling. The polling code is lazy-loaded because few pages need it. */
export function openPolledStream(url: string): Source {
  const listeners = new Map<string, (event: MessageEvent) => void>();
  const closed = new AbortController();
  const tell = (event: string, data?: string): void =>
    listeners.get(event)?.(new MessageEvent(event, { data }));
  import('./ask-for-frames.ts')
    .then(({ askForFrames }) => askForFrames(url, tell, closed.signal))
    .catch(() => tell('error'));
  return {
    addEventListener: (type, listener) => void listeners.set(type, listener),
    close: () => closed.abort(),
  };
}
