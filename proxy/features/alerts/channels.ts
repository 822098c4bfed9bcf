/**
 * Formats alert messages for each channel type. Names from a cluster are escaped, so they cannot become
 * markup or mentions.
 */
import { createHmac } from 'node:crypto';
import type { AlertChannel } from '../../config/config.ts';
import type { AlertMessage } from '../../wire/alerts.ts';

export type HttpRequest = { url: string; headers: Record<string, string>; body: string };

/** Whether the message passes the channel's filters. */
export const matchesChannel = (
  { levels, clusters, members }: AlertChannel,
  { alert }: AlertMessage,
): boolean =>
  alert === null ||
  ((levels?.includes(alert.level) ?? true) &&
    (clusters?.includes(alert.cluster) ?? true) &&
    (members === null || alert.members.some((member) => members.includes(member))));

/** Every supported service accepts at least 2,000 characters. */
const MAX_TEXT_LENGTH = 1800;
const truncate = (text: string): string =>
  (text.length > MAX_TEXT_LENGTH ? `${text.slice(0, MAX_TEXT_LENGTH)}…` : text).toWellFormed();

export const plainText = ({ title, text, link }: AlertMessage): string =>
  [title, truncate(text), ...(link === null ? [] : [link])].join('\n');

/** Escapes all characters that could form Markdown, a link or a mention. */
const escapeMarkdown = (text: string): string =>
  text.replaceAll(/^-|[!-+./:-@[-`{-~]/g, '\\$&').replaceAll('@', '@\u200b');
const markdown = ({ title, text, link }: AlertMessage): string =>
  [
    `**${escapeMarkdown(title)}**`,
    escapeMarkdown(truncate(text)),
    ...(link === null ? [] : [`<${link}>`]),
  ].join('\n');

const escapeSlack = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');

export function buildChannelRequest({ type, url, secret }: AlertChannel, message: AlertMessage): HttpRequest {
  const json = (body: unknown, at = url): HttpRequest => {
    const { username, password, origin, pathname, search } = new URL(at);
    const credentials = Buffer.from(
      `${decodeURIComponent(username)}:${decodeURIComponent(password)}`,
    ).toString('base64');
    return {
      url: origin + pathname + search,
      headers: {
        'content-type': 'application/json',
        ...(username + password !== '' && { authorization: `Basic ${credentials}` }),
      },
      body: JSON.stringify(body),
    };
  };
  switch (type) {
    case 'slack':
      return json({ text: escapeSlack(plainText(message)), mrkdwn: false });
    case 'mattermost':
      return json({ text: markdown(message) });
    case 'discord':
      // Disable mentions and link previews (flag 4 is SUPPRESS_EMBEDS).
      return json({ content: markdown(message), allowed_mentions: { parse: [] }, flags: 4 });
    case 'ntfy': {
      const { title, text, link, alert } = message;
      const [, root = url, topic = ''] = /^(.*)\/([^/]+)\/?$/.exec(url) ?? [];
      const priority = alert?.level === 'critical' && message.kind === 'began' ? 5 : 3;
      return json(
        { topic, title, message: truncate(text), priority, ...(link !== null && { click: link }) },
        root,
      );
    }
    case 'alertmanager':
      return json([toAlertmanager(message)], `${url.replace(/\/$/, '')}/api/v2/alerts`);
    default: {
      const request = json(message);
      if (secret === null) return request;
      const signature = createHmac('sha256', secret).update(request.body).digest('hex');
      return { ...request, headers: { ...request.headers, 'x-rollcall-signature': `sha256=${signature}` } };
    }
  }
}

/**
 * Alertmanager resolves an alert without `endsAt` after a few minutes, so open alerts get an end far in the
 * future.
 */
const OPEN_ALERT_TTL_MS = 365 * 86_400_000;

function toAlertmanager({ id, kind, title, text, link, atMs, alert }: AlertMessage) {
  const beganAtMs = alert?.beganAtMs ?? atMs;
  // Test and delivery failure messages are never resolved, so they expire after an hour.
  const endsAtMs = alert === null ? atMs + 3_600_000 : (alert.endedAtMs ?? beganAtMs + OPEN_ALERT_TTL_MS);
  return {
    labels: {
      alertname: alert === null ? `Rollcall ${kind}` : 'Rollcall',
      ...(alert !== null && { cluster: alert.cluster, severity: alert.level }),
      id: alert?.id ?? id,
    },
    annotations: { summary: title, description: truncate(text) },
    startsAt: new Date(beganAtMs).toISOString(),
    endsAt: new Date(endsAtMs).toISOString(),
    ...(link !== null && { generatorURL: link }),
  };
}
