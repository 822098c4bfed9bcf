import type { AlertChannel, AlertSettings } from '../config/config.ts';
import { formatDuration } from '../config/values.ts';
import { destinationOf } from '../outbound/destination.ts';
import { findProxy } from '../outbound/forward-proxy.ts';

/** Returns the lines that `rollcall check` prints for the alert configuration. They contain no secrets. */
export function describeAlerts({ channels, afterMs, remindMs, aliveUrl }: AlertSettings): string[] {
  if (channels.length === 0 && aliveUrl === null) return ['alerts     no channels'];
  const reminders = remindMs === null ? 'no reminders' : `reminders every ${formatDuration(remindMs)}`;
  return [
    `alerts     after ${formatDuration(afterMs)}, ${reminders}`,
    ...channels.map((channel) => `  channel  ${describeChannel(channel)}`),
    ...(aliveUrl === null
      ? []
      : [`  alive    ${[new URL(aliveUrl).host, ...describeProxy(aliveUrl)].join('; ')}`]),
  ];
}

function describeChannel(channel: AlertChannel): string {
  const { name, type, url, login, token, secret, caPem, levels, clusters, members, extraKinds } = channel;
  const list = (label: string, items: readonly string[] | null): string[] =>
    items === null || items.length === 0 ? [] : [`${label} ${items.join(', ')}`];
  return [
    `${name}: ${type} to ${destinationOf(channel)}`,
    ...list('levels', levels),
    ...list('clusters', clusters),
    ...list('members', members),
    ...list('projects', channel.projects),
    ...list('also', extraKinds),
    ...list(
      'with',
      [login && 'password', token && 'token', secret && 'signature', caPem && 'private CA'].flatMap(
        (label) => label ?? [],
      ),
    ),
    ...(type === 'email' ? [] : describeProxy(url)),
  ].join('; ');
}

function describeProxy(url: string): string[] {
  const proxy = findProxy(new URL(url), process.env);
  if (!proxy.ok) return [proxy.error];
  return proxy.value === null ? [] : [`proxy ${proxy.value.url.host}`];
}
