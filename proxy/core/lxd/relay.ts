/**
 * Addresses a member through another one, which forwards requests that have `?target=`. Such an origin can be passed
 * to `LxdClient.get`, so that the limits on costly requests count for the member that does the work.
 */

const SEPARATOR = '#';

export const relayedOrigin = (origin: string, member: string): string =>
  origin + SEPARATOR + encodeURIComponent(member);

export const isRelayed = (origin: string): boolean => origin.includes(SEPARATOR);

/** Returns the server to connect to, and the path to request from it. */
export function resolveRelay(relayed: string, path: string): { origin: string; path: string } {
  const [origin = '', member = ''] = relayed.split(SEPARATOR);
  const url = new URL(path, origin);
  url.searchParams.set('target', decodeURIComponent(member));
  return { origin, path: url.pathname + url.search };
}
