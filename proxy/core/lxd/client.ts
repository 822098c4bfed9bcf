/**
 * HTTP client for one cluster. It authenticates with the client certificate and connects only to servers that
 * present the pinned certificate.
 */

import { X509Certificate } from 'node:crypto';
import { performance } from 'node:perf_hooks';
import { type Result, err } from '../util/result.ts';
import type { Failure, FailureKind } from '../wire/snapshot.ts';
import { type Authority, verifyWithCa } from './authority.ts';
import { type EventSocket, openEventSocket } from './event-socket.ts';
import {
  type LxdResponse,
  type WriteMethod,
  type ExchangeOptions,
  type LxdRequest,
  Exchange,
} from './exchange.ts';
import { toFailure } from './failure.ts';
import { watchForPause } from './pauses.ts';
import {
  type PinnedConnectorOptions,
  type PinnedIdentity,
  type PresentedCertificate,
  pinnedConnector,
} from './pinned-connector.ts';
import { isRelayed, resolveRelay } from './relay.ts';
import { createRequestQueue } from './request-queue.ts';

/**
 * This timeout is shorter than every request deadline, so that a hanging handshake can be distinguished from
 * a missing response.
 */
const CONNECT_TIMEOUT_MS = 1500;
const SEND_DEADLINE_MS = 30_000;

export type GetOptions = ExchangeOptions & {
  /**
   * Omits the client certificate. The server's certificate is still checked against the pinned fingerprint.
   */
  anonymous?: boolean;
  /** Called when a costly request gets its response after the deadline. See `costly-requests.ts`. */
  onLateResponse?: () => void;
};

export type LxdClient = {
  /**
   * Sends `GET origin + path`, where `path` starts with a slash. Any HTTP status is a successful result.
   * Always settles by the deadline. Retries once after a connection reset, because LXD closes idle
   * connections. A read that spans a pause of this process is repeated with a new deadline, because its result
   * can be as old as the pause.
   */
  get(origin: string, path: string, options: GetOptions): Promise<Result<LxdResponse, Failure>>;
  /**
   * Sends a write request. It is never retried, because it may have been applied even if no response arrives.
   * `etag` is sent as `If-Match`. `timeoutMs` defaults to 30 s; a request with a longer timeout does not keep
   * the process alive if it is the client's first.
   */
  send(
    origin: string,
    method: WriteMethod,
    path: string,
    json?: object | null,
    etag?: string | null,
    timeoutMs?: number,
  ): Promise<Result<LxdResponse, Failure>>;
  /** Opens a WebSocket. The caller must close it. */
  openEvents(origin: string, path: string): EventSocket;
  /** The cluster certificate as last presented. Null before the first connection. */
  serverCertPem(): string | null;
  /** Expiry of the cluster certificate as last presented. Null before the first connection. */
  serverNotAfterMs(): number | null;
  /** SHA-256 fingerprint that servers must present, in lowercase hex. */
  pin(): string;
  /** SHA-256 fingerprint of the client certificate, in lowercase hex. */
  clientFingerprint(): string;
  /**
   * Returns the certificate of each origin that did not match the pinned fingerprint on its last connection.
   */
  pinMismatches(): ReadonlyMap<string, PresentedCertificate>;
  /**
   * Opens a new connection and returns the fingerprint that the server presents now, or null if it presents
   * none.
   */
  fetchFingerprint(origin: string): Promise<string | null>;
  /**
   * Returns the server's fingerprint if the CA issued its certificate, regardless of the pin. Otherwise
   * returns null.
   */
  fetchVerifiedFingerprint(origin: string, authority: Authority): Promise<string | null>;
  /** Switches to another client certificate or pin and closes all connections. */
  use(identity: PinnedIdentity): void;
  /** Request counts since startup, by result. */
  requests(): ReadonlyMap<RequestResult, number>;
  close(): Promise<void>;
};

export type RequestResult = FailureKind | 'answered';

/** `connectTimeoutMs` covers both the TCP and TLS handshakes. */
export function createLxdClient(
  initial: PinnedIdentity,
  { connectTimeoutMs = CONNECT_TIMEOUT_MS } = {},
): LxdClient & AsyncDisposable {
  let identity = initial;
  let pinned: PresentedCertificate | null = null;
  const mismatches = new Map<string, PresentedCertificate>();
  const eventSockets = new Set<EventSocket>();
  const requests = new Map<RequestResult, number>();
  const connectorOptions: PinnedConnectorOptions = {
    identity: () => identity,
    timeoutMs: connectTimeoutMs,
    onServerCertificate(presented) {
      // Compare with the current pin, which may have changed during the handshake.
      if (presented.fingerprint === identity.serverFingerprint) {
        pinned = presented;
        mismatches.delete(presented.origin);
      } else mismatches.set(presented.origin, presented);
    },
  };
  const connector = pinnedConnector(connectorOptions);
  const anonymousConnector = pinnedConnector({ ...connectorOptions, anonymous: true });
  const queue = createRequestQueue(connector);
  const anonymousQueue = createRequestQueue(anonymousConnector);
  /**
   * If this process is busy, the deadline of a request can overtake the shorter one of its handshake. A plain
   * timeout would then claim that the host has not accepted the connection.
   */
  const withHandshakeFailure = (failure: Failure, origin: string, options: GetOptions): Failure => {
    const hasAwaitedConnection = failure.kind === 'timeout' && !failure.wasSent && !options.signal?.aborted;
    if (!hasAwaitedConnection || options.deadlineMs <= connectTimeoutMs) return failure;
    const error = (options.anonymous === true ? anonymousConnector : connector).overdueHandshake(
      new URL(origin),
    );
    return error === null ? failure : toFailure(error);
  };
  const request = async (
    origin: string,
    lxdRequest: LxdRequest,
    options: GetOptions,
  ): Promise<Result<LxdResponse, Failure>> => {
    const exchange = new Exchange(lxdRequest, options);
    if (!exchange.isSettled) (options.anonymous === true ? anonymousQueue : queue).add(origin, exchange);
    const settled = await exchange.result;
    const response = settled.ok ? settled : err(withHandshakeFailure(settled.error, origin, options));
    const result = response.ok ? 'answered' : response.error.kind;
    requests.set(result, (requests.get(result) ?? 0) + 1);
    return response;
  };
  const get = async (origin: string, path: string, options: GetOptions): ReturnType<LxdClient['get']> => {
    if (isRelayed(origin)) {
      const relay = resolveRelay(origin, path);
      return get(relay.origin, relay.path, options);
    }
    const [wasPaused, startedMs] = [watchForPause(), performance.now()];
    let result = await request(origin, { method: 'GET', path }, options);
    const leftMs = options.deadlineMs - (performance.now() - startedMs);
    if (!result.ok && result.error.kind === 'reset' && leftMs > 0 && options.signal?.aborted !== true)
      result = await request(origin, { method: 'GET', path }, { ...options, deadlineMs: leftMs });
    // A timeout is current, because its deadline started again after the pause.
    const isCurrent = !wasPaused() || (!result.ok && result.error.kind === 'timeout');
    return isCurrent ? result : get(origin, path, options);
  };
  return {
    openEvents(origin, path) {
      const opened = openEventSocket(connectorOptions, origin, path);
      eventSockets.add(opened);
      opened.socket.addEventListener('close', () => eventSockets.delete(opened));
      return opened;
    },
    serverCertPem: () => (pinned === null ? null : new X509Certificate(pinned.der).toString()),
    serverNotAfterMs: () => pinned?.notAfterMs ?? null,
    pin: () => identity.serverFingerprint,
    clientFingerprint: () =>
      new X509Certificate(identity.clientCertPem).fingerprint256.replaceAll(':', '').toLowerCase(),
    pinMismatches: () => mismatches,
    fetchFingerprint: (origin) =>
      new Promise((resolve) => {
        const { serverFingerprint } = identity;
        connector.connect(new URL(origin), (error, socket) => {
          socket?.destroy();
          if (error === null) resolve(serverFingerprint);
          else if (toFailure(error).kind !== 'pin-mismatch') resolve(null);
          else resolve(mismatches.get(origin)?.fingerprint ?? null);
        });
      }),
    fetchVerifiedFingerprint: (origin, authority) => verifyWithCa(origin, authority),
    use(next) {
      if (next.serverFingerprint !== identity.serverFingerprint) pinned = null;
      identity = next;
      mismatches.clear();
      connector.destroy();
      anonymousConnector.destroy();
      for (const opened of eventSockets) opened.end();
    },
    get,
    send: (origin, method, path, json = null, etag = null, timeoutMs = SEND_DEADLINE_MS) =>
      request(
        origin,
        { method, path, json, etag },
        { deadlineMs: timeoutMs, unref: timeoutMs > SEND_DEADLINE_MS },
      ),
    requests: () => requests,
    async close() {
      queue.close();
      anonymousQueue.close();
    },
    [Symbol.asyncDispose]() {
      return this.close();
    },
  };
}
