/**
 * Trusted header authentication: a reverse proxy logs users in and sends their name with every request, so
 * there is no session. The header is easy to forge and is therefore accepted only from configured addresses.
 */
import type { IncomingMessage } from 'node:http';
import { type Result, err, ok } from '../result.ts';
import type { VouchingRefusal } from '../wire/log-in.ts';
import { readName } from '../domain/user-name.ts';
import { createNets, plainAddress } from './networks.ts';
import type { Viewer } from './viewer.ts';

export type VouchingSettings = {
  /** Lowercase name of the header that contains the user name. */
  name: string;
  /** Lowercase name of the header that contains comma-separated groups. Null ignores groups. */
  groups: string | null;
  /** Addresses and CIDR ranges, matched against the socket's remote address rather than the browser's. */
  from: readonly string[];
  operators: readonly string[];
  operatorGroups: readonly string[];
  viewers: readonly string[];
  viewerGroups: readonly string[];
  /** Grants at least the viewer role to every authenticated user. */
  everyone: boolean;
};

/** Returns null if the request has no user header or comes from an untrusted address. */
export type Vouching = (
  request: Pick<IncomingMessage, 'rawHeaders' | 'socket'>,
) => Result<Viewer, VouchingRefusal> | null;

/** Stop reporting after this many addresses, which no longer suggest a configuration mistake. */
const MOST_TOLD = 1000;

/** `onUntrusted` is called once for each untrusted address that sends the header. */
export function createVouching(
  { name, groups, from, everyone, ...listed }: VouchingSettings,
  onUnbelieved: (address: string) => void,
): Vouching {
  const isListed = createNets(from);
  const told = new Set<string>();
  const [operators, viewers] = [new Set(listed.operators), new Set(listed.viewers)];
  const [operatorGroups, viewerGroups] = [new Set(listed.operatorGroups), new Set(listed.viewerGroups)];

  const roleOf = (person: string, theirs: readonly string[]): Viewer['role'] | null => {
    if (operators.has(person) || theirs.some((group) => operatorGroups.has(group))) return 'operator';
    return everyone || viewers.has(person) || theirs.some((group) => viewerGroups.has(group))
      ? 'viewer'
      : null;
  };
  const tell = (address: string): void => {
    if (told.has(address) || told.size >= MOST_TOLD) return;
    told.add(address);
    onUnbelieved(address);
  };

  return ({ rawHeaders, socket }) => {
    const sent = valuesOf(rawHeaders, name);
    const sentGroups = groups === null ? [] : valuesOf(rawHeaders, groups);
    if (sent.length + sentGroups.length === 0) return null;
    const address = plainAddress(socket.remoteAddress ?? '');
    if (!isListed(address)) {
      tell(address);
      return null;
    }
    // One of the duplicates may have come from the browser, and there is no way to know which.
    if (sent.length > 1 || sentGroups.length > 1) return err('doubled-header');
    const [text = ''] = sent;
    // Some proxies send an empty header for anonymous users.
    if (text.trim() === '') return null;
    const person = nameIn(text);
    if (person === null) return err('garbled-header');
    const theirs = groupsIn(sentGroups[0] ?? '');
    if (theirs === null) return err('garbled-header');
    const role = roleOf(person, theirs);
    return role === null
      ? err('no-role')
      : ok({ name: person, role, by: 'header', clusters: 'all', session: null });
  };
}

/** Uses the raw headers, because Node.js merges duplicates in `request.headers`. */
const valuesOf = (rawHeaders: readonly string[], name: string): string[] =>
  rawHeaders.filter((_, index) => index % 2 === 1 && rawHeaders[index - 1]?.toLowerCase() === name);

/** Rejects commas, because an intermediary may have merged two headers into one. */
function nameIn(header: string): string | null {
  const text = textIn(header);
  return text === null || text.includes(',') ? null : readName(text);
}

function groupsIn(header: string): string[] | null {
  const parts = textIn(header)?.split(',');
  return parts?.map((part) => part.trim().normalize('NFC')).filter((group) => group !== '') ?? null;
}

/** Node.js decodes headers as Latin-1, but proxies send UTF-8. Returns null for invalid UTF-8. */
function textIn(header: string): string | null {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(Buffer.from(header, 'latin1'));
  } catch {
    return null;
  }
}
