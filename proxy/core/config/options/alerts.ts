import { z } from 'zod';
import { DAY_MS, HOUR_MS, SECOND_MS } from '#core/domain/time.ts';
import type { Files } from '../files.ts';
import { quote } from '../problems.ts';
import type { Section } from '../section.ts';
import { DURATION, type Parsed, invalid, parseDuration } from '../values.ts';
import { type AlertChannel, ChannelOptions, readChannel } from './alert-channel.ts';
import { parseUrl, readSecret } from './channel-secrets.ts';
import { anyCase, duration, optionalScalar, scalarOf } from './option.ts';

export const AlertOptions = z.strictObject({
  channels: z
    .array(ChannelOptions)
    .min(1, 'list at least one, with a type and a url')
    .optional()
    .describe('The receivers of alerts.'),
  after: duration(SECOND_MS, HOUR_MS).prefault('15s').describe('How long a problem or recovery must last.'),
  remind: scalarOf(parseReminder, DURATION, { enum: ['off', false] }, anyCase('off', 'false'))
    .prefault('4h')
    .describe('Interval between reminders of an unacknowledged incident, or off.'),
  alive: optionalScalar.describe('Heartbeat URL, requested every minute while alerts can be delivered.'),
  aliveFile: optionalScalar.describe('File that contains the heartbeat URL.'),
});

export type AlertSettings = ReturnType<typeof readAlerts>;

const { after: afterMs, remind: remindMs } = AlertOptions.parse({});
export const DEFAULT_ALERTS: AlertSettings = { channels: [], afterMs, remindMs, aliveUrl: null };

/** Reads the `alerts` section. `clusters` lists the keys of all configured clusters. */
export function readAlerts(alerts: Section<typeof AlertOptions>, clusters: readonly string[], files: Files) {
  const names = new Set<string>();
  const channels: readonly AlertChannel[] = alerts.sections(ChannelOptions, 'channels').flatMap((section) => {
    const channel = readChannel(section, clusters, files);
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
    /** Null disables reminders. */
    remindMs: alerts.get('remind'),
    afterMs: alerts.get('after'),
    aliveUrl: readSecret(alerts, 'alive', parseUrl(['https:', 'http:']), files)?.href ?? null,
  };
}

function parseReminder(text: string): Parsed<number | null> {
  if (['off', 'false'].includes(text.toLowerCase())) return { ok: true, value: null };
  const parsed = parseDuration(text, SECOND_MS, 7 * DAY_MS);
  return parsed.ok ? parsed : invalid(parsed.what, 'use a duration from 1s to 7d, such as 30m, or off');
}
