/** Reads one entry of `alerts.channels`. */
import { Level } from '../wire/verdict.ts';
import {
  type ChannelSection,
  type SecretKey,
  hasSecret,
  parseUrl,
  readSecret,
  withoutLogin,
} from './channel-secrets.ts';
import { type AlertChannel, BEARER_TYPES, CHANNEL_TYPES, EXTRA_KINDS } from './config.ts';
import { parseToken, readCa, readLogin } from './credentials.ts';
import type { Files } from './files.ts';
import { quote } from './problems.ts';
import { type Parsed, invalid, oneOf, parseString } from './values.ts';

type ChannelType = AlertChannel['type'];
type Option = Parameters<ChannelSection['has']>[0];

const LEVELS = Level.options.filter((level) => level !== 'ok');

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
];

/** Returns null if the channel is invalid, and reports why. */
export function readChannel(
  channel: ChannelSection,
  clusters: readonly string[],
  files: Files,
): AlertChannel | null {
  const type = channel.read('type', oneOf(CHANNEL_TYPES, 'not a channel type'));
  if (type === undefined) return null;
  reportOptions(channel, type);
  const secret = <T>(key: SecretKey, parse: (text: string) => Parsed<T>): T | undefined =>
    readSecret(channel, [key, `${key}File`], parse, files);
  const url =
    secret('url', parseUrl(type === 'email' ? ['smtps:', 'smtp:'] : ['https:', 'http:'])) ??
    URL.parse(DEFAULT_URLS[type] ?? '');
  const options = {
    login: readLogin(channel, url, secret('user', parseString), secret('password', parseString)),
    token: secret('token', type === 'telegram' ? parseBotToken : parseToken) ?? null,
    secret: secret('secret', parseString) ?? null,
    caPem: readCa(channel, files),
    ...readAddresses(channel, type),
    topic: type === 'telegram' ? (channel.read('topic', parseTopic) ?? null) : null,
    extraKinds: channel.list('extraKinds', oneOf(EXTRA_KINDS, 'not an optional kind of message')),
    levels: channel.has('levels') ? channel.list('levels', oneOf(LEVELS, 'not an alert level')) : null,
    clusters: channel.has('clusters')
      ? channel.list('clusters', oneOf(clusters, 'not a configured cluster'))
      : null,
    members: channel.has('members') ? channel.list('members', parseString) : null,
    projects: readProjects(channel),
  };
  if (options.login !== null && options.token !== null && BEARER_TYPES.includes(type))
    channel.problem('has both a token and a password', 'remove one of them');
  if (url === null) return null;
  return { name: channel.text('name') ?? type, type, url: withoutLogin(url), ...options };
}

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

function readAddresses(channel: ChannelSection, type: ChannelType): Pick<AlertChannel, 'to' | 'from'> {
  if (type === 'telegram') return { to: [channel.read('chat', parseChat) ?? ''], from: null };
  if (type !== 'email') return { to: [], from: null };
  const to = [...new Set(channel.read('to', parseRecipients) ?? channel.list('to', parseRecipients).flat())];
  return { to, from: channel.read('from', parseSender) ?? { name: SENDER_NAME, address: to[0] ?? '' } };
}

function readProjects(channel: ChannelSection): string[] | null {
  if (!channel.has('projects')) return null;
  const single = channel.read('projects', parseProject);
  return single === undefined ? channel.list('projects', parseProject) : [single];
}

/** A pattern, an instance or several names in one value would match nothing, and so mute the channel. */
const parseProject = (text: string): Parsed<string> =>
  /[\s,/*]/.test(text)
    ? invalid(`${quote(text)} is not a project name`, 'use one exact name, or a list such as [shop, ci]')
    : { ok: true, value: text };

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

function parseSender(text: string): Parsed<AlertChannel['from']> {
  const [, name = '', address = text] = /^"?([^\p{Cc}"<>]*?)"? *<(.*)>$/u.exec(text) ?? [];
  return ADDRESS.test(address)
    ? { ok: true, value: { name: name === '' ? SENDER_NAME : name, address } }
    : invalid(`${quote(text)} is not an email address`, 'use ADDRESS or NAME <ADDRESS>');
}

const parseChat = (text: string): Parsed<string> =>
  /^(?:-?\d+|@\w+)$/.test(text)
    ? { ok: true, value: text }
    : invalid('is not a chat ID', "use a number such as -1001234567890, or '@NAME' for a public channel");

const parseTopic = (text: string): Parsed<number> =>
  /^[1-9]\d*$/.test(text) && Number.isSafeInteger(Number(text))
    ? { ok: true, value: Number(text) }
    : invalid('is not a topic ID', "use the positive number at the end of the topic's link, such as 42");

const parseBotToken = (text: string): Parsed<string> =>
  /^\d+:[\w-]+$/.test(text)
    ? { ok: true, value: text }
    : invalid('is not a bot token', 'use the token from BotFather, which has the form NUMBER:TEXT');
