/** Calls `sendMessage` of the Telegram Bot API. */

import * as z from 'zod/mini';
import { type DeliveryError, explainStatus, retryable, toWaitMs } from '../delivery/errors.ts';
import type { HttpResponse } from '../delivery/http.ts';
import { type Format, endpointOf } from './format.ts';
import { plainText } from './text.ts';

const MAX_LENGTH = 4096;

const ErrorBody = z.object({
  description: z.optional(z.string()),
  parameters: z.optional(
    z.object({ retry_after: z.optional(z.number()), migrate_to_chat_id: z.optional(z.number()) }),
  ),
});

export const telegram: Format = ({ url, token, to, topic }, message, http) => {
  const text = plainText(message, MAX_LENGTH);
  const linkLength = message.link === null ? 0 : message.link.length + 1;
  return http({
    url: endpointOf(url, `/bot${token}/sendMessage`).href,
    body: JSON.stringify({
      chat_id: to[0],
      ...(topic !== null && { message_thread_id: topic }),
      text,
      // Telegram detects mentions, commands and links in plain text, but not in code.
      entities: [{ type: 'code', offset: 0, length: text.length - linkLength }],
      link_preview_options: { is_disabled: true },
    }),
    explain,
  });
};

function explain({ status, json }: HttpResponse): DeliveryError | null {
  const { description = '', parameters } = ErrorBody.safeParse(json).data ?? {};
  if (parameters?.retry_after !== undefined)
    return { ...explainStatus(429, ''), waitMs: toWaitMs(parameters.retry_after) };
  if (parameters?.migrate_to_chat_id !== undefined)
    return retryable(`the Telegram group has a new ID; set chat to ${parameters.migrate_to_chat_id}`);
  if (status === 401 || status === 404)
    return retryable(`HTTP status ${status}: Telegram rejected the bot token; check token`);
  // Only the description distinguishes an inaccessible topic or chat from an invalid message.
  if (/message thread not found|TOPIC_DELETED/i.test(description))
    return retryable(
      `HTTP status ${status}: the chat has no such topic; check topic, or remove it to post to the general topic`,
    );
  if (/TOPIC_CLOSED/i.test(description))
    return retryable(`HTTP status ${status}: the topic is closed; reopen it, or set topic to another one`);
  if (status === 403 || /chat not found|rights/i.test(description))
    return retryable(
      `HTTP status ${status}: the bot cannot post to the chat; check chat, and add the bot to it with permission to post`,
    );
  return null;
}
