/** Translates libpq's `sslmode`. Source: PostgreSQL documentation, "SSL Support". */

import { isIP } from 'node:net';
import {
  type ConnectionOptions,
  type PeerCertificate,
  checkServerIdentity,
  getCACertificates,
} from 'node:tls';
import { type PostgresServer, type PostgresTls, isSocket } from '#core/history/location/location.ts';

/** The TLS settings to try for a server, in order. `false` is an unencrypted connection. */
export function tlsAttempts(server: PostgresServer, tls: PostgresTls | null): (ConnectionOptions | false)[] {
  if (tls === null || isSocket(server)) return [false];
  const { mode, ca, certPem, keyPem } = tls;
  const options: ConnectionOptions = {
    ...(ca === null ? {} : { ca: ca === 'system' ? getCACertificates('system') : ca.pem }),
    ...(certPem === null || keyPem === null ? {} : { cert: certPem, key: keyPem }),
    // With a CA file, libpq verifies the chain in every mode.
    rejectUnauthorized: ca !== null || mode === 'verify-ca' || mode === 'verify-full',
    checkServerIdentity: (_name, certificate) =>
      mode === 'verify-full' ? checkHost(server.host, certificate) : undefined,
  };
  if (mode === 'allow') return [false, options];
  return mode === 'prefer' ? [options, false] : [options];
}

/** Unlike Node.js, libpq accepts an IP address as the common name if the certificate lists no addresses. */
function checkHost(host: string, certificate: PeerCertificate): Error | undefined {
  const listsAddresses = certificate.subjectaltname?.includes('IP Address:') === true;
  if (isIP(host) !== 0 && !listsAddresses && certificate.subject?.CN === host) return undefined;
  return checkServerIdentity(host, certificate);
}
