/** Posts to an incoming webhook of Mattermost. Its search skips attachments, so the message is the post's text. */

import type { Format } from './format.ts';
import { LINK_LABEL, MAX_TITLE_LENGTH, escapeToFit } from './text.ts';
import { type MessageTone, colorOf, toneOf } from './tone.ts';

/** The limit of a post's text is 16,383 characters. */
const MAX_TEXT_LENGTH = 16_000;

const LABELS: Record<MessageTone, string> = {
  critical: 'Critical',
  warning: 'Warning',
  resolved: 'Resolved',
  neutral: 'Notice',
};

/** Mattermost removes a backslash only before these characters, and before a few that are harmless inside a line. */
const MARKUP = /\\(?!\w)|[`*_~|#>[\]]|^[-+]|(?<=^\d+)\./gm;
/** Mentions, links, emoji and entities have no escape, so a zero-width space breaks them. */
const ACTIVE = /[@<]|&(?=#?\w+;)|:(?=\/\/|[a-z+][\w+-]*:)|\b(?:www\d*|mailto|tel)(?=[.:])/gi;

/** Nothing keeps a pair of dollar signs from forming a formula, so they become fullwidth. */
const escape = (text: string): string =>
  text.replaceAll('$', '\uff04').replaceAll(ACTIVE, '$&\u200b').replaceAll(MARKUP, '\\$&');

export const mattermost: Format = ({ url }, message, http) => {
  const { title, text, link } = message;
  const attachment = {
    color: colorOf(message),
    ...(link === null ? { title: LABELS[toneOf(message)] } : { title: LINK_LABEL, title_link: link }),
  };
  const post = `**${escapeToFit(title, MAX_TITLE_LENGTH, escape)}**\n${escapeToFit(text, MAX_TEXT_LENGTH, escape)}`;
  return http({ url, body: JSON.stringify({ text: post, attachments: [attachment] }) });
};
