/** Tells a reader that a message is not as fresh as its place in the channel suggests. */

import type { AlertChannel } from '#core/config/config.ts';
import { formatDuration } from '#core/domain/text/duration.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { AlertMessage } from '#core/wire/alerts.ts';

/** The other types track alerts by their IDs, and get the times as fields. */
export const isReadByPeople = ({ type }: Pick<AlertChannel, 'type'>): boolean =>
  type !== 'webhook' && type !== 'pagerduty' && type !== 'alertmanager';

/** The note comes first, because long text is cut at its end. */
export function withDeliveryNote(
  channel: Pick<AlertChannel, 'type'>,
  message: AlertMessage,
  isRepeat: boolean,
  nowMs: number,
): AlertMessage {
  const ageMs = Math.max(0, nowMs - message.atMs);
  if (!isReadByPeople(channel) || (!isRepeat && ageMs <= MINUTE_MS)) return message;
  const note = isRepeat
    ? `This message from ${formatDuration(ageMs)} ago is repeated to keep the order.`
    : `This message was delayed by ${formatDuration(ageMs)}.`;
  return { ...message, text: `${note} ${message.text}` };
}
