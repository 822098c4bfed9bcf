/**
 * Connects to a server of the cluster: mutual TLS, the server known by the SHA-256 of its certificate alone.
 * LXD's certificate is self-signed and names only the host it was made on, so neither authority nor host name can be
 * checked; the pin is stronger than both. All members present the same cluster certificate.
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
  /** SHA-256 of the server certificate in DER: 64 lower-case hexadecimal digits. */
  serverFingerprint: string;
};

/** The certificate that a server presented. */
export type Presented = {
  /** `https://host:port` */
  origin: string;
  /** SHA-256 of the certificate in DER: 64 lower-case hexadecimal digits. */
  fingerprint: string;
  notAfterMs: number;
  /** The certificate itself. */
  der: Buffer;
};

export type PinnedConnectorOptions = {
  /** For connections that are made from now on. */
  identity(): PinnedIdentity;
  /** Whether no certificate of ours is presented. */
  asStranger?: boolean;
  /** For TCP and TLS together. */
  timeoutMs: number;
  /** Called with each certificate that is presented, also one that does not match the pin. */
  onServerCertificate?: (presented: Presented) => void;
  /** Takes what arrives, in place of the stream of each socket, which costs more than a request. The bytes are overwritten afterwards. */
  onBytes?: (socket: TLSSocket, bytes: Buffer) => void;
};

export type Connected = (...outcome: [error: null, socket: TLSSocket] | [error: Error, socket: null]) => void;

export type PinnedConnector = {
  /** Calls back once, and never before it has returned. */
  connect(url: Pick<URL, 'hostname' | 'port'>, callback: Connected): void;
  /** Ends every connection it made at once, those still being made too. A connector that is of no use any more needs it, as what took too
   *  long is kept for a while. */
  destroy(): void;
  /** How much has come over the connections that are open now. */
  bytesRead(): number;
};

/** A connection that is being made. */
type Attempt = {
  socket: TLSSocket;
  beganMs: number;
  /** Null once the pin matched. */
  outcome: Promise<Error | null>;
  /** Ends it, when nobody has taken it up. */
  end?: NodeJS.Timeout;
};

/** How old a connection may be that is not made yet. */
const LONGEST_ATTEMPT_MS = 15_000;
/** For all connections: as much as one record of TLS holds. */
const ARRIVED = Buffer.allocUnsafeSlow(16 * 1024);

/**
 * Hands out a socket only once the pin matched, so nothing is sent to anybody else. Its timer ends the wait for a TLS handshake that a
 * frozen member never finishes.
 */
export function pinnedConnector(options: PinnedConnectorOptions): PinnedConnector {
  const { timeoutMs, onBytes, onServerCertificate = () => {} } = options;
  const connections = new Set<TLSSocket>();
  /**
   * By address, those whose TLS took too long for whoever asked. The next one goes on with it: a handshake is work for both sides, and
   * where a thousand of them are too much for one, none would ever end if each was begun anew.
   */
  const unfinished = new Map<string, Attempt>();
  /** One for all connections with the same certificate: each of its own would be 30 kB for each member. */
  let made: { of: PinnedIdentity; context: SecureContext } | undefined;
  const contextOf = (identity: PinnedIdentity): SecureContext => {
    if (made?.of !== identity) {
      const { clientCertPem: cert, clientKeyPem: key } = identity;
      const presented = options.asStranger === true ? {} : { cert, key };
      // Without authorities: the pin is what counts, and those that come with Node are megabytes.
      made = { of: identity, context: createSecureContext({ ...presented, ca: [], minVersion: 'TLSv1.2' }) };
    }
    return made.context;
  };
  const begin = (address: Address): Attempt => {
    const { host, port } = address;
    const identity = options.identity();
    const { origin } = new URL(`https://${formatAddress(address)}`);
    // Never `session`: a resumed one has no peer certificate to compare. No `ALPNProtocols`: without them it is HTTP/1.1,
    // and Node's copy of them keeps a whole block of its buffer pool for as long as the connection lasts.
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
      // For good: a late error of a socket that is given up must not end the process.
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
      // As where our key can't be read.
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
  // Without a certificate at all, `raw` is missing whatever the types say.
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
        `the server presents the certificate ${fingerprint}, pinned is ${pin}`,
      );
}
