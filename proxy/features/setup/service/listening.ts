/** Finds the addresses that a process listens on, using Linux's /proc. */

import { readdirSync, readlinkSync } from 'node:fs';
import { endianness } from 'node:os';
import type { ListenAddress } from '#core/config/config.ts';
import { readOptionalFile } from './optional-file.ts';

const TCP_LISTEN = '0A';

export function listeningAddresses(pid: number): ListenAddress[] {
  const descriptors = orElse(() => readdirSync(`/proc/${pid}/fd`), []);
  const open = new Set(descriptors.map((fd) => orElse(() => readlinkSync(`/proc/${pid}/fd/${fd}`), '')));
  return ['tcp', 'tcp6']
    .flatMap((table) => readOptionalFile(`/proc/${pid}/net/${table}`).split('\n'))
    .flatMap((line) => {
      const { 1: local = '', 3: state, 9: inode } = line.trim().split(/\s+/);
      return state === TCP_LISTEN && open.has(`socket:[${inode}]`) ? [parseAddress(local)] : [];
    });
}

/** The kernel prints the address as 32-bit words in the machine's byte order. */
function parseAddress(text: string): ListenAddress {
  const [address = '', port = ''] = text.split(':');
  const bytes = Buffer.from(address, 'hex');
  if (endianness() === 'LE') bytes.swap32();
  const host =
    bytes.length === 4
      ? bytes.join('.')
      : new URL(`http://[${bytes.toString('hex').replaceAll(/.{4}(?!$)/g, '$&:')}]`).hostname.slice(1, -1);
  return { host, port: Number.parseInt(port, 16) };
}

/** The process can exit or close a descriptor at any time. */
function orElse<T>(read: () => T, fallback: T): T {
  try {
    return read();
  } catch {
    return fallback;
  }
}
