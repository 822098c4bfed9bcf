/**
 * Responds to plain HTTP on the HTTPS port. A browser is redirected, unless it is behind a reverse proxy. Any other
 * request gets an error.
 */

import type * as http from 'node:http';
import { createRequire } from 'node:module';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import type { Logger } from 'pino';
import { stripBasePath } from '#core/auth/base-path.ts';
import { HOUR_MS } from '#core/domain/time.ts';
import { REJECTION_HEADERS, rejectionPage } from '../page/rejection.ts';
import { apiError, isPagePath, respondOnSocket } from '../plugins/errors.ts';
import { hasSingleHost, isAllowedHost } from '../plugins/host.ts';

/** An ESM import of `node:http` also loads Node's WebSocket client, which uses 3 MB. */
const { createServer }: typeof http = createRequire(import.meta.url)('node:http');

type ServedUrls = { hosts: ReadonlySet<string>; root: string };
type PlainHttpDeps = { log: Pick<Logger, 'warn'>; now(): number };

const REQUIRES_HTTPS = apiError(
  'plain-http',
  'This port requires HTTPS, but the request used HTTP.',
  'Use https:// in the URL.',
);
const PROXY_ADVICE =
  'give it an https:// upstream, or remove tls from the configuration and restart Rollcall';
const PROXY_REQUIRES_HTTPS = {
  ...REQUIRES_HTTPS,
  remedy: `If a reverse proxy forwards to this port, ${PROXY_ADVICE}. Otherwise, use https:// in the URL.`,
};
/** Anyone can read this page, so it must not reveal any setting. */
const PROXY_PAGE = rejectionPage(
  'HTTPS required',
  `<h1>Rollcall expects HTTPS from the reverse proxy</h1>
<p>This request reached Rollcall's HTTPS port as plain HTTP, probably through a reverse proxy with an <code>http://</code> upstream. Make one of these changes:</p>
<ul>
<li><p>If the proxy runs on the same host, remove <code>tls</code> from <code>rollcall.yaml</code>, set <code>listen</code> to a loopback address, and restart Rollcall. The service keeps that file in <code>/etc/rollcall</code>.</p></li>
<li><p>Otherwise, change the upstream to <code>https://</code>, and make the proxy trust Rollcall's certificate.</p></li>
</ul>
<p>Without a proxy, use <code>https://</code> and Rollcall's port in the address.</p>`,
);
/** A proxy's health check repeats its request every few seconds. */
const LOG_INTERVAL_MS = HOUR_MS;
const HEADERS_TIMEOUT_MS = 10_000;
/** Many health checks count a redirect as success. */
const MONITORING_PATH = /^\/(?:metrics|healthz|readyz)(?:[/?]|$)/;
const PROXY_HEADER = /^(?:forwarded|via|x-real-ip|x-forwarded-.+)$/;
const LOOPBACK_HOST = /^(?:127(?:\.\d+){3}|\[::1\]|(?:.+\.)?localhost)$/;

/** Returns a function that responds to the first request on a connection, and closes it. */
export function createPlainHttpHandler(
  served: ServedUrls,
  { log, now }: PlainHttpDeps,
): (socket: Socket) => void {
  let loggedAtMs = -Infinity;
  const logProxy = ({ remoteAddress }: Socket): void => {
    // The absolute value ends the pause if the clock was set back.
    if (Math.abs(now() - loggedAtMs) < LOG_INTERVAL_MS) return;
    loggedAtMs = now();
    log.warn(
      { address: remoteAddress },
      `rejected plain HTTP on the HTTPS port; if it came from a reverse proxy, ${PROXY_ADVICE}`,
    );
  };
  const onRequest = (request: http.IncomingMessage): void => {
    // Closing with unread data resets the connection, and the client could lose the response.
    request.resume();
    const { socket } = request;
    const isPage = isPageRequest(request, served.root);
    if (!mayBeProxied(request)) return respond(socket, isPage ? httpsUrlFor(request, served.hosts) : null);
    logProxy(socket);
    if (!socket.writable) return;
    if (isPage) respondOnSocket(socket, 400, PROXY_PAGE, REJECTION_HEADERS);
    else respondOnSocket(socket, 400, PROXY_REQUIRES_HTTPS);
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

function isPageRequest({ method = '', url = '', headers }: http.IncomingMessage, root: string): boolean {
  const path = stripBasePath(root, url);
  const isPage = isPagePath({ method, raw: { url: path } }) && !MONITORING_PATH.test(path);
  return isPage && (headers.accept ?? '').includes('text/html');
}

/** Returns null if the request must not be redirected. */
function httpsUrlFor(request: http.IncomingMessage, hosts: ServedUrls['hosts']): string | null {
  const { host = '' } = request.headers;
  if (!hasSingleHost(request) || !isAllowedHost(host, hosts)) return null;
  const requested = URL.parse(`http://${host}${request.url ?? ''}`);
  return requested && `https://${host}${requested.pathname}${requested.search}`;
}

/** A reverse proxy that sends HTTP to this port would do so again after the redirect, in a loop. */
function mayBeProxied({ headers, httpVersion, socket }: http.IncomingMessage): boolean {
  if (Object.keys(headers).some((name) => PROXY_HEADER.test(name))) return true;
  const requested = URL.parse(`http://${headers.host ?? ''}`);
  // No browser uses HTTP/1.0, but nginx does. Without a port, https:// would lead to a different one.
  if (httpVersion === '1.0' || requested?.port === '') return true;
  if (requested === null) return false;
  // Browsers send Fetch Metadata only over HTTPS and to loopback, which reveals a proxy that adds no header.
  const isOwnLoopbackPort =
    LOOPBACK_HOST.test(requested.hostname) && Number(requested.port) === socket.localPort;
  return headers['sec-fetch-mode'] !== undefined && !isOwnLoopbackPort;
}
