/**
 * Broadcasts cluster state to SSE clients. Each message is serialized once and shared. A slow client receives
 * no messages until its socket drains and then gets only the latest state, so its backlog is bounded.
 */

import { isDeepStrictEqual } from 'node:util';
import { type VisibleClusters, listVisibleClusters } from '#core/auth/viewer.ts';
import type { Clusters } from '#core/cluster/clusters.ts';
import type { Audience } from '#core/domain/access/audience.ts';
import { summariesOf } from '#core/domain/verdict/cluster-summary.ts';
import type { Assessment } from '#core/wire/briefing.ts';
import type { ClusterView, Delta } from '#core/wire/delta.ts';
import type { SessionViewer } from '#core/wire/session.ts';
import { formatPosition, parsePosition, sseFrame } from './frame.ts';

/** The subset of an HTTP response's methods that the hub uses. */
export type Sink = {
  /**
   * Returns false if the message was queued but the caller must wait for `drain`. This always happens for a
   * message larger than the buffer.
   */
  write(frame: Buffer): boolean;
  on(event: 'drain' | 'close', listener: () => void): unknown;
  end(): unknown;
  destroy(): unknown;
};

export type HubDeps = {
  clusters: Clusters;
  /** Messages are shared, so each audience needs its own hub. */
  audience: Audience;
  /** A random ID that changes at every server start. Event IDs from before a restart are ignored. */
  run: string;
  version: string;
  /** The build ID of the web app, or null if it is not served. */
  build: string | null;
  beatMs: number;
  reloadProblemAtMs?: () => number | undefined;
  /** The IDs of the requests that are being worked on. */
  working?: () => string[] | undefined;
  now(): number;
};

export type StreamSubscription = {
  keys: readonly string[];
  /** The clusters to include in the cluster list. */
  visibleClusters: VisibleClusters;
  /** Undefined if login is disabled. */
  viewer?: SessionViewer | undefined;
  lastEventId: string | undefined;
};

export type Hub = {
  /**
   * Sends `hello`, the cluster list and the state of the subscribed clusters, and then streams updates.
   * Resumes from the client's last event ID if possible. Returns a function that disconnects the client.
   */
  join(sink: Sink, subscription: StreamSubscription): () => void;
  /**
   * Returns the messages that `join` would send first, in one buffer, for clients that poll instead of
   * streaming.
   */
  framesNow(subscription: StreamSubscription): Buffer;
  readers(): number;
  close(): void;
};

/**
 * The number of deltas retained for reconnecting clients. This covers one minute at the default poll
 * interval.
 */
const MAX_BUFFERED_DELTAS = 60;
/** A client whose socket does not drain for this long is disconnected. */
const STUCK_MS = 60_000;
/**
 * Send a heartbeat at least this often, regardless of the poll interval, so reverse proxies can detect a hung
 * server.
 */
const MAX_HEARTBEAT_MS = 2000;
/** Throttles updates of the cluster list, which changes with every snapshot of any cluster. */
const LIST_INTERVAL_MS = 1000;

/** The topic for updates of the cluster list. Updates of a single cluster use its key as the topic. */
const LIST = Symbol('list');
type Topic = string | typeof LIST;

type Reader = {
  sink: Sink;
  keys: ReadonlySet<string>;
  visibleClusters: VisibleClusters;
  /** The time when the socket's buffer filled up, or null if it is writable. */
  fullSinceMs: number | null;
  /** Updates skipped while the buffer was full, oldest first. */
  missedWhileFull: Set<Topic>;
};
type DeltaFrame = { from: number; frame: Buffer; assessment: Assessment };
type MissedDeltas = { key: string; steps: DeltaFrame[] };

export function createHub(deps: HubDeps): Hub {
  const { clusters, audience, run, version, build, beatMs, reloadProblemAtMs, working, now } = deps;
  const readers = new Set<Reader>();
  const steps = new Map<string, DeltaFrame[]>();
  const viewFrames = new Map<string, { seq: number; madeAtMs: number; frame: Buffer }>();
  let listTimer: NodeJS.Timeout | undefined;
  /** The last time each cluster had a subscriber. */
  const readAtMs = new Map<string, number>();

  const idOf = (key: string, seq: number): string => formatPosition({ run, key, seq });

  const viewFrameOf = (key: string): Buffer | null => {
    const view = clusters.get(key)?.view();
    if (view === undefined) return null;
    const cached = viewFrames.get(key);
    const madeAtMs = now();
    // Messages include the server time, so a cached message expires even if the cluster has not changed.
    if (cached?.seq === view.seq && madeAtMs - cached.madeAtMs < beatMs) return cached.frame;
    const shown = { view: audience.view(view), assessment: audience.assessment(view.snapshot) };
    const frame = sseFrame('view', { nowMs: madeAtMs, cluster: key, ...shown }, idOf(key, view.seq));
    viewFrames.set(key, { seq: view.seq, madeAtMs, frame });
    return frame;
  };

  const listFrame = (visibleClusters: VisibleClusters): Buffer =>
    sseFrame('clusters', {
      nowMs: now(),
      clusters: summariesOf(listVisibleClusters(clusters, visibleClusters), now()),
    });

  /** Returns false if the message was skipped because the client's buffer is full. */
  const send = (reader: Reader, frame: Buffer): boolean => {
    if (reader.fullSinceMs !== null) return false;
    if (!reader.sink.write(frame)) reader.fullSinceMs = now();
    return true;
  };

  /**
   * Sends a message. If the client's buffer is full, marks the topic to be resent in full after the socket
   * drains.
   */
  const sendOrDefer = (reader: Reader, topic: Topic, frame: Buffer): void => {
    if (!send(reader, frame)) reader.missedWhileFull.add(topic);
  };

  const sendMissed = (reader: Reader): void => {
    for (const topic of [...reader.missedWhileFull]) {
      const frame = topic === LIST ? listFrame(reader.visibleClusters) : viewFrameOf(topic);
      if (frame !== null && !send(reader, frame)) return;
      reader.missedWhileFull.delete(topic);
    }
  };

  /** Returns the deltas since `lastEventId`, or null if the client needs the full cluster state. */
  const missedSince = (keys: ReadonlySet<string>, lastEventId: string | undefined): MissedDeltas | null => {
    const position = parsePosition(lastEventId);
    if (position === null || position.run !== run || keys.size !== 1 || !keys.has(position.key)) return null;
    const { key, seq } = position;
    if (clusters.get(key)?.view().seq === seq) return { key, steps: [] };
    const buffered = steps.get(key) ?? [];
    const index = buffered.findIndex((step) => step.from === seq);
    return index < 0 ? null : { key, steps: buffered.slice(index) };
  };

  const sendListSoon = (): void => {
    listTimer ??= setTimeout(() => {
      listTimer = undefined;
      if (readers.size === 0) return;
      for (const [visibleClusters, group] of Map.groupBy(readers, (reader) => reader.visibleClusters)) {
        const list = listFrame(visibleClusters);
        for (const reader of group) sendOrDefer(reader, LIST, list);
      }
    }, LIST_INTERVAL_MS);
  };

  const onView = (key: string, view: ClusterView, delta: Delta, isContiguous: boolean): void => {
    sendListSoon();
    if (!isContiguous) {
      steps.delete(key);
      const viewFrame = viewFrameOf(key);
      for (const reader of readers)
        if (viewFrame !== null && reader.keys.has(key)) sendOrDefer(reader, key, viewFrame);
      return;
    }
    if ([...readers].some(({ keys }) => keys.has(key))) readAtMs.set(key, now());
    // Stop buffering deltas if the cluster has had no subscriber for as long as deltas are retained. A client
    // that reconnects later gets the full state.
    if (now() - (readAtMs.get(key) ?? -Infinity) > MAX_BUFFERED_DELTAS * beatMs) {
      steps.delete(key);
      return;
    }
    const earlier = steps.get(key) ?? [];
    const assessment = audience.assessment(view.snapshot);
    const news = isDeepStrictEqual(assessment, earlier.at(-1)?.assessment) ? {} : { assessment };
    const message = { nowMs: now(), cluster: key, delta: audience.delta(delta), ...news };
    const frame = sseFrame('delta', message, idOf(key, view.seq));
    steps.set(key, [...earlier, { from: delta.from, frame, assessment }].slice(-MAX_BUFFERED_DELTAS));
    for (const reader of readers) {
      if (reader.keys.has(key)) sendOrDefer(reader, key, frame);
    }
  };

  /** Disconnects the cluster's subscribers. They get a 404 when they reconnect. */
  const onRemoved = (key: string): void => {
    steps.delete(key);
    viewFrames.delete(key);
    readAtMs.delete(key);
    for (const reader of readers) {
      if (reader.keys.has(key)) end(reader);
    }
    sendListSoon();
  };

  const drop = (reader: Reader): void => {
    readers.delete(reader);
    reader.sink.destroy();
  };

  const end = (reader: Reader): void => {
    // A graceful close could wait forever on a full socket.
    if (reader.fullSinceMs !== null) drop(reader);
    else {
      readers.delete(reader);
      reader.sink.end();
    }
  };

  const helloFrame = (viewer: SessionViewer | undefined): Buffer =>
    sseFrame('hello', {
      nowMs: now(),
      version,
      build,
      beatMs,
      viewer,
      reloadProblemAtMs: reloadProblemAtMs?.(),
      working: working?.(),
    });

  const stopListening = clusters.listen(onView, onRemoved);
  const beatTimer = setInterval(
    () => {
      if (readers.size === 0) return;
      const frame = sseFrame('beat', {
        nowMs: now(),
        reloadProblemAtMs: reloadProblemAtMs?.(),
        working: working?.(),
      });
      for (const reader of readers) {
        if (reader.fullSinceMs !== null && now() - reader.fullSinceMs > STUCK_MS) drop(reader);
        else send(reader, frame);
      }
    },
    Math.min(beatMs, MAX_HEARTBEAT_MS),
  );

  return {
    join(sink, { keys, visibleClusters, viewer, lastEventId }) {
      const reader: Reader = {
        sink,
        keys: new Set(keys),
        visibleClusters,
        fullSinceMs: null,
        missedWhileFull: new Set(),
      };
      sink.on('drain', () => {
        reader.fullSinceMs = null;
        sendMissed(reader);
      });
      sink.on('close', () => readers.delete(reader));
      readers.add(reader);
      for (const key of keys) readAtMs.set(key, now());
      send(reader, helloFrame(viewer));
      const missed = missedSince(reader.keys, lastEventId);
      reader.missedWhileFull = new Set(missed === null ? [LIST, ...reader.keys] : [LIST]);
      sendMissed(reader);
      if (missed !== null) for (const { frame } of missed.steps) sendOrDefer(reader, missed.key, frame);
      return () => end(reader);
    },
    framesNow({ keys, visibleClusters, viewer, lastEventId }) {
      for (const key of keys) readAtMs.set(key, now());
      const missed = missedSince(new Set(keys), lastEventId);
      const updates =
        missed === null
          ? keys.flatMap((key) => viewFrameOf(key) ?? [])
          : missed.steps.map(({ frame }) => frame);
      return Buffer.concat([helloFrame(viewer), listFrame(visibleClusters), ...updates]);
    },
    readers: () => readers.size,
    close() {
      stopListening();
      clearInterval(beatTimer);
      clearTimeout(listTimer);
      for (const reader of readers) end(reader);
    },
  };
}
