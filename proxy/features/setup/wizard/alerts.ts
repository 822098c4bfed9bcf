/** Plans an alert channel and the heartbeat. Both are tested before they are saved. */

import { existsSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { type AlertChannel, CHANNEL_TYPES } from '#core/config/config.ts';
import type { ConfigEdit } from '#core/config/edit-file.ts';
import { readText, systemFiles } from '#core/config/files.ts';
import { parseUrl } from '#core/config/options/channel-secrets.ts';
import { type Parsed, invalid, oneOf } from '#core/config/values.ts';
import { destinationOf } from '#core/outbound/destination.ts';
import { testChannels } from '#features/alerts/messages.ts';
import { pingUrl, send } from '#features/alerts/send.ts';
import { freeName } from '../enroll/free-name.ts';
import type { Change } from './changes.ts';
import {
  type Setup,
  besideConfig,
  configText,
  editConfig,
  problemAfter,
  readConfig,
  readOptionFile,
  writePrivateFile,
} from './context.ts';
import { ask, parseAnswer } from './dialog.ts';
import { SetupError, usageError } from './error.ts';

const FIELDS = {
  url: { message: 'URL of the channel', flag: '--alert-url', isSecret: true },
  token: { message: 'Bot token or integration key', flag: '--alert-token-file', isSecret: true },
  to: { message: 'Recipients', flag: '--alert-to', isSecret: false },
  chat: { message: 'Chat ID', flag: '--alert-to', isSecret: false },
};
type Field = keyof typeof FIELDS;
type ChannelEntry = Pick<AlertChannel, 'name' | 'type'> & Partial<Record<Field, string>>;

const REQUIRED_FIELDS: Record<AlertChannel['type'], readonly Field[]> = {
  email: ['url', 'to'],
  slack: ['url'],
  mattermost: ['url'],
  discord: ['url'],
  teams: ['url'],
  telegram: ['token', 'chat'],
  ntfy: ['url'],
  pagerduty: ['token'],
  alertmanager: ['url'],
  webhook: ['url'],
};

const appendChannel = (value: object): ConfigEdit[] => [{ append: ['alerts', 'channels'], value }];
const addressOf = ({ type, url, to, token }: AlertChannel): unknown[] => [type, url, to, token];

export async function planChannel(setup: Setup): Promise<Change[]> {
  const { channels } = readConfig(setup).alerts;
  const entry = await askChannel(setup, channels);
  if (entry === null) return [];
  const problem = problemAfter(setup, appendChannel(entry), 'alerts');
  if (problem !== undefined) throw usageError(`the alert channel ${problem.what}`, problem.remedy);
  const channel = readConfig(setup, appendChannel(entry)).alerts.channels.at(-1);
  if (!channel || channels.some((each) => isDeepStrictEqual(addressOf(each), addressOf(channel)))) return [];
  const { url, token, ...options } = entry;
  return [
    {
      target: 'host',
      description: `Send a test message to ${destinationOf(channel)} and add the channel ${entry.name}`,
      async apply() {
        const failure = (await testChannels([channel], send, Date.now())).channels[0]?.problem;
        if (failure)
          throw new SetupError(
            `the channel ${entry.name} was not added, because its test failed: ${failure}`,
          );
        const files = {
          ...(url && { urlFile: saveSecret(setup, `${entry.name}-url`, url) }),
          ...(token && { tokenFile: saveSecret(setup, `${entry.name}-token`, token) }),
        };
        editConfig(setup, appendChannel({ ...options, ...files }));
        return `Sent a test message and added the channel ${entry.name}.`;
      },
    },
  ];
}

async function askChannel(setup: Setup, existing: readonly AlertChannel[]): Promise<ChannelEntry | null> {
  const { dialog, given } = setup;
  const [url, token] = [givenUrl(setup, 'alert-url'), readOptionFile(setup, 'alert-token-file')];
  const { 'alert-type': givenType, 'alert-to': to } = given.values;
  if (givenType === undefined && (url ?? token ?? to) !== undefined)
    throw usageError('--alert-type is missing', `use one of ${CHANNEL_TYPES.join(', ')}`);
  if (givenType === undefined && existing.length > 0) return null;
  const labels = {
    none: 'Nowhere for now',
    ...Object.fromEntries(CHANNEL_TYPES.map((each) => [each, each])),
  };
  const type = parseAnswer(
    { flag: '--alert-type', parse: oneOf([...CHANNEL_TYPES, 'none'] as const, 'not a channel type') },
    givenType ?? (await dialog.select('Where should alerts go?', labels, 'none')),
  );
  if (type === 'none') return null;
  const entry: ChannelEntry = {
    name: freeName(
      type,
      existing.map(({ name }) => name),
    ),
    type,
  };
  for (const [field, answer] of [
    ['url', url],
    ['token', token],
    [type === 'telegram' ? 'chat' : 'to', to],
  ] as const) {
    if (answer === undefined && !REQUIRED_FIELDS[type].includes(field)) continue;
    entry[field] = await ask(dialog, answer, {
      ...FIELDS[field],
      ...(type === 'email' &&
        field === 'url' && { message: 'Mail server, as smtp://USER:PASSWORD@HOST:PORT' }),
      parse(text): Parsed<string> {
        const value = text.trim();
        const key = `alerts.channels[${existing.length}].${field}`;
        const problem = problemAfter(setup, appendChannel({ ...entry, [field]: value }), key);
        return problem === undefined ? { ok: true, value } : invalid(problem.what, problem.remedy);
      },
    });
  }
  return entry;
}

export async function planHeartbeat(setup: Setup): Promise<Change[]> {
  const { dialog } = setup;
  const { aliveUrl } = readConfig(setup).alerts;
  const given = givenUrl(setup, 'alive-url');
  if (given === undefined) {
    if (aliveUrl !== null || !dialog.isInteractive) return [];
    dialog.section('When this host is down', [
      'Rollcall cannot send alerts while this host is down. The only way to be notified is an external monitor, such as Healthchecks or Uptime Kuma, that alerts you when a heartbeat stops.',
    ]);
    if (!(await dialog.confirm('Send a heartbeat every minute?', false))) return [];
  }
  const parse = parseUrl(['https:', 'http:']);
  const url = await ask(dialog, given?.trim(), {
    message: 'Heartbeat URL',
    flag: '--alive-url',
    isSecret: true,
    parse,
  });
  if (url.href === aliveUrl) return [];
  return [
    {
      target: 'host',
      description: `Send a heartbeat to ${url.host} every minute`,
      async apply() {
        await pingUrl(url.href).catch(({ message }: Error) => {
          throw new SetupError(`the heartbeat was not added, because its test failed: ${message}`);
        });
        const value = saveSecret(setup, 'alive-url', url.href);
        editConfig(setup, [{ set: ['alerts', 'aliveFile'], value }, { remove: ['alerts', 'alive'] }]);
        return 'Tested and added the heartbeat.';
      },
    },
  ];
}

function givenUrl(setup: Setup, option: 'alert-url' | 'alive-url'): string | undefined {
  const [inline, fromFile] = [setup.given.values[option], readOptionFile(setup, `${option}-file`)];
  if (inline === undefined || fromFile === undefined) return inline ?? fromFile;
  throw usageError(`--${option} cannot be combined with --${option}-file`, 'remove one of them');
}

/** Secrets get their own files, because other users may be able to read the configuration. Returns the file name. */
function saveSecret(setup: Setup, label: string, secret: string): string {
  const text = `${secret}\n`;
  // An interrupted run may have left the file, complete or empty.
  function isLeftover(name: string): boolean {
    const file = readText(systemFiles, besideConfig(setup, name), name);
    if (!file.ok) return false;
    return file.text === text || (file.text === '' && !configText(setup).includes(name));
  }
  let name = `${label}.secret`;
  for (let count = 2; existsSync(besideConfig(setup, name)) && !isLeftover(name); count += 1)
    name = `${label}-${count}.secret`;
  writePrivateFile(setup, name, text);
  return name;
}
