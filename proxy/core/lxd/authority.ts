/** Verifies a server's certificate against a configured CA and host name. */

import { isIP } from 'node:net';
import { checkServerIdentity, connect } from 'node:tls';
import { addressOf } from './address.ts';
import { atDeadline } from './deadline.ts';

/**
 * `caPem` contains one or more certificates. `name` is the host name that the server certificate must cover.
 */
export type Authority = { caPem: string; name: string };

const TIMEOUT_MS = 3000;

/**
 * Returns the SHA-256 fingerprint (lowercase hex) of the certificate at `origin` if it is currently valid and
 * issued by the CA, otherwise null. Sends no client certificate and no request.
 */
export function verifyWithCa(
  origin: string,
  { caPem, name }: Authority,
  timeoutMs = TIMEOUT_MS,
): Promise<string | null> {
  const { promise, resolve } = Promise.withResolvers<string | null>();
  const { host, port } = addressOf(new URL(origin));
  const socket = connect({
    host,
    port,
    ca: caPem,
    // Verify the configured name, because such certificates do not contain member addresses.
    checkServerIdentity: (_host, certificate) => checkServerIdentity(name, certificate),
    ...(isIP(name) === 0 ? { servername: name } : {}),
    rejectUnauthorized: true,
    ALPNProtocols: ['http/1.1'],
    minVersion: 'TLSv1.2',
  });
  const end = (fingerprint: string | null): void => {
    cancelDeadline();
    resolve(fingerprint);
    socket.destroy();
  };
  const cancelDeadline = atDeadline(timeoutMs, () => end(null));
  socket.on('error', () => end(null));
  socket.once('secureConnect', () =>
    end(socket.getPeerCertificate().fingerprint256.replaceAll(':', '').toLowerCase()),
  );
  return promise;
}
