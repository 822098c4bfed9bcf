/** Posts a title, followed by a colored embed, to a Discord webhook. */

import { z } from 'zod';
import { type DeliveryError, retryable } from '../delivery/errors.ts';
import type { HttpResponse } from '../delivery/http.ts';
import type { Format } from './format.ts';
import { LINK_LABEL, MAX_TITLE_LENGTH, escapeMarkdown, escapeToFit } from './text.ts';
import { colorOf } from './tone.ts';

const MAX_DESCRIPTION_LENGTH = 4096;

/** Source: https://discord.com/developers/docs/topics/opcodes-and-status-codes#json-json-error-codes */
const ThreadRequired = z.object({ code: z.literal(220_001) });

/** A forum returns status 400, which otherwise means that the message can never be delivered. */
const explain = ({ status, json }: HttpResponse): DeliveryError | null =>
  ThreadRequired.safeParse(json).success
    ? retryable(
        `HTTP status ${status}: a Discord forum accepts messages only in a post; create one, and add ?thread_id= and its ID to the URL`,
      )
    : null;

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
    explain,
  });
};
