/** An HTTPS server with a replaceable certificate. It also detects plain HTTP requests on its port. */

import type { RequestListener } from 'node:http';
import { Server, type ServerOptions } from 'node:https';
import type { Socket } from 'node:net';
import type { SecureContextOptions } from 'node:tls';
import type { TlsPair } from '#core/config/config.ts';

export type TlsServer = {
  /** Creates the server for Fastify's `serverFactory` option. Call it only once. */
  serve(handler: RequestListener, options: ServerOptions): Server;
  /** Replaces the certificate for new connections. Open connections are not affected. */
  setCertificate(pair: TlsPair): void;
  currentCertificate(): TlsPair;
  /** Closes all connections, including those still in the handshake, which the HTTP server does not track. */
  closeAll(): void;
};

/** This timeout applies separately to the client's first byte and to the TLS handshake. */
const HANDSHAKE_TIMEOUT_MS = 10_000;

const toSecureContextOptions = ({ certPem, keyPem }: TlsPair): SecureContextOptions => ({
  cert: certPem,
  key: keyPem,
  minVersion: 'TLSv1.2',
});

/** `onPlainHttp` receives paused connections that send HTTP without TLS, and must close them. */
export function createTlsServer(first: TlsPair, onPlainHttp: (socket: Socket) => void): TlsServer {
  const sockets = new Set<Socket>();
  let pair = first;
  let server: Server | null = null;
  return {
    serve(handler, options) {
      server = new Server(
        {
          ...options,
          ...toSecureContextOptions(pair),
          ALPNProtocols: ['http/1.1'],
          handshakeTimeout: HANDSHAKE_TIMEOUT_MS,
        },
        handler,
      );
      detectPlainHttp(server, sockets, onPlainHttp);
      return server;
    },
    setCertificate(next) {
      pair = next;
      server?.setSecureContext(toSecureContextOptions(next));
    },
    currentCertificate: () => pair,
    closeAll() {
      for (const socket of sockets) socket.destroy();
    },
  };
}

/**
 * Inspects the first byte before the TLS layer does, because TLS would drop plain HTTP without a response.
 */
function detectPlainHttp(server: Server, sockets: Set<Socket>, onPlainHttp: (socket: Socket) => void): void {
  const tlsListeners = server.listeners('connection');
  server.removeAllListeners('connection');
  server.on('connection', (socket: Socket) => {
    sockets.add(socket);
    socket.on('close', () => sockets.delete(socket));
    // The socket has no other error handler until TLS takes over.
    const destroy = (): void => void socket.destroy();
    socket.on('error', destroy);
    socket.setTimeout(HANDSHAKE_TIMEOUT_MS, destroy);
    socket.once('data', (bytes: Buffer) => {
      socket.pause();
      socket.unshift(bytes);
      socket.setTimeout(0);
      socket.off('timeout', destroy);
      if (isPlainHttp(bytes)) {
        onPlainHttp(socket);
        return;
      }
      socket.off('error', destroy);
      for (const listener of tlsListeners) listener.call(server, socket);
    });
  });
}

/** An HTTP request starts with an uppercase method, and a TLS handshake starts with byte 22. */
const isPlainHttp = (bytes: Buffer): boolean => /^[A-Z]/.test(bytes.toString('latin1', 0, 1));
