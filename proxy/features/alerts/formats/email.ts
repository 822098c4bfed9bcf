import type { AlertMessage } from '../../../wire/alerts.ts';
import type { Mail } from '../delivery/smtp.ts';
import { incidentIdOf } from './format.ts';
import { MAX_TITLE_LENGTH, plainText, truncate } from './text.ts';

const MAX_LENGTH = 20_000;

const toMessageId = (id: string): string => `<${encodeURIComponent(id.toWellFormed())}@rollcall>`;

/** The Message-ID is the same on every retry. Later messages of an incident are replies to its first one. */
export function toMail(message: AlertMessage): Mail {
  const messageId = toMessageId(message.id);
  const root = message.alert === null ? messageId : toMessageId(`${incidentIdOf(message)}-began`);
  return {
    subject: truncate(message.title, MAX_TITLE_LENGTH),
    text: plainText(message, MAX_LENGTH),
    messageId,
    ...(root !== messageId && { inReplyTo: root, references: root }),
    // Suppresses out-of-office replies (RFC 3834).
    headers: { 'Auto-Submitted': 'auto-generated' },
  };
}
