/** The addresses and names under which other machines can reach this one. */
import { hostname, networkInterfaces } from 'node:os';
import { hostNameOf } from '../../config/addresses.ts';
import { readText, systemFiles } from '../../config/files.ts';

/** Only instances on this host can reach the addresses of these bridges. */
const PRIVATE_BRIDGE = /^(?:lxdbr|lxdfan|lxcbr|incusbr|virbr|docker|podman)/;

/** The first address is the most likely to work: IPv4, on the interface of the default route. */
export function ownAddresses(): string[] {
  const defaultInterface = rowsOf('/proc/net/route').find((row) => row[1] === '00000000')?.[0];
  return Object.entries(networkInterfaces())
    .filter(([name]) => name === defaultInterface || !PRIVATE_BRIDGE.test(name))
    .toSorted(([a], [b]) => Number(b === defaultInterface) - Number(a === defaultInterface))
    .flatMap(([, addresses = []]) => addresses.filter(({ internal, scopeid }) => !internal && !scopeid))
    .toSorted((a, b) => a.family.localeCompare(b.family))
    .map(({ address }) => address);
}

/** The host name, its aliases in /etc/hosts, and its forms in the DNS search domains. */
export function ownNames(): string[] {
  const full = hostname();
  const short = full.replace(/\..*/, '');
  const aliases = rowsOf('/etc/hosts').flatMap(([, ...names]) => (names.includes(full) ? names : []));
  const domains = rowsOf('/etc/resolv.conf').flatMap(([key, ...rest]) => (key === 'search' ? rest : []));
  return [full, short, ...aliases, ...domains.map((domain) => `${short}.${domain}`)].flatMap(hostNameOf);
}

function rowsOf(path: string): string[][] {
  const file = readText(systemFiles, path, path);
  return (file.ok ? file.text.split('\n') : []).map((line) => line.replace(/#.*/, '').trim().split(/\s+/));
}
