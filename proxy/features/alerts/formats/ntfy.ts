import { truncate } from '#core/domain/text/truncate.ts';
import type { Format } from './format.ts';
import { MAX_TITLE_LENGTH } from './text.ts';

/** ntfy turns a message of more than 4,096 bytes into an attachment. */
const MAX_BYTES = 3800;
const PRIORITY = { default: 3, urgent: 5 };

export const ntfy: Format = (channel, { kind, title, text, link, alert }, http) => {
  // JSON is published to the root URL. The query is kept, because it can contain `auth`.
  const url = new URL(channel.url);
  const [, root = '/', topic = ''] = /^(.*)\/([^/]+)\/?$/.exec(url.pathname) ?? [];
  url.pathname = root;
  const isUrgent = alert?.level === 'critical' && kind !== 'ended' && kind !== 'acknowledged';
  return http({
    url: url.href,
    body: JSON.stringify({
      topic,
      title: truncate(title, MAX_TITLE_LENGTH),
      message: truncate(text, MAX_BYTES, (part) => Buffer.byteLength(JSON.stringify(part))),
      priority: isUrgent ? PRIORITY.urgent : PRIORITY.default,
      ...(link !== null && { click: link }),
    }),
  });
};
