/** Parses the configuration for trusted header authentication. */

import { z } from 'zod';
import { createNetworkMatcher } from '#core/auth/networks.ts';
import type { HeaderAuthConfig } from '#core/auth/trusted-header.ts';
import { readName } from '#core/domain/access/user-name.ts';
import { parseCidr } from '../addresses.ts';
import { quote } from '../problems.ts';
import type { Section } from '../section.ts';
import { type Parsed, invalid } from '../values.ts';
import { NO_NAME, flag, listOf, scalarOf } from './option.ts';

const USER_KEYS = ['operators', 'viewers'] as const;
const GROUP_KEYS = ['operatorGroups', 'viewerGroups'] as const;

export const HeaderOptions = z.strictObject({
  name: scalarOf(parseHeaderName).describe('The header that contains the user name.'),
  groups: scalarOf(parseHeaderName).optional().describe('The header that contains comma-separated groups.'),
  from: listOf(parseTrustedNetwork, 'list the address of the reverse proxy, such as 127.0.0.1').describe(
    'Addresses and CIDR ranges of the reverse proxies that may send the headers.',
  ),
  operators: listOf(parseUserName, NO_NAME).default([]).describe('Users with the operator role.'),
  operatorGroups: listOf(parseGroupName, NO_NAME).default([]).describe('Groups with the operator role.'),
  viewers: listOf(parseUserName, NO_NAME).default([]).describe('Users with the viewer role.'),
  viewerGroups: listOf(parseGroupName, NO_NAME).default([]).describe('Groups with the viewer role.'),
  everyone: flag.describe('Gives the viewer role to every other user whom the reverse proxy names.'),
});

/** Returns null if the options are invalid, and reports why. */
export function readHeader(header: Section<typeof HeaderOptions>): HeaderAuthConfig | null {
  const { name, groups = null, from = [], ...roles } = header.values();
  if (groups !== null && groups === name)
    header.problem(
      'is the same header as the "name" option',
      'use the header that lists the groups',
      'groups',
    );
  for (const key of GROUP_KEYS) {
    if (header.has(key) && !header.has('groups'))
      header.problem(
        'has no effect without the "groups" option',
        'set "groups" to the header that lists the groups',
        key,
      );
  }
  if (!roles.everyone && ![...USER_KEYS, ...GROUP_KEYS].some((key) => header.has(key)))
    header.problem(
      'assigns no roles',
      'list operators, viewers, operatorGroups or viewerGroups, or set everyone: true',
    );
  return name === undefined || from.length === 0 ? null : { name, groups, from, ...roles };
}

/** Standard headers that browsers or proxies send for other purposes. */
const RESERVED_HEADERS =
  /^(?:host|cookie|authorization|proxy-.*|origin|referer|user-agent|connection|upgrade|via|forwarded|x-forwarded-(?:for|host|proto|port)|x-real-ip|accept.*|content-.*|sec-.*|if-.*|x-rollcall)$/;

function parseHeaderName(text: string): Parsed<string> {
  const name = text.toLowerCase();
  const remedy = 'use the header that the reverse proxy sets, such as X-Forwarded-User';
  if (!/^[a-z0-9!#$%&'*+.^_`|~-]{1,64}$/.test(name))
    return invalid(`${quote(text)} is not a valid header name`, remedy);
  return RESERVED_HEADERS.test(name)
    ? invalid(`${quote(text)} is a reserved header`, remedy)
    : { ok: true, value: name };
}

const MIN_PREFIX_LENGTH = 8;
/** The start of the IPv4-mapped IPv6 range. A network that includes it can match every IPv4 client. */
const IPV4_MAPPED_ADDRESS = '::ffff:0:0';

/** Rejects very large ranges, because any client in the range can impersonate any user. */
function parseTrustedNetwork(text: string): Parsed<string> {
  const net = parseCidr(text);
  const prefix = text.split('/')[1];
  const isWide =
    net.ok &&
    prefix !== undefined &&
    (Number(prefix) < MIN_PREFIX_LENGTH || createNetworkMatcher([text])(IPV4_MAPPED_ADDRESS));
  const message = `${quote(text)} matches too many addresses, and any of them could impersonate a user`;
  return isWide ? invalid(message, 'list only the address of the reverse proxy') : net;
}

function parseUserName(text: string): Parsed<string> {
  const name = readName(text);
  if (name !== null && !name.includes(',')) return { ok: true, value: name };
  return invalid(`${quote(text)} is not a valid user name`, 'use 1 to 64 visible characters, without commas');
}

function parseGroupName(text: string): Parsed<string> {
  return text.includes(',')
    ? invalid(`${quote(text)} contains a comma`, 'list each group separately')
    : { ok: true, value: text.normalize('NFC') };
}
