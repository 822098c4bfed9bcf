/** Posts a header block, followed by an attachment, because only attachments can have a color. */

import type { Format } from './format.ts';
import { LINK_LABEL, escapeToFit, plainText } from './text.ts';
import { colorOf } from './tone.ts';

/** Slack recommends this limit, and truncates at 40,000 characters. */
const MAX_LENGTH = 4000;
/** Slack rejects a message with a longer block. */
const MAX_HEADER_LENGTH = 150;
const MAX_SECTION_LENGTH = 3000;

const escape = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');

const textBlock = (type: 'header' | 'section', text: string, limit: number): object => ({
  type,
  text: { type: 'plain_text', text: escapeToFit(text, limit, escape), emoji: false },
});

/** Not a button, because Slack reports the click on a button to the app, which a webhook cannot answer. */
const linkBlock = (link: string): object => ({
  type: 'section',
  text: { type: 'mrkdwn', text: `<${escape(link).replaceAll('|', '%7C')}|${LINK_LABEL}>`, verbatim: true },
});

export const slack: Format = ({ url }, message, http) => {
  const { title, text, link } = message;
  const details = [
    // Slack rejects an empty block.
    ...(text === '' ? [] : [textBlock('section', text, MAX_SECTION_LENGTH)]),
    ...(link === null ? [] : [linkBlock(link)]),
  ];
  return http({
    url,
    body: JSON.stringify({
      // With top-level blocks, Slack shows this only in notifications. Slack-compatible receivers post it.
      text: escape(plainText(message, MAX_LENGTH)),
      mrkdwn: false,
      blocks: [textBlock('header', title, MAX_HEADER_LENGTH)],
      ...(details.length > 0 && { attachments: [{ color: colorOf(message), blocks: details }] }),
      unfurl_links: false,
      unfurl_media: false,
    }),
  });
};
