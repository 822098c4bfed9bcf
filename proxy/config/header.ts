/** Somebody for whom a reverse proxy vouches by a header. */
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

/** What `access.header` says; `null` when it says nothing, or nothing that can be used, and then the findings say why. */
export function readHeader(access: Section<NonNullable<Settings['access']>>): VouchingSettings | null {
  const header = access.section('header');
  if (header === undefined) return null;
  const name = header.read('name', parseHeaderName);
  const groups = header.read('groups', parseHeaderName) ?? null;
  if (groups !== null && groups === name)
    header.problem('is also the header of the name', 'name the one that lists groups', 'groups');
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
      header.problem('has no effect without groups', 'name the header that lists groups', key);
  }
  if (!settings.everyone && ![...PEOPLE, ...GROUPS].some((key) => header.has(key)))
    header.problem('gives nobody a role', 'list operators, viewers or groups of them, or set everyone: true');
  return name === undefined || settings.from.length === 0 ? null : { name, ...settings };
}

/** Headers that mean something else, and that browsers or proxies send by themselves. */
const TAKEN =
  /^(?:host|cookie|authorization|proxy-.*|origin|referer|user-agent|connection|upgrade|via|forwarded|x-forwarded-(?:for|host|proto|port)|x-real-ip|accept.*|content-.*|sec-.*|if-.*|x-rollcall)$/;

function parseHeaderName(text: string): Parsed<string> {
  const name = text.toLowerCase();
  const remedy = 'name the header in which the reverse proxy sends it, such as X-Forwarded-User';
  if (!/^[a-z0-9!#$%&'*+.^_`|~-]{1,64}$/.test(name))
    return wrong(`${quote(text)} is not the name of a header`, remedy);
  return TAKEN.test(name) ? wrong(`${quote(text)} has another meaning`, remedy) : { ok: true, value: name };
}

/** The shortest prefixes of nets that one could have of one's own. */
const SHORTEST_PREFIX = 8;
/** Addresses of IPv4 within IPv6: as many as there are of IPv4. */
const MAPPED = '::ffff:0:0';

/** Whoever is in it can say to be anybody. */
function parseVouchingNet(text: string): Parsed<string> {
  const net = parseNet(text);
  const prefix = text.split('/')[1];
  const isWide =
    net.ok && prefix !== undefined && (Number(prefix) < SHORTEST_PREFIX || createNets([text])(MAPPED));
  const what = `${quote(text)} matches far too many addresses, which could all claim any name`;
  return isWide ? wrong(what, 'name only the address of the reverse proxy') : net;
}

function parsePersonName(text: string): Parsed<string> {
  const name = readName(text);
  if (name !== null && !name.includes(',')) return { ok: true, value: name };
  return wrong(`${quote(text)} can't be somebody's name`, 'use 1 to 64 visible characters, without commas');
}

const parseGroupName = (text: string): Parsed<string> =>
  text.includes(',')
    ? wrong(`${quote(text)} has a comma in it`, 'list each group by itself')
    : { ok: true, value: text.normalize('NFC') };
