/** Delivers one message to one channel. Only the configured URL, or the forward proxy for it, is contacted. */

import { type AlertChannel, BEARER_TYPES } from '#core/config/config.ts';
import { loginOf } from '#core/config/options/channel-secrets.ts';
import { fieldOf } from '#core/outbound/connection-errors.ts';
import { basicAuthorization } from '#core/outbound/request.ts';
import { err, ok } from '#core/util/result.ts';
import type { AlertMessage } from '#core/wire/alerts.ts';
import { type DeliveryResult, retryable } from './delivery/errors.ts';
import { sendRequest } from './delivery/http.ts';
import { sendMail } from './delivery/smtp.ts';
import { alertmanager, renewAlerts } from './formats/alertmanager.ts';
import { discord } from './formats/discord.ts';
import { toMail } from './formats/email.ts';
import type { Format, HttpClient, OutgoingMessage } from './formats/format.ts';
import { mattermost } from './formats/mattermost.ts';
import { ntfy } from './formats/ntfy.ts';
import { pagerduty } from './formats/pagerduty.ts';
import { slack } from './formats/slack.ts';
import { teams } from './formats/teams.ts';
import { telegram } from './formats/telegram.ts';
import { webhook } from './formats/webhook.ts';

/** By default, all recipients of the channel get the message. */
type SendOptions = { recipients?: readonly string[]; timeoutMs?: number };

export type Send = (
  channel: AlertChannel,
  message: AlertMessage,
  stopSignal: AbortSignal,
  options?: SendOptions,
) => Promise<DeliveryResult>;

const TIMEOUT_MS = 10_000;

const FORMATS: Record<Exclude<AlertChannel['type'], 'email'>, Format> = {
  alertmanager,
  discord,
  mattermost,
  ntfy,
  pagerduty,
  slack,
  teams,
  telegram,
  webhook,
};

export async function send(
  channel: AlertChannel,
  message: OutgoingMessage,
  stopSignal: AbortSignal,
  { recipients = channel.to, timeoutMs = TIMEOUT_MS }: SendOptions = {},
): Promise<DeliveryResult> {
  try {
    if (channel.type === 'email') return await sendMail(channel, toMail(message), { recipients, timeoutMs });
    const sent = await FORMATS[channel.type](channel, message, clientOf(channel, stopSignal, timeoutMs));
    return sent.ok ? ok(undefined) : sent;
  } catch (error) {
    // An exception would otherwise stop the channel's queue.
    const reason = `the message could not be prepared (${fieldOf(error, 'name')}); report this as a bug`;
    return err({ ...retryable(reason), suspect: 'message' });
  }
}

function clientOf(
  { type, login, token, caPem }: AlertChannel,
  stopSignal: AbortSignal,
  timeoutMs: number,
): HttpClient {
  const authorization =
    token !== null && BEARER_TYPES.includes(type) ? `Bearer ${token}` : basicAuthorization(login);
  return (request) => sendRequest(request, { authorization, caPem, timeoutMs, stopSignal });
}

/** Sends a GET request. Rejects unless the status is 2xx, with a message that contains no secret. */
export async function pingUrl(url: string): Promise<void> {
  const authorization = basicAuthorization(loginOf(new URL(url)));
  const sent = await sendRequest({ url }, { authorization, caPem: null, timeoutMs: TIMEOUT_MS });
  if (!sent.ok) throw new Error(sent.error.reason);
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
): Promise<DeliveryResult> {
  if (messages.length === 0) return ok(undefined);
  const sent = await renewAlerts(channel, messages, clientOf(channel, stopSignal, TIMEOUT_MS));
  return sent.ok ? ok(undefined) : sent;
}
