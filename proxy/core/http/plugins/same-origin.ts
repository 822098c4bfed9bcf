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
 * A request without an Origin header is not from a web page and is allowed. If the client is known to use
 * HTTPS (`secure`), an HTTP origin is rejected, because a network attacker could have forged that page.
 * Behind a reverse proxy that does not forward the scheme, this check is not possible.
 */
export function isSameOrigin(origin: string | undefined, host: string | undefined, secure: boolean): boolean {
  if (origin === undefined) return true;
  const page = URL.parse(origin);
  const scheme = SCHEME_OF.get(page?.protocol ?? '');
  if (page === null || host === undefined || scheme === undefined) return false;
  if (secure && scheme !== 'https:') return false;
  // An origin contains only a scheme, a host and a port.
  if (page.origin !== origin.toLowerCase()) return false;
  return URL.parse(`${scheme}//${host}`)?.host === page.host;
}

/** `Sec-Fetch-Site` values for same-origin and user-initiated requests. Source: W3C Fetch Metadata. */
const ALLOWED_FETCH_SITES: readonly (string | undefined)[] = [undefined, 'same-origin', 'none'];

/**
 * Requires a matching `Origin` or the `X-Rollcall` header, and no conflicting `Origin` or `Sec-Fetch-Site`. A
 * cross-site page cannot send `X-Rollcall`, because Rollcall never approves a CORS preflight.
 */
export function passesCsrfCheck(headers: IncomingHttpHeaders, secure: boolean): boolean {
  const { origin, host } = headers;
  const site = headers['sec-fetch-site'];
  if (Array.isArray(site) || !ALLOWED_FETCH_SITES.includes(site)) return false;
  if (!isSameOrigin(origin, host, secure)) return false;
  return origin !== undefined || headers['x-rollcall'] === '1';
}

/** Runs on write routes before the body is read. */
export async function requireSameOrigin(request: FastifyRequest, reply: FastifyReply): Promise<unknown> {
  if (passesCsrfCheck(request.headers, request.secure)) return undefined;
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
