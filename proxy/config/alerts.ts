import { HOUR_MS, SECOND_MS } from '../domain/time.ts';
import { Level } from '../wire/verdict.ts';
import { type AlertSettings, CHANNEL_TYPES, EXTRA_KINDS, type AlertChannel } from './config.ts';
import type { Settings } from './file-schema.ts';
import { quote } from './problems.ts';
import type { Section } from './section.ts';
import { oneOf, parseDuration, type Parsed, invalid } from './values.ts';

type AlertsSection = NonNullable<Settings['alerts']>;

export const DEFAULT_ALERTS: AlertSettings = {
  channels: [],
  afterMs: 15 * SECOND_MS,
  remindMs: 4 * HOUR_MS,
  aliveUrl: null,
};
const LEVELS = Level.options.filter((level) => level !== 'ok');

/** Reads the `alerts` section. `clusters` lists the keys of all configured clusters. */
export function readAlerts(alerts: Section<AlertsSection>, clusters: readonly string[]): AlertSettings {
  const names = new Set<string>();
  const channels = alerts.sections('channels').flatMap((section) => {
    const channel = readChannel(section, clusters);
    if (channel === null) return [];
    if (names.has(channel.name))
      section.problem(
        `${quote(channel.name)} is already used by another channel`,
        'give each channel a unique name',
      );
    names.add(channel.name);
    return channel;
  });
  return {
    channels,
    afterMs:
      alerts.read('after', (text) => parseDuration(text, SECOND_MS, HOUR_MS)) ?? DEFAULT_ALERTS.afterMs,
    remindMs:
      alerts.text('remind') === 'off'
        ? null
        : (alerts.read('remind', (text) => parseDuration(text, SECOND_MS, 168 * HOUR_MS)) ??
          DEFAULT_ALERTS.remindMs),
    aliveUrl: alerts.read('alive', parseUrl(['https:', 'http:'])) ?? null,
  };
}

function readChannel(
  channel: Section<AlertsSection['channels'][number]>,
  clusters: readonly string[],
): AlertChannel | null {
  const type = channel.read('type', oneOf(CHANNEL_TYPES, 'not a channel type'));
  if (type === undefined) return null;
  const isMail = type === 'email';
  const url = channel.read('url', parseUrl(isMail ? ['smtps:', 'smtp:'] : ['https:', 'http:']));
  const to = channel.read('to', parseAddress);
  const from = channel.read('from', parseAddress);
  if (isMail && !channel.has('to'))
    channel.problem('is missing', 'set the email address of the recipient', 'to');
  if (channel.has('secret') && type !== 'webhook')
    channel.problem(`is not supported for ${type}`, 'remove it: only webhooks are signed', 'secret');
  const levels = channel.list('levels', oneOf(LEVELS, 'not an alert level'));
  const allowedClusters = channel.list('clusters', oneOf(clusters, 'not a configured cluster'));
  if (url === undefined || (isMail && to === undefined)) return null;
  return {
    name: channel.text('name') ?? type,
    type,
    url,
    login: null,
    token: null,
    caPem: null,
    to: to === undefined ? [] : [to],
    from: to === undefined ? null : { name: '', address: from ?? to },
    extraKinds: channel.list('extraKinds', oneOf(EXTRA_KINDS, 'not an optional kind of message')),
    secret: channel.text('secret') ?? null,
    levels: channel.has('levels') ? levels : null,
    clusters: channel.has('clusters') ? allowedClusters : null,
    members: channel.has('members') ? channel.list('members', (name) => ({ ok: true, value: name })) : null,
  };
}

/** The error omits the URL, because it can be a secret. */
const parseUrl =
  (protocols: readonly string[]) =>
  (text: string): Parsed<string> =>
    protocols.includes(URL.parse(text)?.protocol ?? '')
      ? { ok: true, value: text }
      : invalid('is not a supported URL', `start it with ${protocols.join('// or ')}//`);

/** Accepts a single address. Whitespace is rejected because a line break could inject a mail header. */
const parseAddress = (text: string): Parsed<string> =>
  /^[^\s@<>,;"]+@[^\s@<>,;"]+$/.test(text)
    ? { ok: true, value: text }
    : invalid(`${quote(text)} is not an email address`, 'use an address such as ops@example.org');
