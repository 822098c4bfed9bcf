/** Repeats open incidents to Alertmanager, which forgets alerts when it restarts or when they expire. */

import type { AlertChannel } from '#core/config/config.ts';
import type { StoredMessage } from '#core/history/stored/alert-records.ts';
import type { AlertMessage } from '#core/wire/alerts.ts';
import type { ChannelStatuses } from './channel-status.ts';
import type { Outbox } from './queue/outbox.ts';
import { attemptsOf } from './recipients.ts';
import type { RecordBuffer } from './record-buffer.ts';
import { deleted, firingRecord } from './records.ts';
import { RESEND_INTERVAL_MS, needsResend, type resendOpenAlerts } from './send.ts';

export type Resender = {
  load(stored: readonly StoredMessage[]): void;
  onDelivered(channel: AlertChannel, message: AlertMessage): void;
  rename(renames: ReadonlyMap<string, string>): void;
  resendDue(outbox: Outbox): void;
};

export type ResenderDeps = {
  channels: readonly AlertChannel[];
  buffer: RecordBuffer;
  statuses: ChannelStatuses;
  /** Takes the ID of an incident or an alert. */
  isOpen(id: string): boolean;
  resend: typeof resendOpenAlerts;
  now(): number;
};

export function createResender({ channels, buffer, statuses, isOpen, resend, now }: ResenderDeps): Resender {
  let firing = new Map<string, StoredMessage>();
  const lastResendMs = new Map<string, number>();

  const forget = (sent: StoredMessage): void => {
    const record = firingRecord(sent);
    if (firing.delete(record.id)) buffer.put([deleted(record)]);
  };
  const remember = (sent: StoredMessage): void => {
    const record = firingRecord(sent);
    firing.set(record.id, sent);
    buffer.put([record]);
  };
  const resendTo = async (channel: AlertChannel, signal: AbortSignal): Promise<boolean> => {
    for (const sent of [...firing.values()])
      if (!isOpen(sent.message.incident?.id ?? sent.message.alert?.id ?? '')) forget(sent);
    const open = [...firing.values()].flatMap((sent) => (sent.channel === channel.name ? sent.message : []));
    if (open.length === 0) return true;
    const sent = await resend(channel, open, signal);
    if (!signal.aborted) statuses.record(channel, attemptsOf(channel, sent));
    return sent.ok;
  };

  return {
    load(stored) {
      firing = new Map(stored.map((sent) => [firingRecord(sent).id, sent]));
    },
    onDelivered(channel, message) {
      if (!needsResend(channel) || (message.incident ?? message.alert) === null) return;
      const sent = { channel: channel.name, message };
      if (message.kind === 'ended') forget(sent);
      else remember(sent);
    },
    rename(renames) {
      for (const sent of [...firing.values()]) {
        const channel = renames.get(sent.channel);
        if (channel === undefined) continue;
        forget(sent);
        remember({ ...sent, channel });
      }
    },
    resendDue(outbox) {
      for (const channel of channels.filter(needsResend)) {
        // Use the absolute difference, so a clock that was set backwards does not let alerts expire.
        if (Math.abs(now() - (lastResendMs.get(channel.name) ?? 0)) < RESEND_INTERVAL_MS) continue;
        if (outbox.runIfIdle(channel, (signal) => resendTo(channel, signal)))
          lastResendMs.set(channel.name, now());
      }
    },
  };
}
