/**
 * Subscribes to `GET /1.0/events?type=lifecycle,operation`. One socket to any member receives the events of
 * all members. Events only trigger early refreshes and do not replace polling, because there is no event for
 * a member going offline and no replay after a disconnect.
 */
import type { Clock } from '../../clock.ts';
import type { LxdClient } from '../../lxd/client.ts';
import type { EventSocket } from '../../lxd/event-socket.ts';

/** A timeout is needed because a frozen member never completes the TLS handshake or the WebSocket upgrade. */
const OPEN_TIMEOUT_MS = 5000;
/**
 * The server pings every 10 s. A silently dropped connection (for example by a firewall) never closes, so the
 * socket is closed after `MAX_IDLE_CHECKS` checks without data.
 */
const IDLE_CHECK_INTERVAL_MS = 5000;
const MAX_IDLE_CHECKS = 5;
const RETRY_FIRST_MS = 1000;
const MAX_RETRY_MS = 30_000;

/**
 * Incus rejects a restricted certificate without projects unless the request sets `all-projects`, but later
 * versions may reject that parameter. After a failed attempt, the other path is tried.
 */
const PATHS = [
  '/1.0/events?type=lifecycle,operation&all-projects=true',
  '/1.0/events?type=lifecycle,operation',
] as const;

export type EventStreamDeps = {
  client: Pick<LxdClient, 'openEvents'>;
  /** Returns the server to connect to, or null if none is known to respond. */
  pickOrigin(): string | null;
  /** Receives each WebSocket message as parsed JSON, without validation. */
  onFrame(frame: unknown): void;
  /** Called when the socket opens or closes. Events that occur while it is closed are lost. */
  onListening(listening: boolean): void;
  clock: Clock;
  random(): number;
  signal: AbortSignal;
};

export type EventStream = {
  /**
   * Reconnects to another server if the socket is connected to `origin`. The socket of an unresponsive server
   * may never close.
   */
  disconnectFrom(origin: string): void;
};

/** Listens until `signal` aborts, and reconnects with exponential backoff. */
export function listenToEvents({
  client,
  pickOrigin,
  onFrame,
  onListening,
  clock,
  random,
  signal,
}: EventStreamDeps): EventStream {
  let current: (EventSocket & { origin: string }) | null = null;
  let cancelRetry = (): void => {};
  let failures = 0;
  let pathIndex: 0 | 1 = 0;

  const retry = (): void => {
    if (signal.aborted) return;
    const pauseMs = Math.min(MAX_RETRY_MS, RETRY_FIRST_MS * 2 ** Math.min(failures, 8));
    cancelRetry = clock.setTimeout(open, pauseMs * (0.5 + random() / 2));
  };

  const open = (): void => {
    const origin = pickOrigin();
    if (origin === null) {
      retry();
      return;
    }
    const stream = client.openEvents(origin, PATHS[pathIndex]);
    let opened = false;
    const { socket } = stream;
    current = { ...stream, origin };
    let cancelWatch = clock.setTimeout(stream.end, OPEN_TIMEOUT_MS);
    const watch = (bytesBefore: number, idleChecks: number): void => {
      cancelWatch = clock.setTimeout(() => {
        const bytes = stream.bytesRead();
        const silent = bytes === bytesBefore ? idleChecks + 1 : 0;
        if (silent < MAX_IDLE_CHECKS) watch(bytes, silent);
        else stream.end();
      }, IDLE_CHECK_INTERVAL_MS);
    };
    socket.addEventListener('open', () => {
      cancelWatch();
      watch(stream.bytesRead(), 0);
      opened = true;
      failures = 0;
      if (!signal.aborted) onListening(true);
    });
    socket.addEventListener('message', ({ data }) => {
      const frame = parseFrame(data);
      if (frame !== undefined && !signal.aborted) onFrame(frame);
    });
    // A close event always follows, even if the socket never opened, and the error adds no information.
    socket.addEventListener('error', () => {});
    socket.addEventListener('close', () => {
      cancelWatch();
      stream.end();
      if (!opened) pathIndex = pathIndex === 0 ? 1 : 0;
      if (current?.socket === socket) current = null;
      if (!signal.aborted) onListening(false);
      retry();
      failures += 1;
    });
  };

  signal.addEventListener('abort', () => {
    cancelRetry();
    current?.end();
  });
  open();
  return {
    disconnectFrom(origin) {
      if (current?.origin === origin) current.end();
    },
  };
}

function parseFrame(data: unknown): unknown {
  if (typeof data !== 'string') return undefined;
  try {
    return JSON.parse(data);
  } catch {
    return undefined;
  }
}
