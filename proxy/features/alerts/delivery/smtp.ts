import type { SendMailOptions } from 'nodemailer';
import type { AlertChannel } from '../../../config/config.ts';
import { explainConnectionError, fieldOf } from '../../../outbound/connection-errors.ts';
import { err, ok } from '../../../util/result.ts';
import { type DeliveryError, type DeliveryResult, permanent, retryable } from './errors.ts';

export type Mail = Pick<
  SendMailOptions,
  'subject' | 'text' | 'html' | 'messageId' | 'inReplyTo' | 'references' | 'headers'
>;

export async function sendMail(
  channel: AlertChannel,
  mail: Mail,
  timeoutMs: number,
): Promise<DeliveryResult> {
  const { url, login, caPem, to, from } = channel;
  // Load nodemailer on demand, because only email channels need it.
  const { createTransport } = await import('nodemailer');
  try {
    const transport = createTransport({
      url,
      ...(login !== null && { auth: { user: login.user, pass: login.password } }),
      ...(caPem !== null && { tls: { ca: caPem } }),
      connectionTimeout: timeoutMs,
      // Must expire before the other timeouts, because only this error indicates a wrong TLS mode.
      greetingTimeout: timeoutMs * 0.9,
      socketTimeout: timeoutMs,
      disableFileAccess: true,
      disableUrlAccess: true,
    });
    const { rejected } = await transport
      .sendMail({ ...mail, to: [...to], from: from ?? '' })
      .finally(() => transport.close());
    if (rejected.length === 0) return ok(undefined);
    // A retry would send the message again to the recipients that accepted it.
    return err(
      permanent(
        `sent to ${to.length - rejected.length} of ${to.length} recipients, but the server rejected ${rejected.join(', ')}; check the addresses in to`,
      ),
    );
  } catch (error) {
    return err(explain(error, channel));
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
