/** CSRF protection: only same-origin pages and non-browser clients may write or open a WebSocket. */

import type { IncomingHttpHeaders } from 'node:http';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { apiError, sendError } from './errors.ts';

/** pylxd sends an Origin with a WebSocket scheme. */
const SCHEME_OF: ReadonlyMap<string, string> = new Map([
  ['http:', 'http:'],
  ['https:', 'https:'],
  ['ws:', 'http:'],
  ['wss:', 'https:'],
]);

/**
 * A request without an Origin header is not from a web page and is allowed. Otherwise the origin must be that
 * of `publicUrl` or match the Host header. If the client is known to use HTTPS (`secure`), an HTTP origin is
 * rejected, because a network attacker could have forged that page.
 */
export function isSameOrigin(
  { origin, host, 'sec-fetch-site': site }: IncomingHttpHeaders,
  secure: boolean,
  publicOrigin: string | null,
): boolean {
  if (origin === undefined) return true;
  const page = URL.parse(origin);
  const scheme = SCHEME_OF.get(page?.protocol ?? '');
  if (page === null || host === undefined || scheme === undefined) return false;
  if (secure && scheme !== 'https:') return false;
  // An origin contains only a scheme, a host and a port.
  if (page.origin !== origin.toLowerCase()) return false;
  if (`${scheme}//${page.host}` === publicOrigin) return true;
  // Without its port, the header would also match a page on port 80 or 443. Only the browser can tell.
  if (lacksPublicPort(host, publicOrigin) && site !== 'same-origin') return false;
  return URL.parse(`${scheme}//${host}`)?.host === page.host;
}

/** Whether a reverse proxy may have dropped the port from the Host header, as nginx's `$host` does. */
function lacksPublicPort(host: string, publicOrigin: string | null): boolean {
  const url = URL.parse(publicOrigin ?? '');
  return url !== null && url.port !== '' && url.hostname === host.toLowerCase();
}

/** `Sec-Fetch-Site` values for same-origin and user-initiated requests. Source: W3C Fetch Metadata. */
const ALLOWED_FETCH_SITES: readonly (string | undefined)[] = [undefined, 'same-origin', 'none'];

/**
 * Requires a matching `Origin` or the `X-Rollcall` header, and no conflicting `Origin` or `Sec-Fetch-Site`. A
 * cross-site page cannot send `X-Rollcall`, because Rollcall never approves a CORS preflight.
 */
export function passesCsrfCheck(
  headers: IncomingHttpHeaders,
  secure: boolean,
  publicOrigin: string | null,
): boolean {
  const { origin } = headers;
  const site = headers['sec-fetch-site'];
  if (Array.isArray(site) || !ALLOWED_FETCH_SITES.includes(site)) return false;
  if (!isSameOrigin(headers, secure, publicOrigin)) return false;
  return origin !== undefined || headers['x-rollcall'] === '1';
}

/** Runs on write routes before the body is read. */
export async function requireSameOrigin(request: FastifyRequest, reply: FastifyReply): Promise<unknown> {
  const { headers, secure, server } = request;
  if (passesCsrfCheck(headers, secure, server.publicOrigin)) return undefined;
  // The explanation is in the message, because some pages do not show the remedy.
  if (!isSameOrigin(headers, secure, server.publicOrigin))
    return sendError(request, reply, 403, apiError('other-origin', server.reportOtherOrigin(request)));
  return sendError(
    request,
    reply,
    403,
    apiError(
      'other-origin',
      'Write requests must come from the Rollcall UI or an API client.',
      'API clients must send the header "X-Rollcall: 1".',
    ),
  );
}
