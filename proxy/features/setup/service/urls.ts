import { type NetworkInterfaceInfo, networkInterfaces } from 'node:os';
import type { Config } from '#core/config/config.ts';
import { formatListen, isLoopback } from '#core/config/values.ts';
import { readOptionalFile } from './optional-file.ts';

/** The default names of bridges that lead only to this machine's instances and containers. */
const PRIVATE_BRIDGE = /^(?:lx[cd]br|lxdfan|incusbr|virbr|docker|podman)\d/;
const LINK_LOCAL = /^(?:169\.254\.|fe80:)/i;

type Interfaces = NodeJS.Dict<Pick<NetworkInterfaceInfo, 'address' | 'family'>[]>;

/**
 * Returns the URLs for a browser on another machine, best first, or none if only this machine is served.
 * They contain addresses, because the other machine may be unable to resolve this one's name.
 */
export function remoteUrls(
  { listen, publicUrl, usesTls }: Pick<Config, 'listen' | 'publicUrl'> & { usesTls: boolean },
  interfaces: Interfaces = readInterfaces(),
): string[] {
  if (publicUrl !== null) return [publicUrl];
  return expandWildcard(listen.host, interfaces)
    .filter((host) => !isLoopback(host))
    .map((host) => `${usesTls ? 'https' : 'http'}://${formatListen({ host, port: listen.port })}`);
}

/** The addresses at which other machines may reach this one, best first. */
export const ownAddresses = (): string[] =>
  expandWildcard('::', readInterfaces()).filter((host) => !isLoopback(host));

/** The interface of the default route comes first, because others often lead to storage or cluster networks. */
function readInterfaces(): Interfaces {
  const all = networkInterfaces();
  const first = /^(\S+)\t0{8}\t/m.exec(readOptionalFile('/proc/net/route'))?.[1];
  return first === undefined ? all : { [first]: all[first], ...all };
}

function expandWildcard(host: string, interfaces: Interfaces): string[] {
  if (host !== '0.0.0.0' && host !== '::') return [host];
  return Object.entries(interfaces)
    .flatMap(([name, addresses = []]) => (PRIVATE_BRIDGE.test(name) ? [] : addresses))
    .filter(({ address, family }) => !LINK_LOCAL.test(address) && (family === 'IPv4' || host === '::'))
    .toSorted((a, b) => a.family.localeCompare(b.family))
    .map(({ address }) => address);
}
