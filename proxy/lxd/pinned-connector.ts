/**
 * Opens mutual TLS connections and identifies the server only by its certificate's SHA-256 fingerprint. LXD's
 * certificate is self-signed and names only the host that created it, so CA and host name checks do not
 * apply, and the pin is stronger than both. All members present the same cluster certificate.
 */
import { createHash, timingSafeEqual } from 'node:crypto';
import { isIP } from 'node:net';
import { performance } from 'node:perf_hooks';
import { type SecureContext, type TLSSocket, connect, createSecureContext } from 'node:tls';
import { type Address, addressOf, formatAddress } from './address.ts';
import { atDeadline } from './deadline.ts';
import { ConnectionError } from './failure.ts';

export type PinnedIdentity = {
  clientCertPem: string;
  clientKeyPem: string;
  /** SHA-256 of the DER-encoded server certificate, in lowercase hex. */
  serverFingerprint: string;
};

export type Presented = {
  /** `https://host:port` */
  origin: string;
  /** SHA-256 of the DER-encoded certificate, in lowercase hex. */
  fingerprint: string;
  notAfterMs: number;
  der: Buffer;
};

export type PinnedConnectorOptions = {
  /** Called for each new connection. */
  identity(): PinnedIdentity;
  /** Omits the client certificate. */
  asStranger?: boolean;
  /** Covers both the TCP and TLS handshakes. */
  timeoutMs: number;
  /** Called for every presented certificate, even if it does not match the pin. */
  onServerCertificate?: (presented: Presented) => void;
  /**
   * Receives incoming data directly, because socket streams cost more than the request itself. The buffer is
   * overwritten afterwards.
   */
  onBytes?: (socket: TLSSocket, bytes: Buffer) => void;
};

export type Connected = (...outcome: [error: null, socket: TLSSocket] | [error: Error, socket: null]) => void;

export type PinnedConnector = {
  /** Calls `callback` exactly once, asynchronously. */
  connect(url: Pick<URL, 'hostname' | 'port'>, callback: Connected): void;
  /**
   * Destroys all connections, including pending ones. Always call it when done, because timed-out handshakes
   * are retained for reuse.
   */
  destroy(): void;
  /** Total bytes received on the currently open connections. */
  bytesRead(): number;
};

type Attempt = {
  socket: TLSSocket;
  beganMs: number;
  /** Resolves to null if the pin matched. */
  outcome: Promise<Error | null>;
  /** Destroys the socket if no caller reuses the attempt. */
  end?: NodeJS.Timeout;
};

/** Maximum age of an unfinished handshake. */
const LONGEST_ATTEMPT_MS = 15_000;
/** Shared by all connections. Its size is that of one TLS record. */
const ARRIVED = Buffer.allocUnsafeSlow(16 * 1024);

/**
 * Returns a socket only after the pin matched, so no request reaches another server. The timeout covers TLS
 * handshakes that a frozen member never finishes.
 */
export function pinnedConnector(options: PinnedConnectorOptions): PinnedConnector {
  const { timeoutMs, onBytes, onServerCertificate = () => {} } = options;
  const connections = new Set<TLSSocket>();
  /**
   * Timed-out TLS handshakes by address. The next caller continues them, because under the load of 1,000
   * handshakes none would finish if each retry started over.
   */
  const unfinished = new Map<string, Attempt>();
  /** Connections with the same certificate share one context, which saves 30 kB per member. */
  let made: { of: PinnedIdentity; context: SecureContext } | undefined;
  const contextOf = (identity: PinnedIdentity): SecureContext => {
    if (made?.of !== identity) {
      const { clientCertPem: cert, clientKeyPem: key } = identity;
      const presented = options.asStranger === true ? {} : { cert, key };
      // No CAs are loaded: only the pin is checked, and Node's bundled CAs take megabytes.
      made = { of: identity, context: createSecureContext({ ...presented, ca: [], minVersion: 'TLSv1.2' }) };
    }
    return made.context;
  };
  const begin = (address: Address): Attempt => {
    const { host, port } = address;
    const identity = options.identity();
    const { origin } = new URL(`https://${formatAddress(address)}`);
    // Never set `session`: a resumed session has no peer certificate to check. `ALPNProtocols` is omitted
    // because HTTP/1.1 is the default, and Node's copy of the list retains a whole buffer pool block for the
    // life of the connection.
    const socket: TLSSocket = connect({
      host,
      port,
      ...(isIP(host) === 0 ? { servername: host } : {}),
      secureContext: contextOf(identity),
      rejectUnauthorized: false,
      ...(onBytes && {
        onread: {
          buffer: ARRIVED,
          callback(length: number) {
            onBytes(socket, ARRIVED.subarray(0, length));
            return true;
          },
        },
      }),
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
    return { socket, beganMs: performance.now(), outcome };
  };
  const takeUnfinished = (written: string): Attempt | undefined => {
    const attempt = unfinished.get(written);
    unfinished.delete(written);
    clearTimeout(attempt?.end);
    return attempt?.socket.destroyed === true ? undefined : attempt;
  };
  const keepUnfinished = (written: string, attempt: Attempt): void => {
    takeUnfinished(written)?.socket.destroy();
    const leftMs = Math.max(0, attempt.beganMs + LONGEST_ATTEMPT_MS - performance.now());
    attempt.end = setTimeout(() => takeUnfinished(written)?.socket.destroy(), leftMs);
    unfinished.set(written, attempt);
  };
  const open: PinnedConnector['connect'] = (url, callback) => {
    const address = addressOf(url);
    const written = formatAddress(address);
    let attempt: Attempt;
    try {
      attempt = takeUnfinished(written) ?? begin(address);
    } catch (error) {
      // For example, the client key is invalid.
      queueMicrotask(() => callback(error instanceof Error ? error : new Error(String(error)), null));
      return;
    }
    const { socket, outcome } = attempt;
    let isGivenUp = false;
    const giveUp = (error: ConnectionError): void => {
      isGivenUp = true;
      callback(error, null);
    };
    const cancelDeadline = atDeadline(timeoutMs, () => {
      if (socket.connecting) {
        socket.destroy();
        giveUp(new ConnectionError('timeout', `no connection to ${written} after ${timeoutMs} ms`));
      } else {
        keepUnfinished(written, attempt);
        giveUp(
          new ConnectionError(
            'tls-timeout',
            `TLS handshake with ${written} not finished after ${timeoutMs} ms`,
          ),
        );
      }
    });
    const settle = (error: Error | null): void => {
      cancelDeadline();
      if (error !== null) socket.destroy();
      if (isGivenUp) return;
      if (error === null) callback(null, socket);
      else callback(error, null);
    };
    void outcome.then(settle);
  };
  return {
    connect: open,
    destroy() {
      for (const written of unfinished.keys()) takeUnfinished(written);
      for (const socket of connections)
        socket.destroy(new ConnectionError('reset', 'Rollcall closed the connection'));
    },
    bytesRead: () => [...connections].reduce((sum, socket) => sum + socket.bytesRead, 0),
  };
}

function checkPin(
  socket: TLSSocket,
  pin: string,
  tell: (seen: Omit<Presented, 'origin'>) => void,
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
  tell({ fingerprint, notAfterMs: Date.parse(certificate.valid_to), der: certificate.raw });
  return isPinned
    ? null
    : new ConnectionError(
        'pin-mismatch',
        `the server presents the certificate ${fingerprint}, but the pin is ${pin}`,
      );
}
