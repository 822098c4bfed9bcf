/**
 * Servers for connection tests. Each is closed when its test ends. Concurrent tests must pass the
 * `onTestFinished` of their own context.
 */

import { type Server, type Socket, connect, createServer } from 'node:net';
import { type TLSSocket, type TlsOptions, createServer as createTlsServer } from 'node:tls';
import { onTestFinished } from 'vitest';

type Pem = { certPem: string; keyPem: string };
type AtEnd = typeof onTestFinished;

async function listen(server: Server, atEnd: AtEnd): Promise<string> {
  const open = new Set<{ destroy(): void }>();
  server.on('connection', (socket) => {
    open.add(socket);
    socket.on('error', () => {});
    socket.once('close', () => open.delete(socket));
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  atEnd(async () => {
    for (const socket of open) socket.destroy();
    await new Promise((resolve) => server.close(resolve));
  });
  return originOf(server);
}

function originOf(server: Server): string {
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('it listens on no port');
  return `https://127.0.0.1:${address.port}`;
}

/** Accepts connections but never sends data, like a frozen member. */
export const startSilentServer = (atEnd: AtEnd = onTestFinished): Promise<string> =>
  listen(createServer(), atEnd);

export type HeldRelay = {
  origin: string;
  connections(): number;
  /** Starts forwarding, beginning with the buffered data. */
  release(): void;
};

/** A TCP relay to `target` that accepts connections but forwards no data until it is released. */
export async function startHeldRelay(target: string): Promise<HeldRelay> {
  const held: Socket[] = [];
  let connections = 0;
  let isReleased = false;
  const relay = (socket: Socket): void => {
    const onward = connect(Number(new URL(target).port), '127.0.0.1');
    onward.on('error', () => socket.destroy());
    socket.on('close', () => onward.destroy());
    socket.pipe(onward).pipe(socket);
  };
  const server = createServer((socket) => {
    connections += 1;
    if (isReleased) relay(socket);
    else held.push(socket);
  });
  return {
    origin: await listen(server, onTestFinished),
    connections: () => connections,
    release() {
      isReleased = true;
      for (const socket of held.splice(0)) relay(socket);
    },
  };
}

/** Starts a server that uses a protocol other than TLS. */
export const startPlainServer = (): Promise<string> =>
  listen(
    createServer((socket) => void socket.end('220 mail.example ESMTP\r\n')),
    onTestFinished,
  );

/** An origin with no listener. Port 1 is obsolete and is never assigned to a test. */
export const CLOSED_ORIGIN = 'https://127.0.0.1:1';

export type RecordingServer = {
  origin: string;
  /** Counts TCP connections, with or without a completed TLS handshake. */
  connections(): number;
  /** The received chunks, in order. */
  received: string[];
};

/**
 * Starts a TLS server that records its input. `respond` is called for each chunk, which is a whole request in
 * these tests, with the 1-based request number.
 */
export async function startTlsServer(
  { certPem, keyPem }: Pem,
  respond: (socket: TLSSocket, request: number) => void,
  options: TlsOptions = {},
  atEnd: AtEnd = onTestFinished,
): Promise<RecordingServer> {
  const received: string[] = [];
  let connections = 0;
  const server = createTlsServer(
    // Disables Nagle's algorithm, as the real daemons do.
    { cert: certPem, key: keyPem, requestCert: true, rejectUnauthorized: false, noDelay: true, ...options },
    (socket) => {
      socket.on('error', () => {});
      socket.on('data', (piece) => {
        received.push(piece.toString('latin1'));
        respond(socket, received.length);
      });
    },
  );
  server.on('connection', () => {
    connections += 1;
  });
  server.on('tlsClientError', () => {});
  const origin = await listen(server, atEnd);
  return { origin, connections: () => connections, received };
}

/** Builds a complete HTTP response. */
export const httpResponse = (body: string, headers = ''): string =>
  `HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: ${Buffer.byteLength(body)}\r\n${headers}\r\n${body}`;

/** Starts a server that responds to every request as a trusting, unclustered LXD. */
export function startStandaloneServer(
  certificate: Pem,
  atEnd: AtEnd = onTestFinished,
): Promise<RecordingServer> {
  const environment = {
    server: 'lxd',
    server_name: 'lonely',
    server_version: '5.0.2',
    server_clustered: false,
  };
  const metadata = { auth: 'trusted', api_extensions: [], environment };
  const body = JSON.stringify({ type: 'sync', status: 'Success', status_code: 200, metadata });
  return startTlsServer(certificate, (socket) => void socket.write(httpResponse(body)), {}, atEnd);
}
