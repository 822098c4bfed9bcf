/** Hands one message to one receiver, and says why it was not taken. Nothing is asked but the address in the settings. */
import type * as undici from 'undici';
import type { Channel } from '../../config/config.ts';
import { type Result, err, ok } from '../../result.ts';
import type { AlertMessage } from '../../wire/alerts.ts';
import { plainText, requestOf } from './channels.ts';

/** `reason`: never the address, which may be a secret. `waitMs`: what the receiver asked for; null: it did not. */
export type NotSent = { reason: string; waitMs: number | null };
/** `stopping`: gives up at once. */
export type Send = (
  channel: Channel,
  message: AlertMessage,
  stopping: AbortSignal,
) => Promise<Result<void, NotSent>>;

const PATIENCE_MS = 10_000;

/** It takes 16 MB, and only who has alerts sent needs it. */
const loadUndici = (): Promise<typeof undici> => import('undici');

/** Sends a GET and ignores the answer. Rejects where it can't be reached. */
export async function call(url: string): Promise<void> {
  const { request } = await loadUndici();
  const { body } = await request(url, { reset: true, signal: AbortSignal.timeout(PATIENCE_MS) });
  await body.dump();
}

/** `patienceMs`: how long it may take. */
export const send = async (
  channel: Channel,
  message: AlertMessage,
  stopping: AbortSignal,
  patienceMs = PATIENCE_MS,
): ReturnType<Send> => {
  try {
    if (channel.type === 'email') await sendMail(channel, message, patienceMs);
    else {
      const { request } = await loadUndici();
      const { url, ...asked } = requestOf(channel, message);
      const signal = AbortSignal.any([stopping, AbortSignal.timeout(patienceMs)]);
      // Where an answer leads elsewhere, that is not followed.
      const { statusCode, headers, body } = await request(url, {
        method: 'POST',
        reset: true,
        ...asked,
        signal,
      });
      await body.dump({ limit: 65_536, signal });
      if (statusCode < 200 || statusCode > 299)
        return err({ reason: `it answers ${statusCode}`, waitMs: secondsIn(headers['retry-after']) });
    }
    return ok(undefined);
  } catch (error) {
    return err({ reason: reasonOf(error), waitMs: null });
  }
};

async function sendMail(
  { url, to, from }: Channel,
  message: AlertMessage,
  patienceMs: number,
): Promise<void> {
  const timeouts = {
    connectionTimeout: patienceMs,
    greetingTimeout: patienceMs,
    socketTimeout: patienceMs,
  };
  // Only who has mail sent needs it.
  const { createTransport } = await import('nodemailer');
  const transport = createTransport({ url, ...timeouts, disableFileAccess: true, disableUrlAccess: true });
  try {
    const messageId = `<${message.id}@rollcall>`;
    await transport.sendMail({ to, from, subject: message.title, text: plainText(message), messageId });
  } finally {
    transport.close();
  }
}

/** An hour at most: a receiver may say anything. */
function secondsIn(header: string | string[] | undefined): number | null {
  const seconds = Number(header);
  return Number.isFinite(seconds) && seconds > 0 ? Math.min(seconds, 3600) * 1000 : null;
}

/** By code alone: texts may repeat the address. */
function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return 'it failed';
  if (error.name === 'TimeoutError') return 'it does not answer';
  const code = 'code' in error && typeof error.code === 'string' ? error.code : error.name;
  const answer =
    'responseCode' in error && typeof error.responseCode === 'number' ? ` ${error.responseCode}` : '';
  return `it can't be reached: ${code}${answer}`;
}
