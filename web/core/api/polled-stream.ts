import type { FrameSource } from './live.ts';
import { pollFrames } from './poll-frames.ts';

/** Emulates an `EventSource` by polling. */
export function openPolledStream(url: string): FrameSource {
  const listeners = new Map<string, (event: MessageEvent) => void>();
  const closed = new AbortController();
  const emit = (event: string, data?: string): void =>
    listeners.get(event)?.(new MessageEvent(event, { data }));
  pollFrames(url, emit, closed.signal, () => emit('request')).catch(() => emit('error'));
  return {
    addEventListener: (type, listener) => void listeners.set(type, listener),
    close: () => closed.abort(),
  };
}
