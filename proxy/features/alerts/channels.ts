/** Where alerts go, and in which words each receiver takes them. Names from a cluster are text there, and never markup or a call to somebody. Pure. */
import { createHmac } from 'node:crypto';
import type { Channel } from '../../config/config.ts';
import type { AlertMessage } from '../../wire/alerts.ts';

export type HttpRequest = { url: string; headers: Record<string, string>; body: string };

/** Whether an alert is for this receiver. */
export const isFor = ({ levels, clusters, members }: Channel, { alert }: AlertMessage): boolean =>
  alert === null ||
  ((levels?.includes(alert.level) ?? true) &&
    (clusters?.includes(alert.cluster) ?? true) &&
    (members === null || alert.members.some((member) => members.includes(member))));

/** What they take is 2,000 characters at the least. */
const LONGEST = 1800;
const cut = (text: string): string =>
  (text.length > LONGEST ? `${text.slice(0, LONGEST)}…` : text).toWellFormed();

export const plainText = ({ title, text, link }: AlertMessage): string =>
  [title, cut(text), ...(link === null ? [] : [link])].join('\n');

/** Everything that could be Markdown, an address or a mention. */
const inMarkdown = (text: string): string =>
  text.replaceAll(/^-|[!-+./:-@[-`{-~]/g, '\\$&').replaceAll('@', '@\u200b');
const markdown = ({ title, text, link }: AlertMessage): string =>
  [`**${inMarkdown(title)}**`, inMarkdown(cut(text)), ...(link === null ? [] : [`<${link}>`])].join('\n');

const inSlack = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');

/** The request by which an HTTP receiver is told. */
export function requestOf({ type, url, secret }: Channel, message: AlertMessage): HttpRequest {
  const json = (body: unknown, at = url): HttpRequest => {
    const { username, password, origin, pathname, search } = new URL(at);
    const known = Buffer.from(`${decodeURIComponent(username)}:${decodeURIComponent(password)}`).toString(
      'base64',
    );
    return {
      url: origin + pathname + search,
      headers: {
        'content-type': 'application/json',
        ...(username + password !== '' && { authorization: `Basic ${known}` }),
      },
      body: JSON.stringify(body),
    };
  };
  switch (type) {
    case 'slack':
      return json({ text: inSlack(plainText(message)), mrkdwn: false });
    case 'mattermost':
      return json({ text: markdown(message) });
    case 'discord':
      // Nobody is called, and no page is shown that a name leads to.
      return json({ content: markdown(message), allowed_mentions: { parse: [] }, flags: 4 });
    case 'ntfy': {
      const { title, text, link, alert } = message;
      const [, root = url, topic = ''] = /^(.*)\/([^/]+)\/?$/.exec(url) ?? [];
      const priority = alert?.level === 'critical' && message.kind === 'began' ? 5 : 3;
      return json(
        { topic, title, message: cut(text), priority, ...(link !== null && { click: link }) },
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

/** What is not ended by us would be taken for over after some minutes, unless it says how long it goes on. */
const LONG_MS = 365 * 86_400_000;

function toAlertmanager({ id, kind, title, text, link, atMs, alert }: AlertMessage) {
  const beganAtMs = alert?.beganAtMs ?? atMs;
  // What is about no alert has no end that could be told.
  const endsAtMs = alert === null ? atMs + 3_600_000 : (alert.endedAtMs ?? beganAtMs + LONG_MS);
  return {
    labels: {
      alertname: alert === null ? `Rollcall ${kind}` : 'Rollcall',
      ...(alert !== null && { cluster: alert.cluster, severity: alert.level }),
      id: alert?.id ?? id,
    },
    annotations: { summary: title, description: cut(text) },
    startsAt: new Date(beganAtMs).toISOString(),
    endsAt: new Date(endsAtMs).toISOString(),
    ...(link !== null && { generatorURL: link }),
  };
}
