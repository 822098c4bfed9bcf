/**
 * Manages the page's single event stream: subscribes to the clusters on the page, detects timeouts and
 * reconnects indefinitely.
 */
import * as z from 'zod/mini';
import { STREAM_EVENTS, type StreamEventName } from '~wire/api.ts';
import { MAX_MISSED_POLLS } from '~domain/freshness.ts';
import type { SessionViewer } from '~wire/session.ts';
import { apiPaths } from '../url/paths.ts';
import { backOffMs } from './back-off.ts';
import { type FrameSinks, applyClustersFrame, applyDeltaFrame, applyViewFrame } from './frames.ts';
import type { ProxyClock } from '../lib/clock.ts';

/**
 * The state of the connection to the proxy. `atMs` and `sinceMs` are the proxy's time at the last frame, or
 * null if none has arrived. `garbled` means that frames fail validation.
 */
export type Connection =
  | { state: 'opening' }
  | { state: 'live'; atMs: number }
  | { state: 'lost'; sinceMs: number | null; cause: 'silent' | 'garbled' };

export type Live = {
  /** Opens the stream and keeps it open. */
  start(): void;
  /** Subscribes to a cluster until the returned function is called. */
  follow(cluster: string): () => void;
  connection(): Connection;
  /** The logged-in user. Null if login is disabled or the user is not known yet. */
  viewer(): SessionViewer | null;
  subscribe(listener: () => void): () => void;
  /** Sets the clock from a timestamp in a fresh response, unless it is already synchronized. */
  initClock(proxyMs: number): void;
  /** Reconnects if no frame has arrived for too long, as after a sleep. */
  check(): void;
  /** Closes the SSE connection and falls back to polling, to free a connection for other tabs. */
  fallBackToPolling(): void;
  /** Reconnects immediately if the connection is lost. */
  retry(): void;
  close(): void;
};

/** The subset of `EventSource` that is used here, so that tests can fake it. */
export type FrameSource = {
  addEventListener(type: string, listener: (event: MessageEvent) => void): void;
  close(): void;
};

/**
 * SSE (`stream`) or polling (`asked`). Polling is the fallback when an intermediary such as a virus scanner
 * buffers the stream, or when other tabs use up the browser's connections.
 */
export type StreamTransport = 'stream' | 'asked';

export type LiveDeps = FrameSinks & {
  clock: ProxyClock;
  open(url: string, transport: StreamTransport): FrameSource;
  /** Returns a number from 0 to 1. */
  random(): number;
  /**
   * Called when a stream failure may mean an expired or missing session. The argument is whether any frame
   * has been received.
   */
  onPossibleLogout(hasFrames: boolean): void;
  /**
   * Called when the proxy's build differs from the page's. `unreadable` is true if its frames also fail
   * validation.
   */
  onOutdated(unreadable: boolean): void;
  /** The user from the server-rendered page, if any. */
  viewer?: SessionViewer | null;
};

/** The expected heartbeat interval until the `hello` frame provides the real one. */
const DEFAULT_BEAT_MS = 2000;
/** While polling, retry SSE at this interval, because the cause of the fallback may be gone. */
const SSE_RETRY_INTERVAL_MS = 5 * 60_000;

export function createLive(deps: LiveDeps): Live {
  const { queryClient, clock, open, random, onPossibleLogout, onOutdated } = deps;
  const followed = new Map<string, number>();
  const listeners = new Set<() => void>();
  let connection: Connection = { state: 'opening' };
  let started = false;
  let source: FrameSource | null = null;
  let url: string | null = null;
  let beatMs = DEFAULT_BEAT_MS;
  let lastActivityMs = clock.nowMs();
  let lastFrameAtMs: number | null = null;
  let failures = 0;
  let build: string | null = null;
  let viewer = deps.viewer ?? null;
  let isOutdated = false;
  let isClockSynced = false;
  let transport: StreamTransport = 'stream';
  /** Whether the current connection has received a frame. */
  let hasFrames = false;
  let retryTimer: ReturnType<typeof setTimeout> | undefined;
  let trialTimer: ReturnType<typeof setTimeout> | undefined;
  let trial: FrameSource | null = null;

  const setConnection = (next: Connection): void => {
    connection = next;
    for (const listener of listeners) listener();
  };

  const stop = (): void => {
    clearTimeout(retryTimer);
    clearTimeout(trialTimer);
    trial?.close();
    trial = null;
    source?.close();
    source = null;
  };

  const markLost = (cause: 'silent' | 'garbled'): void => {
    stop();
    const everConnected = lastFrameAtMs !== null;
    if ((viewer !== null || !everConnected) && cause === 'silent') onPossibleLogout(everConnected);
    failures += 1;
    // If SSE failed before its first frame, polling may still work.
    const next = transport === 'stream' && !hasFrames ? 'asked' : 'stream';
    retryTimer = setTimeout(() => start(next), backOffMs(failures, random()));
    setConnection({ state: 'lost', sinceMs: lastFrameAtMs, cause });
  };

  /**
   * The first sync can make the clock jump. Shift the time of the last frame with it, so that the timeout is
   * unaffected.
   */
  const setClock = (proxyMs: number): void => {
    isClockSynced = true;
    lastActivityMs += proxyMs - clock.nowMs();
    clock.sync(proxyMs);
  };

  const markLive = (): void => {
    hasFrames = true;
    lastActivityMs = clock.nowMs();
    lastFrameAtMs = lastActivityMs;
    setConnection({ state: 'live', atMs: lastActivityMs });
  };

  /** Opens a trial SSE connection while polling, and switches to SSE if it receives `hello`. */
  const tryStream = (streamUrl: string): void => {
    const opened = open(streamUrl, 'stream');
    trial = opened;
    opened.addEventListener('hello', () => {
      if (trial === opened) start('stream');
    });
    opened.addEventListener('error', () => opened.close());
    // Close a silent trial, because it occupies a connection that other tabs may need.
    trialTimer = setTimeout(() => {
      opened.close();
      trialTimer = setTimeout(() => tryStream(streamUrl), SSE_RETRY_INTERVAL_MS);
    }, MAX_MISSED_POLLS * beatMs);
  };

  function start(nextTransport: StreamTransport = transport): void {
    stop();
    transport = nextTransport;
    hasFrames = false;
    const streamUrl = apiPaths.stream([...followed.keys()]);
    url = streamUrl;
    lastActivityMs = clock.nowMs();
    if (nextTransport === 'asked') trialTimer = setTimeout(() => tryStream(streamUrl), SSE_RETRY_INTERVAL_MS);
    const opened = open(streamUrl, nextTransport);
    source = opened;
    const on = <T>(name: StreamEventName, schema: z.ZodMiniType<T>, apply: (frame: T) => boolean): void =>
      opened.addEventListener(name, (event) => {
        if (source !== opened) return;
        const frame = parseFrame(name, schema, event.data);
        if (frame === null) {
          if (isOutdated) onOutdated(true);
          return markLost('garbled');
        }
        if (!apply(frame)) return start();
        markLive();
      });
    on('hello', STREAM_EVENTS.hello, (frame) => {
      beatMs = frame.beatMs;
      viewer = frame.viewer ?? null;
      setClock(frame.nowMs);
      // After a proxy upgrade, this page may not be able to parse the frames.
      if (build !== null && frame.build !== null && frame.build !== build) {
        isOutdated = true;
        onOutdated(false);
      }
      build ??= frame.build;
      return true;
    });
    on('clusters', STREAM_EVENTS.clusters, (frame) => {
      applyClustersFrame({ queryClient, clock }, frame);
      // Reset here and not on `hello`, so that the backoff still applies if the proxy sends invalid frames
      // after it.
      failures = 0;
      return true;
    });
    on('view', STREAM_EVENTS.view, (frame) => {
      applyViewFrame({ queryClient, clock }, frame);
      return true;
    });
    on('delta', STREAM_EVENTS.delta, (frame) => applyDeltaFrame({ queryClient, clock }, frame));
    on('beat', STREAM_EVENTS.beat, (frame) => {
      clock.sync(frame.nowMs);
      return true;
    });
    opened.addEventListener('error', () => {
      if (source === opened) markLost('silent');
    });
  }

  /** Deferred, so that several subscription changes in one render cause only one reconnect. */
  const restartIfChanged = (): void =>
    queueMicrotask(() => {
      if (started && url !== apiPaths.stream([...followed.keys()])) start();
    });

  const retry = (): void => {
    failures = 0;
    start('stream');
  };

  return {
    start() {
      started = true;
      restartIfChanged();
    },
    follow(cluster) {
      followed.set(cluster, (followed.get(cluster) ?? 0) + 1);
      restartIfChanged();
      return () => {
        const left = (followed.get(cluster) ?? 1) - 1;
        if (left > 0) followed.set(cluster, left);
        else followed.delete(cluster);
        restartIfChanged();
      };
    },
    connection: () => connection,
    viewer: () => viewer,
    subscribe(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    initClock(proxyMs) {
      if (!isClockSynced) setClock(proxyMs);
    },
    check() {
      if (source === null || clock.nowMs() - lastActivityMs <= MAX_MISSED_POLLS * beatMs) return;
      // A stream with no frames yet may be buffered, and a hidden tab polls late. Neither means that the
      // proxy is down, so poll now.
      if (hasFrames === (transport === 'asked')) start('asked');
      else markLost('silent');
    },
    fallBackToPolling() {
      if (source !== null && transport === 'stream') start('asked');
    },
    retry() {
      if (connection.state === 'lost') retry();
    },
    close: stop,
  };
}

function parseFrame<T>(name: StreamEventName, schema: z.ZodMiniType<T>, data: unknown): T | null {
  try {
    const parsed = z.safeParse(schema, JSON.parse(String(data)));
    if (parsed.success) return parsed.data;
    console.error(`Stream frame "${name}" does not match its schema`, parsed.error);
  } catch (error) {
    console.error(`Stream frame "${name}" is not valid JSON`, error);
  }
  return null;
}
