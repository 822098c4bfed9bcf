/** Requires exactly one Host header (RFC 9112, 3.2) that names this server. */

import type { IncomingMessage } from 'node:http';
import { isIPv4, isIPv6 } from 'node:net';
import type { FastifyInstance } from 'fastify';
import { REJECTION_HEADERS } from '../page/rejection.ts';
import { unknownHostPage } from '../page/unknown-host.ts';
import { apiError, isPagePath, sendError } from './errors.ts';

/** With duplicate Host headers, a reverse proxy and Rollcall could each use a different one. */
export function hasSingleHost({ rawHeaders, httpVersion }: IncomingMessage): boolean {
  let hosts = 0;
  for (let index = 0; index < rawHeaders.length; index += 2) {
    if (rawHeaders[index]?.toLowerCase() === 'host') hosts += 1;
  }
  return hosts === 1 || (hosts === 0 && httpVersion === '1.0');
}

/** Matches a host name, an IPv4 address or a bracketed IPv6 address, with an optional port. */
const HOST = /^(?:\[([0-9a-f:.]+)\]|([a-z0-9._-]+))(?::\d{1,5})?$/;

/** `name` is empty if the header is malformed or contains an IPv6 address. */
function parseHost(host: string): { address: string | undefined; name: string } {
  const [, address, word = ''] = HOST.exec(host.toLowerCase()) ?? [];
  return { address, name: word.replace(/\.$/, '') };
}

/** `names` contains the configured host names in lowercase. */
export function isAllowedHost(host: string, names: ReadonlySet<string>): boolean {
  const { address, name } = parseHost(host);
  if (address !== undefined) return isIPv6(address);
  // Safe from DNS rebinding: browsers do not use DNS for localhost names (RFC 6761, 6.3) or IP addresses.
  return isIPv4(name) || name === 'localhost' || name.endsWith('.localhost') || names.has(name);
}

/** 421 Misdirected Request (RFC 9110, 15.5.20). */
export const MISDIRECTED = 421;
const REMEDY = 'To allow it, add it to "hosts" in rollcall.yaml or to ROLLCALL_HOSTS.';
const MAX_HOST_LENGTH = 80;

/** The host is untrusted input, so the message truncates and escapes it. */
export const unknownHostMessage = (host: string): string =>
  `${JSON.stringify(host.length > MAX_HOST_LENGTH ? `${host.slice(0, MAX_HOST_LENGTH)}…` : host)} is not an allowed host name.`;

/**
 * Rejects requests for unknown hosts to prevent DNS rebinding. A malicious site can point its name at our
 * address and become same-origin, but it cannot change the Host header.
 */
export function registerHost(app: FastifyInstance, names: ReadonlySet<string>): void {
  app.addHook('onRequest', async (request, reply) => {
    if (!hasSingleHost(request.raw)) {
      return sendError(
        request,
        reply,
        400,
        apiError('bad-host', 'the request must have exactly one Host header'),
      );
    }
    const { host } = request.headers;
    if (host === undefined || isAllowedHost(host, names)) return undefined;
    const { name } = parseHost(host);
    if (name !== '' && isPagePath(request) && request.headers.accept?.includes('text/html') === true)
      return reply.code(MISDIRECTED).headers(REJECTION_HEADERS).send(unknownHostPage(name));
    return sendError(request, reply, MISDIRECTED, apiError('foreign-host', unknownHostMessage(host), REMEDY));
  });
}
