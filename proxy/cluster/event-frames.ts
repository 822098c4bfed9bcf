/** Broadcasts the raw frames from a cluster's event socket to local listeners. Frames are not validated. */
import { randomUUID } from 'node:crypto';

/**
 * The latest frames, for proxies that have no event socket. `count` is the total number received by `source`.
 */
export type RecentFrames = { source: string; count: number; frames: readonly unknown[] };

/** Exceeds the number of frames expected between two reads. */
const MAX_RECENT = 200;

export type EventFrames = {
  /** Returns an unsubscribe function. `onEnd` is called when the cluster is removed. */
  listen(listener: (frame: unknown) => void, onEnd?: () => void): () => void;
};

export type EventSource = EventFrames & {
  publish(frame: unknown): void;
  /** Returns the same object until another frame arrives. */
  recent(): RecentFrames;
  /** Publishes the frames from another proxy that have not been relayed yet. */
  relay(recent: RecentFrames): void;
  end(): void;
};

export function createEventFrames(): EventSource {
  const listeners = new Map<(frame: unknown) => void, () => void>();
  let recent: RecentFrames = { source: randomUUID(), count: 0, frames: [] };
  /** Number of relayed frames per source. */
  const relayed = new Map<string, number>();
  const broadcast = (frame: unknown): void => {
    for (const listener of listeners.keys()) listener(frame);
  };
  return {
    publish(frame) {
      const frames = [...recent.frames.slice(1 - MAX_RECENT), frame];
      recent = { ...recent, count: recent.count + 1, frames };
      broadcast(frame);
    },
    recent: () => recent,
    relay({ source, count, frames }) {
      // Skip the backlog of the first source, which predates this process.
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
