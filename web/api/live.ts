/**
 * Manages the page's single event stream: subscribes to the clusters on the page, detects timeouts and
 * reconnects indefinitely.
 */
import * as z from 'zod/mini';
import { STREAM_EVENTS, type StreamEventName } from '~wire/api.ts';
import { MISSED_BEATS } from '~domain/freshness.ts';
import type { SessionViewer } from '~wire/session.ts';
import { apiPaths } from '../url/paths.ts';
import { backOffMs } from './back-off.ts';
import { type FrameSinks, takeClusters, takeDelta, takeView } from './frames.ts';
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
  told(proxyMs: number): void;
  /** Reconnects if no frame has arrived for too long, as after a sleep. */
  check(): void;
  /** Closes the SSE connection and falls back to polling, to free a connection for other tabs. */
  giveWay(): void;
  /** Reconnects immediately if the connection is lost. */
  retry(): void;
  close(): void;
};

/** The subset of `EventSource` that is used here, so that tests can fake it. */
export type Source = {
  addEventListener(type: string, listener: (event: MessageEvent) => void): void;
  close(): void;
};

/**
 * SSE (`stream`) or polling (`asked`). Polling is the fallback when an intermediary such as a virus scanner
 * buffers the stream, or when other tabs use up the browser's connections.
 */
export type Way = 'stream' | 'asked';

export type LiveDeps = FrameSinks & {
  clock: ProxyClock;
  open(url: string, way: Way): Source;
  /** Returns a number from 0 to 1. */
  random(): number;
  /**
   * Called when a stream failure may mean an expired or missing session. The argument is whether any frame
   * has been received.
   */
  suspectLogOut(begun: boolean): void;
  /**
   * Called when the proxy's build differs from the page's. `unreadable` is true if its frames also fail
   * validation.
   */
  outdated(unreadable: boolean): void;
  /** The user from the server-rendered page, if any. */
  viewer?: SessionViewer | null;
};

/** The expected heartbeat interval until the `hello` frame provides the real one. */
const DEFAULT_BEAT_MS = 2000;
/** While polling, retry SSE at this interval, because the cause of the fallback may be gone. */
const TRY_STREAM_EVERY_MS = 5 * 60_000;

export function createLive(deps: LiveDeps): Live {
  const { queryClient, clock, open, random, suspectLogOut, outdated } = deps;
  const followed = new Map<string, number>();
  const listeners = new Set<() => void>();
  let connection: Connection = { state: 'opening' };
  let started = false;
  let source: Source | null = null;
  let url: string | null = null;
  let beatMs = DEFAULT_BEAT_MS;
  let heardAtMs = clock.nowMs();
  let lastFrameAtMs: number | null = null;
  let failures = 0;
  let build: string | null = null;
  let viewer = deps.viewer ?? null;
  let isOutdated = false;
  let knowsTime = false;
  let way: Way = 'stream';
  /** Whether the current connection has received a frame. */
  let begun = false;
  let retryTimer: ReturnType<typeof setTimeout> | undefined;
  let trialTimer: ReturnType<typeof setTimeout> | undefined;
  let trial: Source | null = null;

  const become = (next: Connection): void => {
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

  const lose = (cause: 'silent' | 'garbled'): void => {
    stop();
    const everBegun = lastFrameAtMs !== null;
    if ((viewer !== null || !everBegun) && cause === 'silent') suspectLogOut(everBegun);
    failures += 1;
    // If SSE failed before its first frame, polling may still work.
    const next = way === 'stream' && !begun ? 'asked' : 'stream';
    retryTimer = setTimeout(() => start(next), backOffMs(failures, random()));
    become({ state: 'lost', sinceMs: lastFrameAtMs, cause });
  };

  /**
   * The first sync can make the clock jump. Shift the time of the last frame with it, so that the timeout is
   * unaffected.
   */
  const setClock = (proxyMs: number): void => {
    knowsTime = true;
    heardAtMs += proxyMs - clock.nowMs();
    clock.sync(proxyMs);
  };

  const heard = (): void => {
    begun = true;
    heardAtMs = clock.nowMs();
    lastFrameAtMs = heardAtMs;
    become({ state: 'live', atMs: heardAtMs });
  };

  /** Opens a trial SSE connection while polling, and switches to SSE if it receives `hello`. */
  const tryStream = (address: string): void => {
    const opened = open(address, 'stream');
    trial = opened;
    opened.addEventListener('hello', () => {
      if (trial === opened) start('stream');
    });
    opened.addEventListener('error', () => opened.close());
    // Close a silent trial, because it occupies a connection that other tabs may need.
    trialTimer = setTimeout(() => {
      opened.close();
      trialTimer = setTimeout(() => tryStream(address), TRY_STREAM_EVERY_MS);
    }, MISSED_BEATS * beatMs);
  };

  function start(by: Way = way): void {
    stop();
    way = by;
    begun = false;
    const address = apiPaths.stream([...followed.keys()]);
    url = address;
    heardAtMs = clock.nowMs();
    if (by === 'asked') trialTimer = setTimeout(() => tryStream(address), TRY_STREAM_EVERY_MS);
    const opened = open(address, by);
    source = opened;
    const on = <T>(name: StreamEventName, schema: z.ZodMiniType<T>, take: (frame: T) => boolean): void =>
      opened.addEventListener(name, (event) => {
        if (source !== opened) return;
        const frame = parseFrame(name, schema, event.data);
        if (frame === null) {
          if (isOutdated) outdated(true);
          return lose('garbled');
        }
        if (!take(frame)) return start();
        heard();
      });
    on('hello', STREAM_EVENTS.hello, (frame) => {
      beatMs = frame.beatMs;
      viewer = frame.viewer ?? null;
      setClock(frame.nowMs);
      // After a proxy upgrade, this page may not be able to parse the frames.
      if (build !== null && frame.build !== null && frame.build !== build) {
        isOutdated = true;
        outdated(false);
      }
      build ??= frame.build;
      return true;
    });
    on('clusters', STREAM_EVENTS.clusters, (frame) => {
      takeClusters({ queryClient, clock }, frame);
      // Reset here and not on `hello`, so that the backoff still applies if the proxy sends invalid frames
      // after it.
      failures = 0;
      return true;
    });
    on('view', STREAM_EVENTS.view, (frame) => {
      takeView({ queryClient, clock }, frame);
      return true;
    });
    on('delta', STREAM_EVENTS.delta, (frame) => takeDelta({ queryClient, clock }, frame));
    on('beat', STREAM_EVENTS.beat, (frame) => {
      clock.sync(frame.nowMs);
      return true;
    });
    opened.addEventListener('error', () => {
      if (source === opened) lose('silent');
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
    told(proxyMs) {
      if (!knowsTime) setClock(proxyMs);
    },
    check() {
      if (source === null || clock.nowMs() - heardAtMs <= MISSED_BEATS * beatMs) return;
      // A stream with no frames yet may be buffered, and a hidden tab polls late. Neither means that the
      // proxy is down, so poll now.
      if (begun === (way === 'asked')) start('asked');
      else lose('silent');
    },
    giveWay() {
      if (source !== null && way === 'stream') start('asked');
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
