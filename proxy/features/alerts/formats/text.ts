import { truncate } from '#core/domain/text/truncate.ts';
import type { OutgoingMessage } from './format.ts';

export const MAX_TITLE_LENGTH = 250;
export const LINK_LABEL = 'Open in Rollcall';

/** Joins the title, text and link in at most `limit` characters. The link is never shortened. */
export function plainText({ title, text, link }: OutgoingMessage, limit: number): string {
  const head = `${truncate(title, MAX_TITLE_LENGTH)}\n`;
  const tail = link === null ? '' : `\n${link}`;
  return head + truncate(text, limit - head.length - tail.length) + tail;
}

/** Escapes all characters that could form Markdown, a link or a mention. */
export const escapeMarkdown = (text: string): string =>
  text.replaceAll(/^-|[!-+./:-@[-`{-~]/gm, '\\$&').replaceAll('@', '@\u200b');

/** Escapes text and shortens it, so that the result has at most `limit` characters and no partial escape. */
export const escapeToFit = (text: string, limit: number, escape: (text: string) => string): string =>
  escape(truncate(text, limit, (part) => escape(part).length));
