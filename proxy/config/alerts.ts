import { DAY_MS, HOUR_MS, SECOND_MS } from '../domain/time.ts';
import { readChannel } from './alert-channel.ts';
import { type AlertsSection, parseUrl, readSecret } from './channel-secrets.ts';
import type { AlertSettings } from './config.ts';
import type { Files } from './files.ts';
import { quote } from './problems.ts';
import type { Section } from './section.ts';
import { type Parsed, invalid, parseDuration } from './values.ts';

export const DEFAULT_ALERTS: AlertSettings = {
  channels: [],
  afterMs: 15 * SECOND_MS,
  remindMs: 4 * HOUR_MS,
  aliveUrl: null,
};

/** Reads the `alerts` section. `clusters` lists the keys of all configured clusters. */
export function readAlerts(
  alerts: Section<AlertsSection>,
  clusters: readonly string[],
  files: Files,
): AlertSettings {
  const names = new Set<string>();
  const channels = alerts.sections('channels').flatMap((section) => {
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
  const remindMs = alerts.read('remind', parseReminder);
  return {
    channels,
    afterMs:
      alerts.read('after', (text) => parseDuration(text, SECOND_MS, HOUR_MS)) ?? DEFAULT_ALERTS.afterMs,
    remindMs: remindMs === undefined ? DEFAULT_ALERTS.remindMs : remindMs,
    aliveUrl: readSecret(alerts, ['alive', 'aliveFile'], parseUrl(['https:', 'http:']), files)?.href ?? null,
  };
}

function parseReminder(text: string): Parsed<number | null> {
  if (['off', 'false'].includes(text.toLowerCase())) return { ok: true, value: null };
  const parsed = parseDuration(text, SECOND_MS, 7 * DAY_MS);
  return parsed.ok ? parsed : invalid(parsed.what, 'use a duration from 1s to 7d, such as 30m, or off');
}
