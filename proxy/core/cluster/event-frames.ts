/** Redacts the messages from a cluster's event WebSocket, and broadcasts them to local listeners. */

import { randomUUID } from 'node:crypto';
import { type RedactedFrame, redactFrame } from '../lxd/redact/event.ts';

/**
 * The latest WebSocket messages, shared with proxies that have no event socket of their own. `count` is the
 * total number of messages that the proxy `source` has received.
 */
export type RecentFrames = { source: string; count: number; frames: readonly RedactedFrame[] };

/** This buffer size exceeds the number of messages expected between two reads by another proxy. */
const MAX_RECENT = 200;

export type EventFrames = {
  /** Returns an unsubscribe function. `onEnd` is called when the cluster is removed. */
  listen(listener: (frame: RedactedFrame) => void, onEnd?: () => void): () => void;
};

export type EventSource = EventFrames & {
  publish(raw: unknown): void;
  /** Returns the latest messages. The result is the same object until another message arrives. */
  recent(): RecentFrames;
  /** Broadcasts the messages that another proxy received, skipping those that were already broadcast. */
  relay(recent: RecentFrames): void;
  end(): void;
};

export function createEventFrames(): EventSource {
  const listeners = new Map<(frame: RedactedFrame) => void, () => void>();
  let recent: RecentFrames = { source: randomUUID(), count: 0, frames: [] };
  /** The number of messages already relayed from each source proxy. */
  const relayed = new Map<string, number>();
  const broadcast = (frame: RedactedFrame): void => {
    for (const listener of listeners.keys()) listener(frame);
  };
  return {
    publish(raw) {
      const frame = redactFrame(raw);
      if (frame === null) return;
      const frames = [...recent.frames.slice(1 - MAX_RECENT), frame];
      recent = { ...recent, count: recent.count + 1, frames };
      broadcast(frame);
    },
    recent: () => recent,
    relay({ source, count, frames }) {
      // Skip the messages that the first source had already buffered, because they arrived before this
      // process started.
      const before = relayed.get(source) ?? (relayed.size === 0 ? count : 0);
      relayed.set(source, count);
      for (const frame of frames.slice(Math.max(0, frames.length - (count - before)))) broadcast(frame);
    },
    end() {
      for (const onEnd of listeners.values()) onEnd();
    },
    listen(listener, onEnd = () => {}) {
      listeners.set(listener, onEnd);
      return () => listeners.delete(listener);
    },
  };
}
