/** An IPv6 address has brackets around it in a URL, and none where a socket is opened. */
import { isIPv6 } from 'node:net';

export type Address = { host: string; port: number };

/** The address as it stands in a URL: `127.0.0.1:8443`, `[::1]:8443`. */
export const formatAddress = ({ host, port }: Address): string =>
  `${isIPv6(host) ? `[${host}]` : host}:${port}`;

/** Where to connect to for a URL: that has brackets around an IPv6 address, and no port for 443. */
export const addressOf = ({ hostname, port }: { hostname: string; port: string }): Address => ({
  host: hostname.replace(/^\[(.*)\]$/, '$1'),
  port: port === '' ? 443 : Number(port),
});
