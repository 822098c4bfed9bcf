/** Posts a title, followed by a colored embed, to a Discord webhook. */

import type { Format } from './format.ts';
import { LINK_LABEL, MAX_TITLE_LENGTH, escapeMarkdown, escapeToFit } from './text.ts';
import { colorOf } from './tone.ts';

const MAX_DESCRIPTION_LENGTH = 4096;

export const discord: Format = (channel, message, http) => {
  const { title, text, link } = message;
  const url = new URL(channel.url);
  // Without `wait`, Discord reports success even if it does not save the message.
  url.searchParams.set('wait', 'true');
  // Not the embed's `url`: Discord rejects the whole message if that has a host without a domain.
  const tail = link === null ? '' : `\n[${LINK_LABEL}](<${link}>)`;
  const description = escapeToFit(text, MAX_DESCRIPTION_LENGTH - tail.length, escapeMarkdown) + tail;
  const color = Number.parseInt(colorOf(message).slice(1), 16);
  return http({
    url: url.href,
    body: JSON.stringify({
      // The title is not in the embed, because only `content` reliably appears in push notifications.
      content: `**${escapeToFit(title, MAX_TITLE_LENGTH, escapeMarkdown)}**`,
      // Discord rejects an empty embed.
      ...(description !== '' && { embeds: [{ description, color }] }),
      allowed_mentions: { parse: [] },
    }),
  });
};
