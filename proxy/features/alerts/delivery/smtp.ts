import { hostname } from 'node:os';
import { domainToASCII } from 'node:url';
import type { SendMailOptions } from 'nodemailer';
import type { AlertChannel } from '#core/config/config.ts';
import { fieldOf } from '#core/outbound/connection-errors.ts';
import { err, ok } from '#core/util/result.ts';
import { attemptOf, describeFailures, isFailure } from '../recipients.ts';
import type { DeliveryResult } from './errors.ts';
import { explainSmtpError, moreTelling, mayRejectGreeting } from './smtp-errors.ts';

export type Mail = Pick<
  SendMailOptions,
  'subject' | 'text' | 'html' | 'messageId' | 'inReplyTo' | 'references' | 'headers'
>;

type MailOptions = { recipients: readonly string[]; timeoutMs: number };

/** Servers can ban a client for repeated rejections, so the name that last worked is tried first. */
const acceptedGreetings = new WeakMap<AlertChannel, string>();

/** Some servers reject a name without a domain, and others reject the loopback address that stands in for one. */
function greetingsOf(channel: AlertChannel): string[] {
  const configured = new URL(channel.url).searchParams.get('name');
  if (configured) return [configured];
  const host = hostname();
  const names = host.includes('.') ? [host] : [host, '[127.0.0.1]'];
  return names[1] === acceptedGreetings.get(channel) ? names.toReversed() : names;
}

export async function sendMail(
  channel: AlertChannel,
  mail: Mail,
  { recipients, timeoutMs }: MailOptions,
): Promise<DeliveryResult> {
  const errors = new Map<string, unknown>();
  let untried = recipients;
  for (const greeting of greetingsOf(channel)) {
    if (untried.length === 0) break;
    const refused = await transmit(channel, mail, greeting, { recipients: untried, timeoutMs });
    if (refused.size < untried.length) acceptedGreetings.set(channel, greeting);
    for (const address of untried) {
      if (refused.has(address)) errors.set(address, moreTelling(errors.get(address), refused.get(address)));
      else errors.delete(address);
    }
    untried = untried.filter((address) => mayRejectGreeting(refused.get(address)));
  }
  const byRecipient = new Map([...errors].map(([to, error]) => [to, explainSmtpError(error, channel)]));
  const failures = [...byRecipient].map(([to, error]) => attemptOf(to, error)).filter(isFailure);
  const reason = describeFailures(failures, channel);
  if (reason === null) return ok(undefined);
  return err({
    reason,
    waitMs: null,
    permanent: failures.every(({ state }) => state === 'failed'),
    byRecipient,
  });
}

/** Runs one SMTP transaction. Returns the library's error for each recipient that did not get the message. */
async function transmit(
  { url, login, caPem, from, to }: AlertChannel,
  mail: Mail,
  greeting: string,
  { recipients, timeoutMs }: MailOptions,
): Promise<Map<string, unknown>> {
  // Load nodemailer on demand, because only email channels need it.
  const { createTransport } = await import('nodemailer');
  let isContentSent = false;
  try {
    const transport = createTransport({
      url,
      name: greeting,
      ...(login !== null && { auth: { user: login.user, pass: login.password } }),
      ...(caPem !== null && { tls: { ca: caPem } }),
      connectionTimeout: timeoutMs,
      // Must expire before the other timeouts, because only this error indicates a wrong TLS mode.
      greetingTimeout: timeoutMs * 0.9,
      socketTimeout: timeoutMs,
      disableFileAccess: true,
      disableUrlAccess: true,
    });
    // The library reads the content only when the server has asked for it.
    transport.use('stream', ({ message }, done) => {
      message.processFunc((content) => content.once('end', () => (isContentSent = true)));
      done();
    });
    const envelope = { from: from?.address ?? '', to: [...recipients] };
    const { rejectedErrors = [] } = await transport
      .sendMail({ ...mail, to: [...to], from: from ?? '', envelope })
      .finally(() => transport.close());
    return byAddress(rejectedErrors, recipients);
  } catch (error) {
    if (isContentSent && error instanceof Error) Object.assign(error, { isContentSent });
    const rejections: unknown = error instanceof Error && Reflect.get(error, 'rejectedErrors');
    const own = byAddress(Array.isArray(rejections) ? rejections : [], recipients);
    return new Map(recipients.map((address) => [address, own.get(address) ?? error]));
  }
}

/** The library converts the domain of an address to lowercase or Punycode, and can quote its local part. */
function normalize(address: string): string {
  const [local = '', domain = ''] = address.split('@');
  return `${local.replaceAll(/["\\]/g, '')}@${domainToASCII(domain) || domain.toLowerCase()}`;
}

function byAddress(errors: readonly unknown[], recipients: readonly string[]): Map<string, unknown> {
  const known = new Map(errors.map((error) => [normalize(fieldOf(error, 'recipient')), error]));
  const refused = recipients.filter((address) => known.has(normalize(address)));
  return new Map(refused.map((address) => [address, known.get(normalize(address))]));
}
