/** Builds the messages that are about channels instead of incidents. */

import { randomUUID } from 'node:crypto';
import type { AlertChannel } from '#core/config/config.ts';
import { formatDuration } from '#core/domain/text/duration.ts';
import type { AlertMessage, AlertTestResponse } from '#core/wire/alerts.ts';
import type { DeliveryResult } from './delivery/errors.ts';
import type { Send } from './send.ts';

/** Reports a failing channel. `oldest` is its oldest undelivered message. */
export const buildUndeliveredMessage = (
  oldest: AlertMessage,
  channel: string,
  reason: string,
  atMs: number,
): AlertMessage => ({
  id: `${oldest.id}-${channel}`,
  kind: 'undelivered',
  atMs,
  title: `Alerts cannot be delivered to ${channel}`,
  text: `Delivery has been failing for ${formatDuration(atMs - oldest.atMs)}: ${reason}.`,
  link: null,
  alert: null,
});

/** Reports a message that will not be retried. It names no cluster, because every other channel gets it. */
export const buildDiscardedMessage = (
  discarded: AlertMessage,
  channel: string,
  reason: string,
  atMs: number,
): AlertMessage => ({
  ...buildUndeliveredMessage(discarded, channel, reason, atMs),
  text: `A notification was discarded: ${reason}.`,
});

/** Sends a test message to each channel and returns the results. */
export async function testChannels(
  channels: readonly AlertChannel[],
  send: Send,
  atMs: number,
  onResult?: (channel: AlertChannel, sent: DeliveryResult) => void,
): Promise<AlertTestResponse> {
  const text = 'This is a test. Rollcall alerts will be sent to this channel.';
  const message = {
    id: randomUUID(),
    kind: 'test',
    atMs,
    title: 'Rollcall test alert',
    text,
    link: null,
    alert: null,
  } as const;
  const tested = channels.map(async (channel) => {
    const sent = await send(channel, message, new AbortController().signal);
    onResult?.(channel, sent);
    return { name: channel.name, problem: sent.ok ? null : sent.error.reason };
  });
  return { channels: await Promise.all(tested) };
}
