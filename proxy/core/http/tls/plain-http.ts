/** Responds to plain HTTP on the HTTPS port. A browser is redirected, and any other client gets an error. */

import type * as http from 'node:http';
import { createRequire } from 'node:module';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { stripBasePath } from '../../auth/base-path.ts';
import { apiError, isPagePath, respondOnSocket } from '../plugins/errors.ts';
import { hasSingleHost, isAllowedHost } from '../plugins/host.ts';

/** An ESM import of `node:http` also loads Node's WebSocket client, which uses 3 MB. */
const { createServer }: typeof http = createRequire(import.meta.url)('node:http');

type ServedUrls = { hosts: ReadonlySet<string>; root: string };

const REQUIRES_HTTPS = apiError(
  'plain-http',
  'This port requires HTTPS, but the request used HTTP.',
  'Use https:// in the URL.',
);
const HEADERS_TIMEOUT_MS = 10_000;
/** Many health checks count a redirect as success. */
const MONITORING_PATH = /^\/(?:metrics|healthz|readyz)(?:[/?]|$)/;
const PROXY_HEADER = /^(?:forwarded|via|x-real-ip|x-forwarded-.+)$/;
const LOOPBACK_HOST = /^(?:127(?:\.\d+){3}|\[::1\]|(?:.+\.)?localhost)$/;

/** Returns a function that responds to the first request on a connection, and closes it. */
export function createPlainHttpHandler(served: ServedUrls): (socket: Socket) => void {
  const onRequest = (request: http.IncomingMessage): void => {
    // Closing with unread data resets the connection, and the client could lose the response.
    request.resume();
    respond(request.socket, httpsUrlFor(request, served));
  };
  // This server only parses. It is separate from the app, so that no route is reachable without TLS.
  const parser = createServer({ requireHostHeader: false }, onRequest)
    .on('checkContinue', onRequest)
    .on('checkExpectation', onRequest)
    .on('connect', onRequest)
    .on('clientError', (_error, socket) => respond(socket, null));
  return (socket) => {
    // Node.js enforces its own timeouts only on servers that listen.
    const timer = setTimeout(() => socket.destroy(), HEADERS_TIMEOUT_MS);
    socket.on('close', () => clearTimeout(timer));
    parser.emit('connection', socket);
    socket.resume();
  };
}

function respond(socket: Duplex, location: string | null): void {
  if (!socket.writable) return;
  if (location === null) respondOnSocket(socket, 400, REQUIRES_HTTPS);
  // Browsers would remember a permanent redirect after `tls` is turned off.
  else respondOnSocket(socket, 307, REQUIRES_HTTPS, { location });
}

/** Returns null if the request must not be redirected. */
function httpsUrlFor(request: http.IncomingMessage, { hosts, root }: ServedUrls): string | null {
  const { method = '', url = '', headers } = request;
  const { host = '', accept = '' } = headers;
  const path = stripBasePath(root, url);
  const isPage = isPagePath({ method, raw: { url: path } }) && !MONITORING_PATH.test(path);
  if (!isPage || !accept.includes('text/html')) return null;
  if (!hasSingleHost(request) || !isAllowedHost(host, hosts)) return null;
  const requested = URL.parse(`http://${host}${url}`);
  if (requested === null || mayBeProxied(request, requested)) return null;
  return `https://${host}${requested.pathname}${requested.search}`;
}

/** A reverse proxy that sends HTTP to this port would do so again after the redirect, in a loop. */
function mayBeProxied({ headers, httpVersion, socket }: http.IncomingMessage, requested: URL): boolean {
  if (Object.keys(headers).some((name) => PROXY_HEADER.test(name))) return true;
  // No browser uses HTTP/1.0, but nginx does. Without a port, https:// would lead to a different one.
  if (httpVersion === '1.0' || requested.port === '') return true;
  // Browsers send Fetch Metadata only over HTTPS and to loopback, which reveals a proxy that adds no header.
  const isOwnLoopbackPort =
    LOOPBACK_HOST.test(requested.hostname) && Number(requested.port) === socket.localPort;
  return headers['sec-fetch-mode'] !== undefined && !isOwnLoopbackPort;
}
