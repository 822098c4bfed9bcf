/** The connection to one cluster: requests with our certificate, to servers that match the cluster's pin. */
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

/** Below every deadline of a call, so that a handshake that hangs is told from an answer that does not come. */
const CONNECT_TIMEOUT_MS = 1500;
const SEND_DEADLINE_MS = 30_000;

export type GetOptions = ExchangeOptions & {
  /** Asks without our certificate. The server is held against the pin all the same. */
  asStranger?: boolean;
};

export type LxdClient = {
  /**
   * `GET origin + path`; every status is an answer. `path` begins with a slash. Ends at the deadline whatever the server
   * does; a connection that breaks under the request is tried once more, since LXD closes idle ones.
   */
  get(origin: string, path: string, options: GetOptions): Promise<Result<Answer, Failure>>;
  /**
   * Has the server do something. Tried once, as it may have been done where no answer comes. `json` null: without a body.
   * `etag`: only if what it is about is still as that one says. `timeoutMs` defaults to 30 s; a request with a longer one does
   * not keep the process alive.
   */
  send(
    origin: string,
    method: ChangingMethod,
    path: string,
    json?: object | null,
    etag?: string | null,
    timeoutMs?: number,
  ): Promise<Result<Answer, Failure>>;
  /** A websocket to `origin + path`. Whoever opens it ends it. */
  openEvents(origin: string, path: string): EventSocket;
  /** The cluster's certificate, as it was last presented; null: not seen yet. */
  serverCertPem(): string | null;
  /** End of the cluster certificate's validity, as it was last presented; null: not seen yet. */
  serverNotAfterMs(): number | null;
  /** SHA-256 of the certificate that servers have to present: 64 lower-case hexadecimal digits. */
  pin(): string;
  /** SHA-256 of our own, alike. */
  clientFingerprint(): string;
  /** The servers that presented another certificate than the pinned one when they were last connected to, by origin. */
  strangers(): ReadonlyMap<string, Presented>;
  /**
   * Connects anew to see which certificate a server presents now: connections from before tell nothing of that. Its
   * SHA-256, as of `pin`; null: none was presented.
   */
  look(origin: string): Promise<string | null>;
  /** The same of a certificate that an authority vouches for, whichever is pinned; null: it vouches for none. */
  lookVouched(origin: string, authority: Authority): Promise<string | null>;
  /** Goes on with another certificate or pin: every connection ends, and those to come are made with it. */
  use(identity: PinnedIdentity): void;
  /** How many requests came to what since the start. */
  requests(): ReadonlyMap<RequestResult, number>;
  close(): Promise<void>;
};

export type RequestResult = FailureKind | 'answered';

/** `connectTimeoutMs`: for TCP and TLS together. */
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
      // One that is not what it was known by when the connection was begun may be so by now.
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
