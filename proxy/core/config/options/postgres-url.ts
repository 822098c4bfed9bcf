/**
 * Splits a libpq connection URI into its parameters. `URL` cannot be used, because it rejects a list of hosts.
 * Source: PostgreSQL documentation, "Connection URIs".
 */

import { isIPv6 } from 'node:net';
import type { PostgresServer } from '#core/history/location/location.ts';
import { quote } from '../problems.ts';

const DEFAULT_PORT = 5432;
/** The directory that libpq uses on Debian and Ubuntu if the host is empty. */
const DEFAULT_SOCKET_DIRECTORY = '/var/run/postgresql';
const URI = /^postgres(?:ql)?:\/\/(?:([^/?#]*)@)?([^/?#]*)(?:\/([^?#]*))?(?:\?([^#]*))?(#.*)?$/is;
const HOST_AND_PORT = /^(?:\[([^\]]+)\]|([^:[\]]*))(?::(\d*))?$/;

/**
 * Returns the parameters under their libpq names, or null if the text is malformed. The query overrides the
 * other parts. `host` and `port` are comma-separated lists.
 */
export function splitPostgresUrl(text: string): Map<string, string> | null {
  const match = URI.exec(text.trim());
  if (match === null) return null;
  const [, credentials = '', hosts = '', database = '', query = '', fragment = ''] = match;
  const pairs = query.split('&').flatMap((pair) => (pair === '' ? [] : [splitOnce(pair, '=')]));
  // A late "@" means that an unencoded password has spilled into parts that messages show.
  if ([database, fragment, ...pairs.map(([name]) => name)].some((part) => part.includes('@'))) return null;
  const servers = hosts.split(',').map((server) => HOST_AND_PORT.exec(server));
  if (servers.includes(null)) return null;
  const [user, password] = splitOnce(credentials, ':');
  const parameters: [string, string][] = [
    ['user', user],
    ['password', password],
    ['dbname', database],
    ['host', servers.map((server) => server?.[1] ?? server?.[2]).join()],
    ['port', servers.map((server) => server?.[3]).join()],
    ...pairs,
  ];
  return new Map(parameters.map(([name, value]) => [decode(name), decode(value)]));
}

/** Pairs the hosts with their ports. A single port applies to all hosts. Returns null if a list is invalid. */
export function pairServers(hostList: string, portList: string): PostgresServer[] | null {
  const hosts = hostList.split(',');
  const ports = /^,*$/.test(portList) ? [''] : portList.split(',');
  if (ports.length !== 1 && ports.length !== hosts.length) return null;
  if (!hosts.every(isHost) || !ports.every(isPort)) return null;
  return hosts.map((host, index) => ({
    host: host || DEFAULT_SOCKET_DIRECTORY,
    port: Number(ports[index] ?? ports[0]) || DEFAULT_PORT,
  }));
}

const isHost = (host: string): boolean => host.startsWith('/') || isIPv6(host) || !/[\s:/@[\]]/.test(host);
const isPort = (port: string): boolean =>
  port === '' || (/^\d+$/.test(port) && Number(port) >= 1 && Number(port) <= 65_535);

/**
 * Hides every part of the URL that could be a password. A password may contain any character, and a malformed
 * URL may have it in the wrong position.
 */
export function redactUrl(text: string): string {
  if (text !== '' && !/^\w+:\/\//.test(text)) return '(value not shown)';
  const withoutParameter = text.replace(/[?&;]\w*password=.*/is, '');
  // Without an "@", the text after a colon may be a port or a password.
  const withoutCredentials = withoutParameter.includes('@')
    ? withoutParameter.replace(/\/\/.*@/s, '//***@')
    : withoutParameter.replace(/(\/\/[^:]*):.*/s, '$1:***');
  return quote(withoutCredentials.replace(/\?.*/s, ''));
}

function splitOnce(text: string, separator: string): [string, string] {
  const at = text.indexOf(separator);
  return at === -1 ? [text, ''] : [text.slice(0, at), text.slice(at + 1)];
}

/** Returns the text unchanged if it cannot be decoded. */
function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
