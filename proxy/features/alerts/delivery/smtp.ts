import type { SendMailOptions } from 'nodemailer';
import type { AlertChannel } from '../../../core/config/config.ts';
import { explainConnectionError, fieldOf } from '../../../core/outbound/connection-errors.ts';
import { err, ok } from '../../../core/util/result.ts';
import { type DeliveryError, type DeliveryResult, permanent, retryable } from './errors.ts';
import { hostname } from 'node:os';

export type Mail = Pick<
  SendMailOptions,
  'subject' | 'text' | 'html' | 'messageId' | 'inReplyTo' | 'references' | 'headers'
>;

/**
 * The recipients that still need a message which others have accepted, by its ID. A channel retries one message at a
 * time. After a restart, all recipients get it again.
 */
const deferred = new WeakMap<AlertChannel, { messageId: unknown; to: string[] }>();

export async function sendMail(
  channel: AlertChannel,
  mail: Mail,
  timeoutMs: number,
): Promise<DeliveryResult> {
  const { url, login, caPem, from } = channel;
  const retried = deferred.get(channel);
  const to = retried !== undefined && retried.messageId === mail.messageId ? retried.to : channel.to;
  // Load nodemailer on demand, because only email channels need it.
  const { createTransport } = await import('nodemailer');
  try {
    const transport = createTransport({
      url,
      // The library would replace a name without a domain by [127.0.0.1], which relays reject. The URL can override it.
      name: hostname(),
      ...(login !== null && { auth: { user: login.user, pass: login.password } }),
      ...(caPem !== null && { tls: { ca: caPem } }),
      connectionTimeout: timeoutMs,
      // Must expire before the other timeouts, because only this error indicates a wrong TLS mode.
      greetingTimeout: timeoutMs * 0.9,
      socketTimeout: timeoutMs,
      disableFileAccess: true,
      disableUrlAccess: true,
    });
    const { rejected, rejectedErrors = [] } = await transport
      .sendMail({ ...mail, to: [...to], from: from ?? '' })
      .finally(() => transport.close());
    deferred.delete(channel);
    if (rejected.length === 0) return ok(undefined);
    const later = rejectedErrors
      .filter((error) => Number(fieldOf(error, 'responseCode')) < 500)
      .map((error) => fieldOf(error, 'recipient'));
    if (later.length > 0) {
      deferred.set(channel, { messageId: mail.messageId, to: later });
      return err(
        retryable(
          `${new URL(url).host} deferred ${later.join(', ')}; check the server's log if this continues`,
        ),
      );
    }
    return err(
      permanent(
        `sent to ${to.length - rejected.length} of ${to.length} recipients, but the server rejected ${rejected.join(', ')}; check the addresses in to`,
      ),
    );
  } catch (error) {
    return err(explain(error, { ...channel, to }));
  }
}

function explain(error: unknown, { url, to, from }: AlertChannel): DeliveryError {
  const { host, protocol } = new URL(url);
  const [code, command] = [fieldOf(error, 'code'), fieldOf(error, 'command')];
  const status = Number(fieldOf(error, 'responseCode'));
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
    return retryable(
      `${host} rejected the greeting${detail}; add ?name=HOST to the URL, with a full host name that it accepts`,
    );
  if (status >= 400 && status < 500)
    return retryable(`${host} deferred the message${detail}; check the server's log if this continues`);
  if (status >= 500 && command === 'MAIL FROM')
    return retryable(
      `${host} rejected the sender ${from?.address}${detail}; set from to an address that it allows`,
    );
  if (status >= 500 && command === 'RCPT TO')
    return permanent(
      `${host} rejected ${to.join(', ')}${detail}; check the addresses in to, and set user and password if relaying requires a login`,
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
  return retryable(explainConnectionError(cause, host, protocol));
}
