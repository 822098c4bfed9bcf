/** TLS client helpers that skip verification, so that tests can inspect the server's certificate. */

import { once } from 'node:events';
import { type ConnectionOptions, type TLSSocket, connect } from 'node:tls';

/** Resolves after the handshake, and rejects if it fails. */
export async function connectTls(port: number, options: ConnectionOptions = {}): Promise<TLSSocket> {
  const socket = connect({ port, host: '127.0.0.1', rejectUnauthorized: false, ...options });
  await once(socket, 'secureConnect');
  return socket;
}

/** Opens a new connection and returns the SHA-256 fingerprint of the server's certificate. */
export async function fetchServerFingerprint(port: number, options: ConnectionOptions = {}): Promise<string> {
  const socket = await connectTls(port, options);
  const { fingerprint256 } = socket.getPeerCertificate();
  socket.destroy();
  return fingerprint256;
}
