/** Parses the configuration for trusted header authentication. */
import { readName } from '../domain/access/user-name.ts';
import { createNetworkMatcher } from '../auth/networks.ts';
import type { HeaderAuthConfig } from '../auth/trusted-header.ts';
import type { Settings } from './file-schema.ts';
import { parseCidr } from './addresses.ts';
import { quote } from './problems.ts';
import type { Section } from './section.ts';
import { parseBoolean, type Parsed, invalid } from './values.ts';

const USER_KEYS = ['operators', 'viewers'] as const;
const GROUP_KEYS = ['operatorGroups', 'viewerGroups'] as const;

/** Returns null if `access.header` is absent or invalid. Errors are reported on the section. */
export function readHeader(access: Section<NonNullable<Settings['access']>>): HeaderAuthConfig | null {
  const header = access.section('header');
  if (header === undefined) return null;
  const name = header.read('name', parseHeaderName);
  const groups = header.read('groups', parseHeaderName) ?? null;
  if (groups !== null && groups === name)
    header.problem(
      'is the same header as the "name" option',
      'use the header that lists the groups',
      'groups',
    );
  const settings = {
    groups,
    from: header.list('from', parseTrustedNetwork),
    operators: header.list('operators', parseUserName),
    viewers: header.list('viewers', parseUserName),
    operatorGroups: header.list('operatorGroups', parseGroupName),
    viewerGroups: header.list('viewerGroups', parseGroupName),
    everyone: header.read('everyone', parseBoolean) ?? false,
  };
  for (const key of GROUP_KEYS) {
    if (header.has(key) && !header.has('groups'))
      header.problem(
        'has no effect without the "groups" option',
        'set "groups" to the header that lists the groups',
        key,
      );
  }
  if (!settings.everyone && ![...USER_KEYS, ...GROUP_KEYS].some((key) => header.has(key)))
    header.problem(
      'assigns no roles',
      'list operators, viewers, operatorGroups or viewerGroups, or set everyone: true',
    );
  return name === undefined || settings.from.length === 0 ? null : { name, ...settings };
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

const parseGroupName = (text: string): Parsed<string> =>
  text.includes(',')
    ? invalid(`${quote(text)} contains a comma`, 'list each group separately')
    : { ok: true, value: text.normalize('NFC') };
