/** The names under which other machines can reach this one. */
import { hostname } from 'node:os';
import { hostNameOf } from '../../config/addresses.ts';
import { readOptionalFile } from '../service/optional-file.ts';

/** The host name, its aliases in /etc/hosts, and its forms in the DNS search domains. */
export function ownNames(): string[] {
  const full = hostname();
  const short = full.replace(/\..*/, '');
  const aliases = rowsOf('/etc/hosts').flatMap(([, ...names]) => (names.includes(full) ? names : []));
  const domains = rowsOf('/etc/resolv.conf').flatMap(([key, ...rest]) => (key === 'search' ? rest : []));
  return [full, short, ...aliases, ...domains.map((domain) => `${short}.${domain}`)].flatMap(hostNameOf);
}

function rowsOf(path: string): string[][] {
  return readOptionalFile(path)
    .split('\n')
    .map((line) => line.replace(/#.*/, '').trim().split(/\s+/));
}
