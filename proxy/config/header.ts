/** Parses the configuration for trusted header authentication. */
import { readName } from '../domain/user-name.ts';
import { createNets } from '../auth/networks.ts';
import type { VouchingSettings } from '../auth/trusted-header.ts';
import type { Settings } from './file-schema.ts';
import { parseNet } from './front.ts';
import { quote } from './problems.ts';
import type { Section } from './section.ts';
import { parseYesOrNo, type Parsed, wrong } from './values.ts';

const PEOPLE = ['operators', 'viewers'] as const;
const GROUPS = ['operatorGroups', 'viewerGroups'] as const;

/** Returns null if `access.header` is absent or invalid. Errors are reported on the section. */
export function readHeader(access: Section<NonNullable<Settings['access']>>): VouchingSettings | null {
  const header = access.section('header');
  if (header === undefined) return null;
  const name = header.read('name', parseHeaderName);
  const groups = header.read('groups', parseHeaderName) ?? null;
  if (groups !== null && groups === name)
    header.problem('is the same header as name', 'use the header that lists the groups', 'groups');
  const settings = {
    groups,
    from: header.list('from', parseVouchingNet),
    operators: header.list('operators', parsePersonName),
    viewers: header.list('viewers', parsePersonName),
    operatorGroups: header.list('operatorGroups', parseGroupName),
    viewerGroups: header.list('viewerGroups', parseGroupName),
    everyone: header.read('everyone', parseYesOrNo) ?? false,
  };
  for (const key of GROUPS) {
    if (header.has(key) && !header.has('groups'))
      header.problem('has no effect without groups', 'set groups to the header that lists the groups', key);
  }
  if (!settings.everyone && ![...PEOPLE, ...GROUPS].some((key) => header.has(key)))
    header.problem(
      'assigns no roles',
      'list operators, viewers, operatorGroups or viewerGroups, or set everyone: true',
    );
  return name === undefined || settings.from.length === 0 ? null : { name, ...settings };
}

/** Standard headers that browsers or proxies send for other purposes. */
const TAKEN =
  /^(?:host|cookie|authorization|proxy-.*|origin|referer|user-agent|connection|upgrade|via|forwarded|x-forwarded-(?:for|host|proto|port)|x-real-ip|accept.*|content-.*|sec-.*|if-.*|x-rollcall)$/;

function parseHeaderName(text: string): Parsed<string> {
  const name = text.toLowerCase();
  const remedy = 'use the header that the reverse proxy sets, such as X-Forwarded-User';
  if (!/^[a-z0-9!#$%&'*+.^_`|~-]{1,64}$/.test(name))
    return wrong(`${quote(text)} is not a valid header name`, remedy);
  return TAKEN.test(name) ? wrong(`${quote(text)} is a reserved header`, remedy) : { ok: true, value: name };
}

const SHORTEST_PREFIX = 8;
/** The start of the IPv4-mapped IPv6 range. A network that includes it can match every IPv4 client. */
const MAPPED = '::ffff:0:0';

/** Rejects very large ranges, because any client in the range can impersonate any user. */
function parseVouchingNet(text: string): Parsed<string> {
  const net = parseNet(text);
  const prefix = text.split('/')[1];
  const isWide =
    net.ok && prefix !== undefined && (Number(prefix) < SHORTEST_PREFIX || createNets([text])(MAPPED));
  const what = `${quote(text)} matches too many addresses, and any of them could impersonate a user`;
  return isWide ? wrong(what, 'list only the address of the reverse proxy') : net;
}

function parsePersonName(text: string): Parsed<string> {
  const name = readName(text);
  if (name !== null && !name.includes(',')) return { ok: true, value: name };
  return wrong(`${quote(text)} is not a valid user name`, 'use 1 to 64 visible characters, without commas');
}

const parseGroupName = (text: string): Parsed<string> =>
  text.includes(',')
    ? wrong(`${quote(text)} contains a comma`, 'list each group separately')
    : { ok: true, value: text.normalize('NFC') };
