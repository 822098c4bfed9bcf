/** One entry of `alerts.channels`. */

import { z } from 'zod';
import { Level } from '#core/wire/verdict.ts';
import type { Files } from '../files.ts';
import { quote } from '../problems.ts';
import type { Section } from '../section.ts';
import { type Parsed, invalid, oneOf, parseString } from '../values.ts';
import { hasSecret, parseUrl, readSecret, withoutLogin } from './channel-secrets.ts';
import { readClusterIds } from './cluster.ts';
import { TargetOptions, parseToken, readCa, readLogin } from './credentials.ts';
import { choice, listOf, names, optionalScalar, orSingle, scalarOf } from './option.ts';

const TIME_OF_DAY = /^([01]?\d|2[0-3]):[0-5]\d$/;

const parseTimeOfDay = (text: string): Parsed<string> =>
  TIME_OF_DAY.test(text)
    ? { ok: true, value: text.padStart(5, '0') }
    : invalid(`${quote(text)} is not a time of day`, 'use HH:MM on a 24-hour clock, such as 08:00 or 17:30');

export const CHANNEL_TYPES = [
  'email',
  'slack',
  'mattermost',
  'discord',
  'teams',
  'telegram',
  'ntfy',
  'pagerduty',
  'alertmanager',
  'webhook',
] as const;
type ChannelType = (typeof CHANNEL_TYPES)[number];

/** The types that send `token` as a bearer token. */
export const BEARER_TYPES: readonly ChannelType[] = ['ntfy', 'alertmanager', 'webhook'];

/** The kinds of message that a webhook receives only if it lists them in `extraKinds`. */
export const EXTRA_KINDS = ['updated', 'flapping', 'acknowledged', 'reminder', 'maintenance'] as const;

const LEVELS: Level[] = Level.options.filter((level) => level !== 'ok');

export const ChannelOptions = z.strictObject({
  type: choice(CHANNEL_TYPES, 'not a channel type').describe('The service that receives the alerts.'),
  name: optionalScalar.describe('Unique name of the channel. Defaults to its type.'),
  ...TargetOptions.shape,
  secret: optionalScalar.describe('Key that signs the requests of a webhook.'),
  secretFile: optionalScalar.describe('File that contains the secret.'),
  to: orSingle(listOf(parseRecipients, 'list an email address')).optional().describe('Email recipients.'),
  from: scalarOf(parseSender).optional().describe('Email sender. Defaults to the first recipient.'),
  chat: scalarOf(parseChat).optional().describe('Telegram chat ID, or @NAME for a public channel.'),
  topic: scalarOf(parseTopic).optional().describe('ID of a topic in a Telegram group.'),
  extraKinds: listOf(
    oneOf(EXTRA_KINDS, 'not an optional kind of message'),
    'list updated, flapping, acknowledged, reminder or maintenance, or remove the line',
    EXTRA_KINDS,
  )
    .optional()
    .describe('Further kinds of message that a webhook receives.'),
  digest: choice(['weekly', 'daily', 'monthly', 'off'], 'not a schedule')
    .optional()
    .describe(
      'Sends a digest every day, on Monday, or on the first of the month. For chat and email channels.',
    ),
  digestTime: scalarOf(parseTimeOfDay, TIME_OF_DAY)
    .optional()
    .describe('When the digest is sent, in timeZone. The default is 08:00.'),
  levels: listOf(
    oneOf(LEVELS, 'not an alert level'),
    'list degraded, critical or unknown, or remove the line',
    LEVELS,
  )
    .optional()
    .describe('Sends only alerts of these levels.'),
  clusters: names.optional().describe('Sends only alerts about the clusters with these IDs.'),
  members: names.optional().describe('Sends only alerts about these members.'),
  projects: orSingle(listOf(parseProject, 'list a project name, or remove the line'))
    .optional()
    .describe('Sends only alerts that affect these projects.'),
});
type ChannelSection = Section<typeof ChannelOptions>;
type Option = keyof typeof ChannelOptions.shape;

/** Contains secrets. Never log this object. */
export type AlertChannel = NonNullable<ReturnType<typeof readChannel>>;

const DEFAULT_URLS: Partial<Record<ChannelType, string>> = {
  pagerduty: 'https://events.pagerduty.com',
  telegram: 'https://api.telegram.org',
};

/** The options that only some types support. */
const LIMITED_OPTIONS: readonly [options: Option[], types: readonly ChannelType[]][] = [
  [['secret', 'secretFile', 'extraKinds'], ['webhook']],
  [
    ['token', 'tokenFile'],
    ['pagerduty', 'telegram', ...BEARER_TYPES],
  ],
  [['chat', 'topic'], ['telegram']],
  [
    ['digest', 'digestTime'],
    ['email', 'slack', 'mattermost', 'discord', 'teams', 'telegram', 'ntfy'],
  ],
];

/** Returns null if the channel is invalid, and reports why. */
export function readChannel(channel: ChannelSection, clusters: readonly string[], files: Files) {
  const type = channel.get('type');
  if (type === undefined) return null;
  reportOptions(channel, type);
  const protocols = type === 'email' ? ['smtps:', 'smtp:'] : ['https:', 'http:'];
  const url = readSecret(channel, 'url', parseUrl(protocols), files) ?? URL.parse(DEFAULT_URLS[type] ?? '');
  const digest = channel.get('digest') ?? 'off';
  const options = {
    login: readLogin(channel.at(TargetOptions), url, files),
    token: readSecret(channel, 'token', type === 'telegram' ? parseBotToken : parseToken, files) ?? null,
    secret: readSecret(channel, 'secret', parseString, files) ?? null,
    caPem: readCa(channel.at(TargetOptions), files),
    ...readAddresses(channel, type),
    topic: type === 'telegram' ? (channel.get('topic') ?? null) : null,
    extraKinds: listOrNull(channel.get('extraKinds')) ?? [],
    digest: digest === 'off' ? null : digest,
    digestTime: channel.get('digestTime') ?? '08:00',
    /** This filter and the next three match all alerts if they are null. */
    levels: listOrNull(channel.get('levels')),
    clusters: listOrNull(readClusterIds(channel, clusters)),
    members: listOrNull(channel.get('members')),
    projects: listOrNull(channel.get('projects')),
  };
  if (options.login !== null && options.token !== null && BEARER_TYPES.includes(type))
    channel.problem('has both a token and a password', 'remove one of them');
  if (url === null) return null;
  return { name: channel.get('name') ?? type, type, url: withoutLogin(url), ...options };
}

const listOrNull = <T>(list: T[] | undefined): readonly T[] | null => list ?? null;

/** Reports options that the type does not support, and missing ones that it requires. */
function reportOptions(channel: ChannelSection, type: ChannelType): void {
  for (const [options, types] of LIMITED_OPTIONS)
    for (const option of options)
      if (channel.has(option) && !types.includes(type))
        channel.problem(
          `is not supported for ${type}`,
          `remove it: it applies to ${types.join(', ')}`,
          option,
        );
  const missing = (option: Option, remedy: string): void => channel.problem('is missing', remedy, option);
  if (!hasSecret(channel, 'url') && DEFAULT_URLS[type] === undefined) missing('url', 'set url or urlFile');
  if (type === 'email' && !channel.has('to')) missing('to', 'set the email addresses of the recipients');
  if (type === 'pagerduty' && !hasSecret(channel, 'token'))
    missing('token', 'set token or tokenFile to the integration key of an Events API v2 integration');
  if (type === 'telegram' && !hasSecret(channel, 'token'))
    missing('token', 'set token or tokenFile to the bot token from BotFather');
  if (type === 'telegram' && !channel.has('chat')) missing('chat', 'set the chat ID, such as -1001234567890');
}

/** `to` holds email addresses, or one Telegram chat. */
type Addresses = { to: readonly string[]; from: { name: string; address: string } | null };

function readAddresses(channel: ChannelSection, type: ChannelType): Addresses {
  if (type === 'telegram') return { to: [channel.get('chat') ?? ''], from: null };
  if (type !== 'email') return { to: [], from: null };
  const to = [...new Set(channel.get('to')?.flat())];
  return { to, from: channel.get('from') ?? { name: SENDER_NAME, address: to[0] ?? '' } };
}

/** A pattern, an instance or several names in one value would match nothing, and so mute the channel. */
function parseProject(text: string): Parsed<string> {
  return /[\s,/*]/.test(text)
    ? invalid(`${quote(text)} is not a project name`, 'use one exact name, or a list such as [shop, ci]')
    : { ok: true, value: text };
}

const SENDER_NAME = 'Rollcall';
/** Whitespace is rejected because a line break could inject a mail header. */
const ADDRESS = /^[^\s@<>,;"]+@[^\s@<>,;"]+$/;

function parseRecipients(text: string): Parsed<string[]> {
  const addresses = text.split(/\s*[,;]\s*(?=\S)/);
  const wrong = addresses.find((address) => !ADDRESS.test(address));
  return wrong === undefined
    ? { ok: true, value: addresses }
    : invalid(`${quote(wrong)} is not an email address`, 'use an address such as ops@example.org');
}

function parseSender(text: string): Parsed<Addresses['from']> {
  const [, name = '', address = text] = /^"?([^\p{Cc}"<>]*?)"? *<(.*)>$/u.exec(text) ?? [];
  return ADDRESS.test(address)
    ? { ok: true, value: { name: name === '' ? SENDER_NAME : name, address } }
    : invalid(`${quote(text)} is not an email address`, 'use ADDRESS or NAME <ADDRESS>');
}

function parseChat(text: string): Parsed<string> {
  return /^(?:-?\d+|@\w+)$/.test(text)
    ? { ok: true, value: text }
    : invalid('is not a chat ID', "use a number such as -1001234567890, or '@NAME' for a public channel");
}

function parseTopic(text: string): Parsed<number> {
  return /^[1-9]\d*$/.test(text) && Number.isSafeInteger(Number(text))
    ? { ok: true, value: Number(text) }
    : invalid('is not a topic ID', "use the positive number at the end of the topic's link, such as 42");
}

const parseBotToken = (text: string): Parsed<string> =>
  /^\d+:[\w-]+$/.test(text)
    ? { ok: true, value: text }
    : invalid('is not a bot token', 'use the token from BotFather, which has the form NUMBER:TEXT');
