/**
 * Manages the page's single event stream: subscribes to the clusters on the page, detects timeouts and
 * lag, and reconnects indefinitely.
 */

import { MAX_MISSED_POLLS } from '~domain/freshness.ts';
import type { StreamEventName, StreamEvents } from '~wire/api.ts';
import type { SessionViewer } from '~wire/session.ts';
import type { ProxyClock } from '#web/lib/time/clock.ts';
import { apiPaths } from '../url/paths.ts';
import { backOffMs } from './back-off.ts';
import { type FrameSinks, applyClustersFrame, applyDeltaFrame, applyViewFrame } from './frames.ts';
import { reportHeartbeat } from './patient-fetch.ts';
import { NO_LAG, afterBeat, afterReconnect, expiresData, shouldReconnect } from './stream-lag.ts';

/**
 * The state of the connection to the proxy. Timestamps are the proxy's time at the last stream message, or
 * null if none has arrived. The cause `garbled` means that messages cannot be read, and `login` that a
 * reverse proxy demands a login. `isBehind` is set while messages arrive too late to keep the data fresh.
 */
export type Connection =
  | { state: 'opening' }
  | { state: 'live'; atMs: number; isBehind?: true }
  | { state: 'lost'; sinceMs: number | null; cause: 'silent' | 'garbled' | 'login' };

export type Live = {
  /** Opens the stream and keeps it open. */
  start(): void;
  /** Subscribes to a cluster until the returned function is called. */
  follow(cluster: string): () => void;
  connection(): Connection;
  /** The logged-in user. Null if login is disabled or the user is not known yet. */
  viewer(): SessionViewer | null;
  /** When Rollcall failed to apply the configuration on disk. Null if that configuration is in use. */
  reloadProblemAtMs(): number | null;
  subscribe(listener: () => void): () => void;
  /** Sets the clock from a timestamp in a fresh response, unless it is already synchronized. */
  initClock(proxyMs: number): void;
  /** Reconnects if no message has arrived for too long, for example after the computer was asleep. */
  check(): void;
  /** Closes the SSE connection and falls back to polling, to free a connection for other tabs. */
  fallBackToPolling(): void;
  /** Records whether the connection was lost because a reverse proxy demands a login. */
  setLoginRequired(isRequired: boolean): void;
  /** Reconnects immediately if the connection is lost. */
  retry(): void;
  /** Closes the stream before a navigation. Reopens it if the page stays, as it does for a download. */
  pause(): void;
  close(): void;
};

/**
 * The subset of `EventSource` that is used here, so that tests can fake it. A source that polls also emits
 * `request` before each further request.
 */
export type FrameSource = {
  addEventListener(type: string, listener: (event: MessageEvent) => void): void;
  close(): void;
};

/**
 * How updates are received: server-sent events (`stream`) or polling (`asked`). Polling is the fallback when
 * software such as a virus scanner buffers the stream, or when other tabs use up the browser's connections.
 */
export type StreamTransport = 'stream' | 'asked';

export type LiveDeps = FrameSinks & {
  clock: ProxyClock;
  open(url: string, transport: StreamTransport): FrameSource;
  /** Returns a number from 0 to 1. */
  random(): number;
  /**
   * Called when the stream may have failed because the session is missing or expired. `hasFrames` is true if
   * the stream has delivered any message.
   */
  onPossibleLogout(hasFrames: boolean): void;
  /**
   * Called when the proxy runs a different build than this page. `unreadable` is true if the page also cannot
   * parse the proxy's messages.
   */
  onOutdated(unreadable: boolean): void;
  /** The user from the server-rendered page, if any. */
  viewer?: SessionViewer | null;
};

/** The heartbeat interval to assume until the proxy sends the actual one in its `hello` message. */
const DEFAULT_BEAT_MS = 2000;
/** The proxy sends a heartbeat at least this often, even if it polls less often. */
const MAX_HEARTBEAT_MS = 2000;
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
  let lag = NO_LAG;
  let isBehind = false;
  let build: string | null = null;
  let viewer = deps.viewer ?? null;
  let reloadProblemAtMs: number | null = null;
  let isOutdated = false;
  let isClockSynced = false;
  let transport: StreamTransport = 'stream';
  /** Whether the current connection has received a message. */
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
    // A page without a session must check too, because a reload can enable the login.
    if (cause === 'silent') onPossibleLogout(everConnected);
    failures += 1;
    // If SSE failed before its first message, polling may still work.
    const next = transport === 'stream' && !hasFrames ? 'asked' : 'stream';
    retryTimer = setTimeout(() => start(next), backOffMs(failures, random()));
    // A required login stays the cause until the next check, so that its notice does not flicker.
    const needsLogin = cause === 'silent' && connection.state === 'lost' && connection.cause === 'login';
    setConnection({ state: 'lost', sinceMs: lastFrameAtMs, cause: needsLogin ? 'login' : cause });
  };

  /**
   * The first synchronization can make the clock jump. Shift `lastActivityMs` by the same amount, so that the
   * jump does not affect the timeout.
   */
  const setClock = (proxyMs: number): void => {
    if (!isClockSynced) lastActivityMs += proxyMs - clock.nowMs();
    isClockSynced = true;
    clock.sync(proxyMs);
  };

  const markLive = (): void => {
    hasFrames = true;
    lastActivityMs = clock.nowMs();
    lastFrameAtMs = lastActivityMs;
    setConnection({ state: 'live', atMs: lastActivityMs, ...(isBehind && { isBehind }) });
  };

  /** Measures the lag of a message. Returns false if the stream must be replaced. */
  const keepsUp = (name: StreamEventName, sentAtMs: number): boolean => {
    // `hello` has yet to set the clock. The proxy caches views, and the deltas for a page that polls.
    if (name === 'hello' || name === 'view' || (name === 'delta' && transport === 'asked')) return true;
    const lagMs = clock.nowMs() - sentAtMs;
    isBehind = expiresData(lagMs, beatMs);
    // Polls build no backlog, and each of them sets the clock.
    if (transport === 'asked') return true;
    const intervalMs = Math.min(beatMs, MAX_HEARTBEAT_MS);
    if (name === 'beat') lag = afterBeat(lag, lagMs, intervalMs);
    if (!shouldReconnect(lag, lagMs, intervalMs)) return true;
    lag = afterReconnect(lag);
    markLive();
    return false;
  };

  /** Opens a trial SSE connection while polling, and switches to SSE if it receives `hello`. */
  const tryStream = (streamUrl: string): void => {
    const opened = open(streamUrl, 'stream');
    trial = opened;
    opened.addEventListener('hello', () => {
      if (trial === opened) start('stream');
    });
    opened.addEventListener('error', () => opened.close());
    // Close the trial connection if it receives no message, because other tabs may need the connection.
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
    let endRoundTrip = clock.startRoundTrip();
    const opened = open(streamUrl, nextTransport);
    source = opened;
    opened.addEventListener('request', () => {
      endRoundTrip = clock.startRoundTrip();
    });
    const on = <Name extends StreamEventName>(
      name: Name,
      apply: (frame: StreamEvents[Name]) => boolean,
    ): void =>
      opened.addEventListener(name, (event) => {
        if (source !== opened) return;
        try {
          const frame: StreamEvents[Name] = JSON.parse(event.data);
          // Only the time is checked, because an invalid one would corrupt the clock that detects stale data.
          if (!Number.isFinite(frame.nowMs)) throw new TypeError('the frame has no time');
          if (!keepsUp(name, frame.nowMs) || !apply(frame)) return start();
        } catch (error) {
          console.error(`Cannot read the stream frame "${name}"`, error);
          if (isOutdated) onOutdated(true);
          return markLost('garbled');
        }
        markLive();
      });
    on('hello', (frame) => {
      beatMs = frame.beatMs;
      viewer = frame.viewer ?? null;
      reloadProblemAtMs = frame.reloadProblemAtMs ?? null;
      reportHeartbeat(frame.working);
      setClock(frame.nowMs);
      endRoundTrip(frame.nowMs);
      // After a proxy upgrade, this page may not be able to parse the proxy's messages.
      if (build !== null && frame.build !== null && frame.build !== build) {
        isOutdated = true;
        onOutdated(false);
      }
      build ??= frame.build;
      return true;
    });
    on('clusters', (frame) => {
      applyClustersFrame({ queryClient, clock }, frame);
      // Reset the failure count here and not on `hello`, so that the backoff still grows if the proxy sends
      // invalid messages after `hello`.
      failures = 0;
      return true;
    });
    on('view', (frame) => {
      applyViewFrame({ queryClient, clock }, frame);
      return true;
    });
    on('delta', (frame) => applyDeltaFrame({ queryClient, clock }, frame));
    on('beat', (frame) => {
      clock.sync(frame.nowMs);
      reportHeartbeat(frame.working);
      reloadProblemAtMs = frame.reloadProblemAtMs ?? null;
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
    reloadProblemAtMs: () => reloadProblemAtMs,
    subscribe(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    initClock(proxyMs) {
      if (!isClockSynced) setClock(proxyMs);
    },
    check() {
      if (source === null || clock.nowMs() - lastActivityMs <= MAX_MISSED_POLLS * beatMs) return;
      // Two kinds of timeout do not mean that the proxy is down: an SSE stream with no messages yet may be
      // buffered, and a hidden tab delays its polls. In both cases, poll immediately.
      if (hasFrames === (transport === 'asked')) start('asked');
      else markLost('silent');
    },
    fallBackToPolling() {
      if (source !== null && transport === 'stream') start('asked');
    },
    setLoginRequired(isRequired) {
      if (connection.state === 'lost' && connection.cause === (isRequired ? 'silent' : 'login'))
        setConnection({ ...connection, cause: isRequired ? 'login' : 'silent' });
    },
    retry() {
      if (connection.state === 'lost') retry();
    },
    pause() {
      if (source === null) return;
      stop();
      retryTimer = setTimeout(() => start(), beatMs);
    },
    close: stop,
  };
}
