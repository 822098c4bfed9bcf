/** An HTTP server on loopback that records requests. It closes when the test ends. */

import { once } from 'node:events';
import { type IncomingHttpHeaders, type RequestListener, createServer } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { Server, Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';

type ReceivedRequest = { method: string; path: string; headers: IncomingHttpHeaders; body: string };
export type Reply = { status?: number; headers?: Record<string, string>; json?: unknown };

/** Listens on a free loopback port until the test ends, and returns the port. */
export async function listen(server: Server): Promise<number> {
  const sockets: Socket[] = [];
  server.on('connection', (socket: Socket) => sockets.push(socket.on('error', () => {})));
  onTestFinished(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('the server has no TCP port');
  return address.port;
}

export async function startReceiver(
  reply: (request: ReceivedRequest) => Reply = () => ({}),
  tls?: { cert: string; key: string },
): Promise<{ url: string; port: number; requests: ReceivedRequest[] }> {
  const requests: ReceivedRequest[] = [];
  const onRequest: RequestListener = (request, response) =>
    void text(request).then((body) => {
      const received = {
        method: request.method ?? '',
        path: request.url ?? '',
        headers: request.headers,
        body,
      };
      requests.push(received);
      const { status = 200, headers, json } = reply(received);
      return response.writeHead(status, headers).end(JSON.stringify(json));
    });
  const port = await listen(tls === undefined ? createServer(onRequest) : createTlsServer(tls, onRequest));
  return { url: `${tls === undefined ? 'http' : 'https'}://127.0.0.1:${port}`, port, requests };
}
