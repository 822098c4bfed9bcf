/** Posts a message attachment to an incoming webhook of Mattermost. */
import type { Format } from './format.ts';
import { MAX_TITLE_LENGTH, escapeMarkdown, escapeToFit } from './text.ts';
import { colorOf } from './tone.ts';

/** The limit of a post's text. */
const MAX_LENGTH = 16_383;
/** More than a notification shows. */
const MAX_FALLBACK_LENGTH = 1000;

/**
 * Breaks mentions and links with a zero-width space, for fields that would display a backslash. The server
 * turns `<!channel>` into a mention even in a title.
 */
const escapeInvisibly = (text: string): string => text.replaceAll(/[@<\]]/g, '$&\u200b');

export const mattermost: Format = ({ url }, message, http) => {
  const { title, text, link } = message;
  const attachment = {
    // Push and desktop notifications show this instead of the other fields.
    fallback: escapeToFit(`${title}\n${text}`, MAX_FALLBACK_LENGTH, escapeInvisibly),
    color: colorOf(message),
    // Mattermost reads a title as Markdown only if it has no link.
    title: escapeToFit(title, MAX_TITLE_LENGTH, link === null ? escapeMarkdown : escapeInvisibly),
    ...(link !== null && { title_link: link }),
    text: escapeToFit(text, MAX_LENGTH, escapeMarkdown),
  };
  return http({ url, body: JSON.stringify({ attachments: [attachment] }) });
};
