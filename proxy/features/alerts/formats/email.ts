import { truncate } from '#core/domain/text/truncate.ts';
import { escapeHtml } from '#core/http/page/fallback-html.ts';
import type { Mail } from '../delivery/smtp.ts';
import { type OutgoingMessage, incidentIdOf } from './format.ts';
import { htmlOf } from './sections.ts';
import { LINK_LABEL, MAX_TITLE_LENGTH, escapeToFit, plainText } from './text.ts';
import { colorOf } from './tone.ts';

const MAX_LENGTH = 20_000;

const toMessageId = (id: string): string => `<${encodeURIComponent(id.toWellFormed())}@rollcall>`;

/** The Message-ID is the same on every retry. Later messages of an incident are replies to its first one. */
export function toMail(message: OutgoingMessage): Mail {
  const messageId = toMessageId(message.id);
  const root = message.alert === null ? messageId : toMessageId(`${incidentIdOf(message)}-began`);
  return {
    subject: truncate(message.title, MAX_TITLE_LENGTH),
    text: plainText(message, MAX_LENGTH),
    html: toHtml(message),
    messageId,
    ...(root !== messageId && { inReplyTo: root, references: root }),
    // Suppresses out-of-office replies (RFC 3834).
    headers: { 'Auto-Submitted': 'auto-generated' },
  };
}

/**
 * Uses a table and inline styles, because many mail clients drop other layout. Text and background colors
 * are left to the client, so that its dark mode works.
 */
function toHtml(message: OutgoingMessage): string {
  const { title, text, link, sections } = message;
  return [
    '<!DOCTYPE html>',
    '<html lang="en"><body>',
    '<table role="presentation" cellspacing="0" cellpadding="0"><tr>',
    `<td style="border-left:4px solid ${colorOf(message)};padding:4px 16px;font-family:sans-serif;line-height:1.5">`,
    `<h1 style="margin:0;font-size:18px">${escapeHtml(truncate(title, MAX_TITLE_LENGTH))}</h1>`,
    ...(sections === undefined
      ? [`<p style="margin:8px 0 0">${escapeToFit(text, MAX_LENGTH, escapeHtml)}</p>`]
      : htmlOf(sections)),
    ...(link === null
      ? []
      : [`<p style="margin:8px 0 0"><a href="${escapeHtml(link)}">${LINK_LABEL}</a></p>`]),
    '</td></tr></table>',
    '</body></html>',
  ].join('\n');
}
