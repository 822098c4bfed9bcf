/**
 * HTTP client for one cluster. It authenticates with the client certificate and connects only to servers that
 * match the pin.
 */
import { X509Certificate } from 'node:crypto';
import { performance } from 'node:perf_hooks';
import type { Result } from '../result.ts';
import type { Failure, FailureKind } from '../wire/snapshot.ts';
import { type Authority, vouchedFor } from './authority.ts';
import { createConnections } from './connections.ts';
import { type EventSocket, openEventSocket } from './event-socket.ts';
import {
  type Answer,
  type ChangingMethod,
  type ExchangeOptions,
  type Question,
  exchange,
} from './exchange.ts';
import { toFailure } from './failure.ts';
import type { PinnedConnectorOptions, PinnedIdentity, Presented } from './pinned-connector.ts';

/** Shorter than every request deadline, to distinguish a hanging handshake from a missing response. */
const CONNECT_TIMEOUT_MS = 1500;
const SEND_DEADLINE_MS = 30_000;

export type GetOptions = ExchangeOptions & {
  /** Omits the client certificate. The server's pin is still checked. */
  asStranger?: boolean;
};

export type LxdClient = {
  /**
   * Sends `GET origin + path`, where `path` starts with a slash. Any HTTP status is a successful result.
   * Always settles by the deadline. Retries once after a connection reset, because LXD closes idle
   * connections.
   */
  get(origin: string, path: string, options: GetOptions): Promise<Result<Answer, Failure>>;
  /**
   * Sends a write request. It is never retried, because it may have been applied even if no response arrives.
   * `etag` is sent as `If-Match`. `timeoutMs` defaults to 30 s; a request with a longer timeout does not keep
   * the process alive.
   */
  send(
    origin: string,
    method: ChangingMethod,
    path: string,
    json?: object | null,
    etag?: string | null,
    timeoutMs?: number,
  ): Promise<Result<Answer, Failure>>;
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
  /** By origin, the certificates that did not match the pin on the last connection. */
  strangers(): ReadonlyMap<string, Presented>;
  /**
   * Opens a new connection and returns the fingerprint that the server presents now, or null if it presents
   * none.
   */
  look(origin: string): Promise<string | null>;
  /**
   * Returns the server's fingerprint if the CA issued its certificate, regardless of the pin. Otherwise
   * returns null.
   */
  lookVouched(origin: string, authority: Authority): Promise<string | null>;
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
): LxdClient {
  let identity = initial;
  let pinned: Presented | null = null;
  const strangers = new Map<string, Presented>();
  const eventSockets = new Set<EventSocket>();
  const requests = new Map<RequestResult, number>();
  const connecting: PinnedConnectorOptions = {
    identity: () => identity,
    timeoutMs: connectTimeoutMs,
    onServerCertificate(presented) {
      // Compare with the current pin, which may have changed during the handshake.
      if (presented.fingerprint === identity.serverFingerprint) {
        pinned = presented;
        strangers.delete(presented.origin);
      } else strangers.set(presented.origin, presented);
    },
  };
  const ours = createConnections(connecting);
  const asStranger = createConnections({ ...connecting, asStranger: true });
  const ask = async (
    origin: string,
    question: Question,
    options: GetOptions,
  ): Promise<Result<Answer, Failure>> => {
    const answer = await exchange(options.asStranger === true ? asStranger : ours, origin, question, options);
    const result = answer.ok ? 'answered' : answer.error.kind;
    requests.set(result, (requests.get(result) ?? 0) + 1);
    return answer;
  };
  return {
    openEvents(origin, path) {
      const opened = openEventSocket(connecting, origin, path);
      eventSockets.add(opened);
      opened.socket.addEventListener('close', () => eventSockets.delete(opened));
      return opened;
    },
    serverCertPem: () => (pinned === null ? null : new X509Certificate(pinned.der).toString()),
    serverNotAfterMs: () => pinned?.notAfterMs ?? null,
    pin: () => identity.serverFingerprint,
    clientFingerprint: () =>
      new X509Certificate(identity.clientCertPem).fingerprint256.replaceAll(':', '').toLowerCase(),
    strangers: () => strangers,
    look: (origin) =>
      new Promise((resolve) => {
        const { serverFingerprint } = identity;
        ours.connector.connect(new URL(origin), (error, socket) => {
          socket?.destroy();
          if (error === null) resolve(serverFingerprint);
          else if (toFailure(error).kind !== 'pin-mismatch') resolve(null);
          else resolve(strangers.get(origin)?.fingerprint ?? null);
        });
      }),
    lookVouched: (origin, authority) => vouchedFor(origin, authority),
    use(next) {
      if (next.serverFingerprint !== identity.serverFingerprint) pinned = null;
      identity = next;
      strangers.clear();
      ours.connector.destroy();
      asStranger.connector.destroy();
      for (const opened of eventSockets) opened.end();
    },
    async get(origin, path, options) {
      const startedMs = performance.now();
      const first = await ask(origin, { method: 'GET', path }, options);
      const leftMs = options.deadlineMs - (performance.now() - startedMs);
      if (first.ok || first.error.kind !== 'reset' || leftMs <= 0 || options.signal?.aborted === true)
        return first;
      return ask(origin, { method: 'GET', path }, { ...options, deadlineMs: leftMs });
    },
    send: (origin, method, path, json = null, etag = null, timeoutMs = SEND_DEADLINE_MS) =>
      ask(
        origin,
        { method, path, json, etag },
        { deadlineMs: timeoutMs, unref: timeoutMs > SEND_DEADLINE_MS },
      ),
    requests: () => requests,
    async close() {
      ours.close();
      asStranger.close();
    },
  };
}
