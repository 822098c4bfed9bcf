/**
 * Trusted header authentication: a reverse proxy logs users in and sends their name with every request, so
 * there is no session. The header is easy to forge and is therefore accepted only from configured addresses.
 */

import type { IncomingMessage } from 'node:http';
import { readName } from '../domain/access/user-name.ts';
import { type Result, err, ok } from '../util/result.ts';
import type { HeaderAuthRejection } from '../wire/login.ts';
import { createNetworkMatcher, normalizeAddress } from './networks.ts';
import type { Viewer } from './viewer.ts';

export type HeaderAuthConfig = {
  /** Lowercase name of the header that contains the user name. */
  name: string;
  /** Lowercase name of the header that contains comma-separated groups. Null ignores groups. */
  groups: string | null;
  /**
   * The addresses and CIDR ranges of the reverse proxies that may send the header. They are matched against
   * the socket's remote address, not the browser's.
   */
  from: readonly string[];
  operators: readonly string[];
  operatorGroups: readonly string[];
  viewers: readonly string[];
  viewerGroups: readonly string[];
  /** Grants at least the viewer role to every authenticated user. */
  everyone: boolean;
};

/** Returns null if the request has no user header or comes from an untrusted address. */
export type HeaderAuth = (
  request: Pick<IncomingMessage, 'rawHeaders' | 'socket'>,
) => Result<Viewer, HeaderAuthRejection> | null;

/** Report at most this many untrusted addresses. More than that is unlikely to be a configuration mistake. */
const MAX_REPORTED = 1000;

/** `onUntrusted` is called once for each untrusted address that sends the header. */
export function createHeaderAuth(
  { name, groups, from, everyone, ...listed }: HeaderAuthConfig,
  onUntrusted: (address: string) => void,
): HeaderAuth {
  const isListed = createNetworkMatcher(from);
  const reported = new Set<string>();
  const [operators, viewers] = [new Set(listed.operators), new Set(listed.viewers)];
  const [operatorGroups, viewerGroups] = [new Set(listed.operatorGroups), new Set(listed.viewerGroups)];

  const roleOf = (user: string, userGroups: readonly string[]): Viewer['role'] | null => {
    if (operators.has(user) || userGroups.some((group) => operatorGroups.has(group))) return 'operator';
    return everyone || viewers.has(user) || userGroups.some((group) => viewerGroups.has(group))
      ? 'viewer'
      : null;
  };
  const report = (address: string): void => {
    if (reported.has(address) || reported.size >= MAX_REPORTED) return;
    reported.add(address);
    onUntrusted(address);
  };

  return ({ rawHeaders, socket }) => {
    const sent = valuesOf(rawHeaders, name);
    const sentGroups = groups === null ? [] : valuesOf(rawHeaders, groups);
    if (sent.length + sentGroups.length === 0) return null;
    const address = normalizeAddress(socket.remoteAddress ?? '');
    if (!isListed(address)) {
      report(address);
      return null;
    }
    // Reject duplicate headers, because one of them may have been forged by the client.
    if (sent.length > 1 || sentGroups.length > 1) return err('doubled-header');
    const [text = ''] = sent;
    // Some proxies send an empty header for anonymous users.
    if (text.trim() === '') return null;
    const user = parseName(text);
    if (user === null) return err('garbled-header');
    const userGroups = parseGroups(sentGroups[0] ?? '');
    if (userGroups === null) return err('garbled-header');
    const role = roleOf(user, userGroups);
    return role === null
      ? err('no-role')
      : ok({ name: user, role, by: 'header', clusters: 'all', session: null });
  };
}

/** Uses the raw headers, because Node.js merges duplicates in `request.headers`. */
const valuesOf = (rawHeaders: readonly string[], name: string): string[] =>
  rawHeaders.filter((_, index) => index % 2 === 1 && rawHeaders[index - 1]?.toLowerCase() === name);

/** Rejects commas, because an intermediary may have merged two headers into one. */
function parseName(header: string): string | null {
  const text = decodeUtf8(header);
  return text === null || text.includes(',') ? null : readName(text);
}

function parseGroups(header: string): string[] | null {
  const parts = decodeUtf8(header)?.split(',');
  return parts?.map((part) => part.trim().normalize('NFC')).filter((group) => group !== '') ?? null;
}

/** Node.js decodes headers as Latin-1, but proxies send UTF-8. Returns null for invalid UTF-8. */
function decodeUtf8(header: string): string | null {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(Buffer.from(header, 'latin1'));
  } catch {
    return null;
  }
}
