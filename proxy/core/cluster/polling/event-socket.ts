/**
 * Subscribes to `GET /1.0/events?type=lifecycle,operation`. One socket to any member receives the events of
 * all members. Events only trigger early refreshes and do not replace polling, because there is no event for
 * a member going offline and no replay after a disconnect.
 */

import type { LxdClient } from '#core/lxd/client.ts';
import { atDeadline } from '#core/lxd/deadline.ts';
import type { EventSocket } from '#core/lxd/event-socket.ts';
import { mayBeCutShort } from '#core/lxd/read/omissions.ts';
import type { Clock } from '#core/util/clock.ts';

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

const PATHS = {
  'all-projects': '/1.0/events?type=lifecycle,operation&all-projects=true',
  'default-project': '/1.0/events?type=lifecycle,operation',
} as const;
export type EventScope = keyof typeof PATHS;

/** Incus can deny a request with 500, but a starting daemon returns that too, so it counts only if it repeats. */
const isRejection = (status: number | null, previous: number | null): boolean =>
  status === 400 || status === 403 || (status === 500 && previous === 500);

type Connection = EventSocket & {
  origin: string;
  /** The projects that were listed before the socket opened, and in every list since. */
  covered: ReadonlySet<string>;
  /** Opens a socket to take the place of this one, unless that is already under way. */
  renew(): void;
};

export type EventStreamDeps = {
  client: Pick<LxdClient, 'openEvents'>;
  /** Returns the server to connect to, or null if none is known to respond. */
  pickOrigin(): string | null;
  /** Whether the server looks up the projects of an identity, once for the life of the socket. */
  isFiltered?: () => boolean;
  /** Receives each WebSocket message as parsed JSON, without validation. */
  onFrame(frame: unknown): void;
  /** Called when a socket opens, and with null when none is open. Events outside the scope are lost. */
  onListening(scope: EventScope | null): void;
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
  /** Ends the backoff, if there is one. */
  retryNow(): void;
  /** Takes a complete list of the projects. If the socket may lack the events of one, renews it and returns false. */
  cover(projects: readonly string[]): boolean;
  /** Calls `onPong` once the events that the server has already sent have arrived, unless the socket closes. */
  ping(onPong: () => void): void;
};

/**
 * Listens until `signal` aborts, and reconnects with exponential backoff. Every retry requests all projects.
 * While the server rejects that, a second socket receives the events of the default project.
 */
export function listenToEvents({
  client,
  pickOrigin,
  isFiltered = () => false,
  onFrame,
  onListening,
  clock,
  random,
  signal,
}: EventStreamDeps): EventStream {
  const streams = new Map<EventScope, Connection>();
  let listening: EventScope | null = null;
  let cancelRetry = (): void => {};
  let failures = 0;
  let slowOpenings = 0;
  let lastStatus: number | null = null;
  let projects: ReadonlySet<string> = new Set();

  const retry = (): void => {
    if (signal.aborted) return;
    const pauseMs = Math.min(MAX_RETRY_MS, RETRY_FIRST_MS * 2 ** Math.min(failures, 8));
    cancelRetry = clock.setTimeout(open, pauseMs * (0.5 + random() / 2));
  };

  const open = (): void => {
    const origin = pickOrigin();
    if (origin === null) retry();
    else connect(origin, 'all-projects');
  };

  /** A renewal takes the place of the scope's socket only once it is open, so that no event is lost in between. */
  const connect = (origin: string, scope: EventScope, onRenewalFailed?: () => void): Connection => {
    const stream: Connection = {
      ...client.openEvents(origin, PATHS[scope]),
      origin,
      covered: projects,
      renew: () => renew(),
    };
    let status: number | null = null;
    const { socket } = stream;
    if (onRenewalFailed === undefined) streams.set(scope, stream);
    let cancelWatch = atDeadline(OPEN_TIMEOUT_MS, stream.end, clock);
    const watch = (bytesBefore: number, idleChecks: number): void => {
      cancelWatch = clock.setTimeout(() => {
        const bytes = stream.bytesRead();
        const silent = bytes === bytesBefore ? idleChecks + 1 : 0;
        if (silent < MAX_IDLE_CHECKS) watch(bytes, silent);
        else stream.end();
      }, IDLE_CHECK_INTERVAL_MS);
    };
    const requestedAtMs = clock.nowMs();
    let hasOpened = false;
    let cancelRenewal = (): void => {};
    let renewal: Connection | null = null;
    const renew = (): void => {
      if (!hasOpened || renewal !== null || !isFiltered()) return;
      cancelRenewal();
      renewal = connect(origin, scope, () => {
        renewal = null;
        renewLater();
      });
    };
    const renewLater = (): void => {
      if (streams.get(scope) !== stream) return;
      cancelRenewal = clock.setTimeout(renew, IDLE_CHECK_INTERVAL_MS * 2 ** Math.min(slowOpenings, 8));
      slowOpenings += 1;
    };
    socket.addEventListener('open', () => {
      cancelWatch();
      hasOpened = true;
      const replaced = streams.get(scope);
      streams.set(scope, stream);
      if (replaced !== stream) replaced?.end();
      // If the lookup of projects was cut short, the socket never gets the events of the other projects.
      if (mayBeCutShort({ ms: clock.nowMs() - requestedAtMs })) renewLater();
      else slowOpenings = 0;
      watch(stream.bytesRead(), 0);
      if (scope === 'all-projects') {
        failures = 0;
        streams.get('default-project')?.end();
      }
      listening = scope;
      if (!signal.aborted) onListening(scope);
    });
    socket.on('unexpected-response', (_request, { statusCode = null }) => {
      status = statusCode;
      socket.terminate();
    });
    socket.addEventListener('message', ({ data }) => {
      const frame = parseFrame(data);
      if (frame !== undefined && !signal.aborted && streams.get(scope) === stream) onFrame(frame);
    });
    // A close event always follows, even if the socket never opened, and the error adds no information.
    socket.addEventListener('error', () => {});
    socket.addEventListener('close', () => {
      cancelWatch();
      cancelRenewal();
      if (streams.get(scope) !== renewal) renewal?.end();
      stream.end();
      if (streams.get(scope) !== stream) return hasOpened ? undefined : onRenewalFailed?.();
      streams.delete(scope);
      if (signal.aborted) return;
      if (listening === scope) listening = null;
      if (listening === null) onListening(null);
      if (scope === 'default-project') return;
      if (isRejection(status, lastStatus) && !streams.has('default-project'))
        connect(origin, 'default-project');
      lastStatus = status;
      retry();
      failures += 1;
    });
    return stream;
  };

  signal.addEventListener('abort', () => {
    cancelRetry();
    for (const stream of streams.values()) stream.end();
  });
  open();
  return {
    retryNow() {
      failures = 0;
      if (signal.aborted || streams.has('all-projects')) return;
      cancelRetry();
      open();
    },
    cover(names) {
      projects = new Set(names);
      const stream = streams.get('all-projects');
      if (stream === undefined) return true;
      stream.covered = new Set(names.filter((name) => stream.covered.has(name)));
      const isCovered = stream.covered.size === projects.size;
      if (!isCovered) stream.renew();
      return isCovered;
    },
    ping(onPong) {
      if (listening !== null) streams.get(listening)?.ping(onPong);
    },
    disconnectFrom(origin) {
      for (const stream of streams.values()) if (stream.origin === origin) stream.end();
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
