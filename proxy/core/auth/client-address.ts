import type { IncomingHttpHeaders } from 'node:http';
import { isIP, isIPv6 } from 'node:net';
import { createNetworkMatcher, normalizeAddress } from './networks.ts';

export type Client = {
  /** The client's IP address as reported by a trusted proxy, or else the socket's remote address. */
  address: string;
  /** Whether the client uses HTTPS, either directly or through a reverse proxy. */
  secure: boolean;
};

export type ClientRequestInfo = {
  headers: IncomingHttpHeaders;
  socket: { remoteAddress?: string | undefined; encrypted?: unknown };
};
export type ClientOf = (request: ClientRequestInfo) => Client;

/** Forwarding headers are accepted only from the addresses and CIDR ranges in `trusted`. */
export function createClientOf(trusted: readonly string[], publicUrl: string | null): ClientOf {
  const isTrusted = createNetworkMatcher(trusted);
  const secureHost = publicUrl?.startsWith('https:') === true ? new URL(publicUrl).host : null;

  return ({ socket, headers }) => {
    const peer = normalizeAddress(socket.remoteAddress ?? '');
    const isTrustedPeer = isTrusted(peer);
    const encrypted = socket.encrypted === true;
    const proto = isTrustedPeer ? lastOf(headers['x-forwarded-proto'])?.toLowerCase() : undefined;
    return {
      address: isTrustedPeer ? findClientAddress(peer, listOf(headers['x-forwarded-for']), isTrusted) : peer,
      secure: encrypted || proto === 'https' || (secureHost !== null && headers.host === secureHost),
    };
  };
}

/**
 * Each proxy appends its client's address to `X-Forwarded-For`, so the last untrusted address is the real
 * client.
 */
function findClientAddress(
  peer: string,
  chain: readonly string[],
  isTrusted: (address: string) => boolean,
): string {
  let address = peer;
  for (const entry of chain.toReversed()) {
    const before = parseAddress(entry);
    if (before === null) break;
    address = before;
    if (!isTrusted(address)) break;
  }
  return address;
}

/** Parses a forwarded address. Some proxies include the port, as in `10.0.0.1:1234` or `[::1]:1234`. */
function parseAddress(text: string): string | null {
  const [, bracketed, bare] = /^(?:\[([^\]]+)\]|([^:]+))(?::\d+)?$/.exec(text) ?? [];
  const address = normalizeAddress(isIPv6(text) ? text : (bracketed ?? bare ?? ''));
  return isIP(address) === 0 ? null : address;
}

const listOf = (header: string | string[] | undefined): string[] =>
  (Array.isArray(header) ? header.join(',') : (header ?? ''))
    .split(',')
    .map((each) => each.trim())
    .filter((each) => each !== '');

const lastOf = (header: string | string[] | undefined): string | undefined => listOf(header).at(-1);

/** Reduces an IPv6 address to its /64 prefix, because one client can use any address in that range. */
export function clientNetworkOf(address: string): string {
  if (!isIPv6(address)) return address;
  const [head = '', tail] = address.split('::');
  const groups = head === '' ? [] : head.split(':');
  const behind = tail === undefined || tail === '' ? [] : tail.split(':');
  const missing = tail === undefined ? 0 : 8 - groups.length - behind.length;
  const all = [...groups, ...Array.from({ length: Math.max(0, missing) }, () => '0'), ...behind];
  return `${all
    .slice(0, 4)
    .map((group) => Number.parseInt(group, 16).toString(16))
    .join(':')}::/64`;
}
