/**
 * Opens mutual TLS connections and identifies the server only by its certificate's SHA-256 fingerprint. LXD's
 * certificate is self-signed and names only the host that created it, so CA and host name checks do not
 * apply, and the pin is stronger than both. All members present the same cluster certificate.
 */

import { createHash, timingSafeEqual } from 'node:crypto';
import { isIP } from 'node:net';
import { performance } from 'node:perf_hooks';
import { type SecureContext, type TLSSocket, connect, createSecureContext } from 'node:tls';
import { attemptTimeoutWithin } from '../util/connection-attempts.ts';
import { type Address, addressOf, formatAddress } from './address.ts';
import { atDeadline } from './deadline.ts';
import { ConnectionError, closedByRollcall } from './failure.ts';

export type PinnedIdentity = {
  clientCertPem: string;
  clientKeyPem: string;
  /** SHA-256 of the DER-encoded server certificate, in lowercase hex. */
  serverFingerprint: string;
};

export type PresentedCertificate = {
  /** The server's origin, in the form `https://host:port`. */
  origin: string;
  /** SHA-256 of the DER-encoded certificate, in lowercase hex. */
  fingerprint: string;
  notAfterMs: number;
  der: Buffer;
};

export type PinnedConnectorOptions = {
  /** Returns the client certificate and pinned fingerprint. It is called for each new connection. */
  identity(): PinnedIdentity;
  /** Omits the client certificate. */
  anonymous?: boolean;
  /** Timeout for the TCP and TLS handshakes together. */
  timeoutMs: number;
  /** Called for every presented certificate, even if it does not match the pin. */
  onServerCertificate?: (presented: PresentedCertificate) => void;
};

export type ConnectCallback = (
  ...outcome: [error: null, socket: TLSSocket] | [error: Error, socket: null]
) => void;

export type PinnedConnector = {
  /** Calls `callback` exactly once, asynchronously. */
  connect(url: Pick<URL, 'hostname' | 'port'>, callback: ConnectCallback): void;
  /** Returns the error for a connection that the server has accepted, if its TLS handshake is overdue. */
  overdueHandshake(url: Pick<URL, 'hostname' | 'port'>): ConnectionError | null;
  /**
   * Destroys all connections, including pending ones. Always call it when done, because timed-out handshakes
   * are retained for reuse.
   */
  destroy(): void;
  /** Total bytes received on the currently open connections. */
  bytesRead(): number;
};

type PendingConnection = {
  socket: TLSSocket;
  startedMs: number;
  /** Resolves to null if the pin matched. */
  outcome: Promise<Error | null>;
  /** The timer that destroys the socket if no caller reuses this unfinished handshake. */
  end?: NodeJS.Timeout;
};

/** Maximum age of an unfinished handshake. */
const MAX_HANDSHAKE_MS = 15_000;

/**
 * Creates a connector that returns a socket only if the server presents the pinned certificate, so no request
 * reaches another server. Its timeout also covers TLS handshakes that a frozen member never finishes.
 */
export function pinnedConnector(options: PinnedConnectorOptions): PinnedConnector {
  const { timeoutMs, onServerCertificate = () => {} } = options;
  const connections = new Set<TLSSocket>();
  /**
   * TLS handshakes that timed out, by address. The next caller resumes waiting for them, because with 1,000
   * concurrent handshakes none would finish if each retry started over.
   */
  const unfinished = new Map<string, PendingConnection>();
  /** The attempts that a caller waits for, with their addresses. */
  const awaited = new Map<PendingConnection, string>();
  const handshakeTimeout = (hostPort: string): ConnectionError =>
    new ConnectionError('tls-timeout', `TLS handshake with ${hostPort} not finished after ${timeoutMs} ms`);
  /** Connections with the same certificate share one context, which saves 30 kB per member. */
  let cached: { of: PinnedIdentity; context: SecureContext } | undefined;
  const contextOf = (identity: PinnedIdentity): SecureContext => {
    if (cached?.of !== identity) {
      const { clientCertPem: cert, clientKeyPem: key } = identity;
      const presented = options.anonymous === true ? {} : { cert, key };
      // No CAs are loaded: only the pin is checked, and Node's bundled CAs take megabytes.
      cached = {
        of: identity,
        context: createSecureContext({ ...presented, ca: [], minVersion: 'TLSv1.2' }),
      };
    }
    return cached.context;
  };
  const startAttempt = (address: Address): PendingConnection => {
    const { host, port } = address;
    const identity = options.identity();
    const { origin } = new URL(`https://${formatAddress(address)}`);
    // Node.js passes this option on to the TCP socket, although the type of the TLS options lacks it.
    const attempts = { autoSelectFamilyAttemptTimeout: attemptTimeoutWithin(timeoutMs) };
    // Never set `session`: a resumed session has no peer certificate to check. `ALPNProtocols` is omitted
    // because HTTP/1.1 is the default, and Node's copy of the list retains a whole buffer pool block for the
    // life of the connection.
    const socket = connect({
      host,
      port,
      ...(isIP(host) === 0 ? { servername: host } : {}),
      ...attempts,
      secureContext: contextOf(identity),
      rejectUnauthorized: false,
    });
    connections.add(socket);
    socket.once('close', () => connections.delete(socket));
    socket.setNoDelay(true);
    socket.setKeepAlive(true);
    const outcome = new Promise<Error | null>((resolve) => {
      // The listener stays attached, so that a late error on an abandoned socket cannot crash the process.
      socket.on('error', resolve);
      socket.once('secureConnect', () =>
        resolve(
          checkPin(socket, identity.serverFingerprint, (seen) => onServerCertificate({ origin, ...seen })),
        ),
      );
    });
    return { socket, startedMs: performance.now(), outcome };
  };
  const takeUnfinished = (hostPort: string): PendingConnection | undefined => {
    const attempt = unfinished.get(hostPort);
    unfinished.delete(hostPort);
    clearTimeout(attempt?.end);
    return attempt?.socket.destroyed === true ? undefined : attempt;
  };
  const saveUnfinished = (hostPort: string, attempt: PendingConnection): void => {
    takeUnfinished(hostPort)?.socket.destroy();
    const leftMs = Math.max(0, attempt.startedMs + MAX_HANDSHAKE_MS - performance.now());
    attempt.end = setTimeout(() => takeUnfinished(hostPort)?.socket.destroy(), leftMs);
    unfinished.set(hostPort, attempt);
  };
  const open: PinnedConnector['connect'] = (url, callback) => {
    const address = addressOf(url);
    const hostPort = formatAddress(address);
    let attempt: PendingConnection;
    try {
      attempt = takeUnfinished(hostPort) ?? startAttempt(address);
    } catch (error) {
      // Creating the socket can throw, for example if the client key is invalid.
      queueMicrotask(() => callback(error instanceof Error ? error : new Error(String(error)), null));
      return;
    }
    const { socket, outcome } = attempt;
    awaited.set(attempt, hostPort);
    let hasTimedOut = false;
    const fail = (error: ConnectionError): void => {
      hasTimedOut = true;
      awaited.delete(attempt);
      callback(error, null);
    };
    const cancelDeadline = atDeadline(timeoutMs, () => {
      if (socket.connecting) {
        socket.destroy();
        fail(new ConnectionError('timeout', `no connection to ${hostPort} after ${timeoutMs} ms`));
      } else {
        saveUnfinished(hostPort, attempt);
        fail(handshakeTimeout(hostPort));
      }
    });
    const settle = (error: Error | null): void => {
      cancelDeadline();
      if (error !== null) socket.destroy();
      if (hasTimedOut) return;
      awaited.delete(attempt);
      if (error === null) callback(null, socket);
      else callback(error, null);
    };
    void outcome.then(settle);
  };
  return {
    connect: open,
    overdueHandshake(url) {
      const hostPort = formatAddress(addressOf(url));
      const isOverdue = ({ socket, startedMs }: PendingConnection): boolean =>
        !socket.connecting && performance.now() - startedMs >= timeoutMs;
      const hasOverdue =
        unfinished.has(hostPort) ||
        [...awaited].some(([attempt, to]) => to === hostPort && isOverdue(attempt));
      return hasOverdue ? handshakeTimeout(hostPort) : null;
    },
    destroy() {
      for (const hostPort of unfinished.keys()) takeUnfinished(hostPort);
      for (const socket of connections) socket.destroy(closedByRollcall());
    },
    bytesRead: () => [...connections].reduce((sum, socket) => sum + socket.bytesRead, 0),
  };
}

function checkPin(
  socket: TLSSocket,
  pin: string,
  onCertificate: (seen: Omit<PresentedCertificate, 'origin'>) => void,
): ConnectionError | null {
  const certificate = socket.getPeerCertificate(false);
  // Despite its type, `raw` is missing if the server presented no certificate.
  const seen = Buffer.isBuffer(certificate.raw)
    ? createHash('sha256').update(certificate.raw).digest()
    : null;
  if (seen === null) return new ConnectionError('pin-mismatch', 'the server presented no certificate');
  const expected = Buffer.from(pin, 'hex');
  const isPinned = seen.length === expected.length && timingSafeEqual(seen, expected);
  const fingerprint = seen.toString('hex');
  onCertificate({ fingerprint, notAfterMs: Date.parse(certificate.valid_to), der: certificate.raw });
  return isPinned
    ? null
    : new ConnectionError(
        'pin-mismatch',
        `the server presents the certificate ${fingerprint}, but the pin is ${pin}`,
      );
}
