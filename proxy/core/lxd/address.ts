/** IPv6 addresses have brackets in URLs but not in socket options. */

import { isIPv6 } from 'node:net';

export type Address = { host: string; port: number };

/** Formats an address for a URL: `127.0.0.1:8443`, `[::1]:8443`. */
export const formatAddress = ({ host, port }: Address): string =>
  `${isIPv6(host) ? `[${host}]` : host}:${port}`;

/** Converts a URL to socket options: strips IPv6 brackets and defaults the port to 443. */
export const addressOf = ({ hostname, port }: { hostname: string; port: string }): Address => ({
  host: hostname.replace(/^\[(.*)\]$/, '$1'),
  port: port === '' ? 443 : Number(port),
});
