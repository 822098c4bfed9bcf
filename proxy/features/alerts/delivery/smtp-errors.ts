/** Interprets the errors of nodemailer. */

import type { AlertChannel } from '#core/config/config.ts';
import { explainConnectionError, fieldOf } from '#core/outbound/connection-errors.ts';
import { type DeliveryError, permanent, retryable } from './errors.ts';

/** The commands at which a server can reject the greeting, in their order. By default, Postfix waits for the last. */
const ENVELOPE_COMMANDS = ['EHLO', 'HELO', 'MAIL FROM', 'RCPT TO'];

/** The enhanced status codes X.1.X and X.2.X concern the address and the mailbox (RFC 3463). */
const ABOUT_MAILBOX = /^\d{3}[ -][45]\.[12]\./;

/** A disabled or full mailbox. Some servers report it only after the content, and then for all recipients. */
const MAILBOX_UNAVAILABLE = /^(?:\d{3}[ -]4\.2\.[12]\b|45[02][ -](?!4\.))/;

const statusOf = (error: unknown): number => Number(fieldOf(error, 'responseCode'));

/** No status code is reserved for this, so only another greeting can tell. */
export const mayRejectGreeting = (error: unknown): boolean =>
  statusOf(error) >= 400 &&
  ENVELOPE_COMMANDS.includes(fieldOf(error, 'command')) &&
  !ABOUT_MAILBOX.test(fieldOf(error, 'response'));

/** Of the errors after two greetings, returns the one that is less likely to be about the greeting. */
export function moreTelling(first: unknown, second: unknown): unknown {
  if (first === undefined || !mayRejectGreeting(second)) return second;
  const progressOf = (error: unknown): number => ENVELOPE_COMMANDS.indexOf(fieldOf(error, 'command'));
  // At the same command, a deferral wins, so that the message is kept.
  const order = progressOf(second) - progressOf(first) || statusOf(first) - statusOf(second);
  return order > 0 || isIncompleteName(first) ? second : first;
}

/** Postfix uses this code for a name without a domain, in the greeting or in an address. */
const isIncompleteName = (error: unknown): boolean =>
  statusOf(error) === 504 && fieldOf(error, 'command') === 'RCPT TO';

const GREETING_FIX = 'add ?name=HOST to the URL, with a full host name that it accepts';

function explainAddress(error: unknown, host: string, detail: string): DeliveryError {
  if (isIncompleteName(error))
    return retryable(
      `${host} rejected the greeting or an address without a domain${detail}; ${GREETING_FIX}`,
    );
  return statusOf(error) < 500
    ? retryable(
        `${host} deferred the address${detail}; check the mailbox and the server's log if this continues`,
      )
    : permanent(
        `${host} rejected the address${detail}; check the addresses in to, and set user and password if relaying requires a login`,
      );
}

export function explainSmtpError(error: unknown, { url, from }: AlertChannel): DeliveryError {
  const { host, protocol } = new URL(url);
  const [code, command, status] = [fieldOf(error, 'code'), fieldOf(error, 'command'), statusOf(error)];
  const detail = status === 0 ? '' : ` (SMTP status ${status})`;
  if (status === 530 || status === 538)
    return retryable(
      `${host} requires authentication or TLS${detail}; set user and password, and use a port with TLS`,
    );
  if (code === 'EAUTH')
    return retryable(`authentication at ${host} failed${detail}; check user and password`);
  if (code === 'ETLS' && status !== 0)
    return retryable(
      `${host} rejected STARTTLS${detail}; use smtps:// and its TLS port, or enable STARTTLS on the server`,
    );
  if (status >= 400 && (command === 'EHLO' || command === 'HELO'))
    return retryable(`${host} rejected the greeting${detail}; ${GREETING_FIX}`);
  if (
    status >= 400 &&
    (command === 'RCPT TO' || (command === 'DATA' && MAILBOX_UNAVAILABLE.test(fieldOf(error, 'response'))))
  )
    return { ...explainAddress(error, host, detail), suspect: 'address' };
  if (status >= 400 && status < 500)
    return {
      ...retryable(`${host} deferred the message${detail}; check the server's log if this continues`),
      ...(command === 'DATA' && { suspect: 'message' }),
    };
  if (status >= 500 && command === 'MAIL FROM')
    return retryable(
      `${host} rejected the sender ${from?.address}${detail}; set from to an address that it allows`,
    );
  if (status >= 500 && command === 'DATA')
    return permanent(`${host} rejected the message${detail}; check the server's content and size rules`);
  if (status >= 500)
    return retryable(`${host} rejected the connection${detail}; allow this machine on the server`);
  if (fieldOf(error, 'timeoutType') === 'GREETING_TIMEOUT' && protocol === 'smtp:')
    return retryable(
      `${host} sent no SMTP greeting; if this port uses TLS, as 465 does, start the URL with smtps://`,
    );
  const cause = code === 'ESOCKET' || code === 'ETLS' ? fieldOf(error, 'originalCode') || code : code;
  const isUnanswered = error instanceof Error && 'isContentSent' in error;
  return {
    ...retryable(explainConnectionError(cause, host, protocol)),
    ...(isUnanswered && { suspect: 'message', isUnanswered }),
  };
}
