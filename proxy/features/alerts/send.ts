/** Delivers one message to one channel. Only the configured URL is contacted. */
import type * as undici from 'undici';
import type { AlertChannel } from '../../config/config.ts';
import { type Result, err, ok } from '../../result.ts';
import type { AlertMessage } from '../../wire/alerts.ts';
import { plainText, buildChannelRequest } from './channels.ts';

/**
 * `reason` never contains the URL, which may be a secret. `waitMs` comes from the Retry-After header, and is
 * null without one. `permanent` means that the message must not be sent again.
 */
export type DeliveryError = { reason: string; waitMs: number | null; permanent: boolean };
export type Send = (
  channel: AlertChannel,
  message: AlertMessage,
  stopSignal: AbortSignal,
) => Promise<Result<void, DeliveryError>>;

const TIMEOUT_MS = 10_000;

/** undici is loaded on demand because it uses 16 MB of memory and only alert delivery needs it. */
const loadUndici = (): Promise<typeof undici> => import('undici');

/** Sends a GET request and discards the response. Rejects if the URL is unreachable. */
export async function pingUrl(url: string): Promise<void> {
  const { request } = await loadUndici();
  const { body } = await request(url, { reset: true, signal: AbortSignal.timeout(TIMEOUT_MS) });
  await body.dump();
}

export const send = async (
  channel: AlertChannel,
  message: AlertMessage,
  stopSignal: AbortSignal,
  timeoutMs = TIMEOUT_MS,
): ReturnType<Send> => {
  try {
    if (channel.type === 'email') await sendMail(channel, message, timeoutMs);
    else {
      const { request } = await loadUndici();
      const { url, ...options } = buildChannelRequest(channel, message);
      const signal = AbortSignal.any([stopSignal, AbortSignal.timeout(timeoutMs)]);
      // Redirects are not followed.
      const { statusCode, headers, body } = await request(url, {
        method: 'POST',
        reset: true,
        ...options,
        signal,
      });
      await body.dump({ limit: 65_536, signal });
      if (statusCode < 200 || statusCode > 299)
        return err({
          reason: `HTTP status ${statusCode}`,
          waitMs: parseRetryAfter(headers['retry-after']),
          permanent: [400, 413, 422].includes(statusCode),
        });
    }
    return ok(undefined);
  } catch (error) {
    return err({ reason: reasonOf(error), waitMs: null, permanent: false });
  }
};

async function sendMail(
  { url, to, from }: AlertChannel,
  message: AlertMessage,
  timeoutMs: number,
): Promise<void> {
  const timeouts = {
    connectionTimeout: timeoutMs,
    greetingTimeout: timeoutMs,
    socketTimeout: timeoutMs,
  };
  // Load nodemailer on demand, because only email channels need it.
  const { createTransport } = await import('nodemailer');
  const transport = createTransport({ url, ...timeouts, disableFileAccess: true, disableUrlAccess: true });
  try {
    const messageId = `<${message.id}@rollcall>`;
    await transport.sendMail({
      to: [...to],
      from: from ?? '',
      subject: message.title,
      text: plainText(message),
      messageId,
    });
  } finally {
    transport.close();
  }
}

/** Parses Retry-After into milliseconds, capped at one hour because the value is untrusted. */
function parseRetryAfter(header: string | string[] | undefined): number | null {
  const seconds = Number(header);
  return Number.isFinite(seconds) && seconds > 0 ? Math.min(seconds, 3600) * 1000 : null;
}

/** Describes an error by its code only, because error messages may contain the secret URL. */
function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return 'unknown error';
  if (error.name === 'TimeoutError') return 'the request timed out';
  const code = 'code' in error && typeof error.code === 'string' ? error.code : error.name;
  const smtpCode =
    'responseCode' in error && typeof error.responseCode === 'number' ? ` ${error.responseCode}` : '';
  return `connection failed: ${code}${smtpCode}`;
}

/** How often `resendOpenAlerts` must be called. */
export const RESEND_INTERVAL_MS = 60_000;

/** Whether the receiver drops open alerts unless they are sent again. */
export const needsResend = ({ type }: AlertChannel): boolean => type === 'alertmanager';

/** Renews open alerts. `messages` has the channel's latest message of each open incident. */
export async function resendOpenAlerts(
  channel: AlertChannel,
  messages: readonly AlertMessage[],
  stopSignal: AbortSignal,
): ReturnType<Send> {
  for (const message of messages) {
    const sent = await send(channel, message, stopSignal);
    if (!sent.ok) return sent;
  }
  return ok(undefined);
}
