/**
 * Selects the forward proxy for a URL. undici's EnvHttpProxyAgent does not support CIDR ranges or a proxy
 * without a scheme, and does not report its choice, which error messages need.
 */

import { BlockList, isIP } from 'node:net';
import type { Environment } from '../config/environment.ts';
import { parseUrl } from '../config/options/channel-secrets.ts';
import { type Result, err, ok } from '../util/result.ts';

/** `variable` is the environment variable that names the proxy. `url` can contain a password. */
export type ForwardProxy = { variable: string; url: URL };

/** Returns null for a direct connection. As in curl, lowercase variables take precedence. */
export function findProxy(target: URL, env: Environment): Result<ForwardProxy | null, string> {
  const read = (name: string): { variable: string; value: string } | undefined =>
    [name, name.toUpperCase()]
      .map((variable) => ({ variable, value: env[variable]?.trim() ?? '' }))
      .find(({ value }) => value !== '');
  const proxy = read(target.protocol === 'https:' ? 'https_proxy' : 'http_proxy');
  const exceptions =
    read('no_proxy')
      ?.value.toLowerCase()
      .split(/[\s,]+/) ?? [];
  if (proxy === undefined || exceptions.some((entry) => matches(entry, target))) return ok(null);
  const { variable, value } = proxy;
  const url = parseUrl(['http:', 'https:'])(value.includes('://') ? value : `http://${value}`);
  return url.ok
    ? ok({ variable, url: url.value })
    : err(`${variable} is not the URL of an HTTP proxy; set it to http://HOST:PORT`);
}

/** `entry` is `*`, a CIDR range, or a domain or IP address with an optional port. */
function matches(entry: string, target: URL): boolean {
  if (entry === '*') return true;
  const host = target.hostname.replaceAll(/^\[|\]$|\.$/g, '');
  const [, network, prefix] = /^(.+)\/(\d+)$/.exec(entry) ?? [];
  if (network !== undefined) return isInRange(host, network, Number(prefix));
  const [, name = entry, port] = /^\[(.+)\](?::(\d+))?$/.exec(entry) ?? /^([^:]+):(\d+)$/.exec(entry) ?? [];
  if (port !== undefined && port !== (target.port || (target.protocol === 'https:' ? '443' : '80')))
    return false;
  const domain = name.replaceAll(/^\*?\.|\.$/g, '');
  return host === domain || (isIP(host) === 0 && host.endsWith(`.${domain}`));
}

function isInRange(host: string, network: string, prefix: number): boolean {
  const version = isIP(host);
  if (version === 0 || version !== isIP(network) || prefix > (version === 4 ? 32 : 128)) return false;
  const family = version === 4 ? 'ipv4' : 'ipv6';
  const range = new BlockList();
  range.addSubnet(network, prefix, family);
  return range.check(host, family);
}
