/** Stores messages until they are delivered, and records the result of each attempt. */

import type { FastifyBaseLogger } from 'fastify';
import type { AlertChannel } from '#core/config/config.ts';
import type { StoredMessage } from '#core/history/stored/alert-records.ts';
import { destinationOf } from '#core/outbound/destination.ts';
import type { AlertMessage, ChannelState } from '#core/wire/alerts.ts';
import type { ChannelStatuses } from './channel-status.ts';
import { type DeliveryLog, QUEUED } from './delivery-log.ts';
import { decideFailureReport } from './failure-reports.ts';
import {
  deliveryStateOf,
  pendingRecipients,
  progressOf,
  shortfallsOf,
  withAttempts,
  withRepeat,
} from './message-progress.ts';
import { buildDiscardedMessage } from './messages.ts';
import { type Outbox, type OutboxDeps, createOutbox } from './queue/outbox.ts';
import { type Attempt, describeFailures, isFailure, recipientsOf } from './recipients.ts';
import type { RecordBuffer } from './record-buffer.ts';
import { deleted, messageKey, messageRecord } from './records.ts';
import type { Resender } from './resender.ts';
import type { Send } from './send.ts';

export type Dispatcher = {
  /** Takes the stored queue. While sending, it delivers the messages that it did not know. */
  load(stored: readonly StoredMessage[]): void;
  notify(queued: StoredMessage): void;
  /** Starts or stops sending. Only one of the proxies that share a database sends. */
  setSending(isSending: boolean): void;
  resendOpenAlerts(): void;
  stateOf(channel: AlertChannel): ChannelState;
  /** Whether messages are waiting, and the channel reaches none of its recipients. */
  isBlocked(channel: AlertChannel): boolean;
};

export type DispatcherDeps = {
  channels: readonly AlertChannel[];
  buffer: RecordBuffer;
  statuses: ChannelStatuses;
  deliveries: DeliveryLog;
  resender: Resender;
  /** Writes the buffer. Resolves after a short time even if the store hangs. */
  save(): Promise<unknown>;
  send: Send;
  validityOf: OutboxDeps['validityOf'];
  log: Pick<FastifyBaseLogger, 'error' | 'warn'>;
  now(): number;
  retryDelayMs: number;
};

export function createDispatcher(deps: DispatcherDeps): Dispatcher {
  const { channels, buffer, statuses, deliveries, resender, save, log, now } = deps;
  let waiting = new Map<string, StoredMessage>();
  let outbox: Outbox | null = null;

  const channelNamed = (name: string): AlertChannel | undefined =>
    channels.find((each) => each.name === name);
  const queueOf = ({ name }: AlertChannel): StoredMessage[] =>
    [...waiting.values()].filter(({ channel }) => channel === name);
  const submit = (channel: AlertChannel, queued: StoredMessage, stored?: Promise<unknown>): void => {
    const recipients = pendingRecipients(queued, channel);
    // The recipients that it was waiting for can have been removed from the configuration.
    if (recipients.length === 0) update(channel, queued);
    else
      outbox?.add(channel, queued.message, recipients, stored, (recipient) =>
        stored ? 'new' : progressOf(queued, recipient, now()),
      );
  };
  const enqueue = (queued: StoredMessage): void => {
    const channel = channelNamed(queued.channel);
    if (channel === undefined || waiting.has(messageKey(queued))) return;
    waiting.set(messageKey(queued), queued);
    buffer.put([messageRecord(queued)]);
    deliveries.record(queued, QUEUED);
    submit(channel, queued, save());
  };
  const dequeue = (queued: StoredMessage): void => {
    waiting.delete(messageKey(queued));
    buffer.put([deleted(messageRecord(queued))]);
  };
  const reportToOthers = (name: string, report: AlertMessage): void => {
    for (const channel of channels)
      if (channel.name !== name) enqueue({ channel: channel.name, message: report });
  };
  const update = (channel: AlertChannel, queued: StoredMessage): void => {
    const isFinished = pendingRecipients(queued, channel).length === 0;
    if (isFinished) dequeue(queued);
    else {
      waiting.set(messageKey(queued), queued);
      buffer.put([messageRecord(queued)]);
    }
    const error = describeFailures(shortfallsOf(queued, channel), channel);
    deliveries.record(queued, deliveryStateOf(queued, error, isFinished ? now() : null));
  };
  const reportFailure = (
    channel: AlertChannel,
    { message, failures: earlier = [] }: StoredMessage,
    attempts: readonly Attempt[],
    lastFailedAtMs: number,
  ): void => {
    const { name } = channel;
    const outcome = {
      channel,
      message,
      attempts,
      earlier,
      lastFailedAtMs,
      queue: queueOf(channel),
      nowMs: now(),
    };
    const { reported, report } = decideFailureReport(statuses.get(name)?.reported ?? [], outcome);
    statuses.setReported(name, reported);
    if (report === null) return;
    log.error({ channel: name, reason: report.text }, 'alerts cannot be delivered to a channel');
    reportToOthers(name, report);
  };
  const onAttempt: OutboxDeps['onAttempt'] = (channel, message, attempts) => {
    const queued = waiting.get(messageKey({ channel: channel.name, message }));
    if (queued !== undefined) update(channel, withAttempts(queued, attempts, now()));
    if (!attempts.every(isFailure)) resender.onDelivered(channel, message);
    const discarded = attempts.filter(isFailure).filter(({ state }) => state === 'failed');
    const reason = describeFailures(discarded, channel);
    if (reason !== null) log.error({ channel: channel.name, reason }, 'a notification was not delivered');
    const lastFailedAtMs = statuses.get(channel.name)?.lastError?.atMs ?? 0;
    // A repeat does not end the failure of the earlier message that it follows.
    const isCorrection = (each: Attempt): boolean =>
      !isFailure(each) && each.isAhead === true && queued?.repeatTo?.includes(each.recipient) === true;
    statuses.record(
      channel,
      attempts.filter((each) => !isCorrection(each)),
    );
    if (queued !== undefined) reportFailure(channel, queued, attempts, lastFailedAtMs);
    void save();
  };
  const onRepeat: OutboxDeps['onRepeat'] = (channel, recipient, message, change) => {
    const queued = waiting.get(messageKey({ channel: channel.name, message }));
    if (queued !== undefined) update(channel, withRepeat(queued, recipient, change));
  };
  const onOutdated = ({ name }: AlertChannel, message: AlertMessage): void => {
    dequeue({ channel: name, message });
    void save();
  };

  const reassign = (name: string, orphans: readonly StoredMessage[]): void => {
    const successor = statuses.successorOf(name);
    const reason = 'the channel was removed from the configuration';
    for (const queued of orphans) {
      dequeue(queued);
      if (successor === undefined) deliveries.record(queued, deliveryStateOf(queued, reason, now()));
      else {
        deliveries.remove(queued);
        enqueue({ ...queued, channel: successor });
      }
    }
    const details = { channel: name, count: orphans.length };
    if (successor !== undefined)
      return log.warn({ ...details, to: successor }, 'queued notifications moved to the renamed channel');
    log.error(details, `queued notifications were discarded, because ${reason}`);
    if (orphans[0] !== undefined)
      reportToOthers(name, buildDiscardedMessage(orphans[0].message, name, reason, now()));
  };
  const deliver = (messages: readonly StoredMessage[]): void => {
    const orphans: StoredMessage[] = [];
    for (const queued of messages) {
      const channel = channelNamed(queued.channel);
      if (channel === undefined) orphans.push(queued);
      else submit(channel, queued);
    }
    for (const [name, group] of Map.groupBy(orphans, ({ channel }) => channel)) reassign(name, group);
  };

  return {
    load(stored) {
      if (outbox === null) waiting = new Map();
      const added = stored.filter((queued) => !waiting.has(messageKey(queued)));
      for (const queued of added) waiting.set(messageKey(queued), queued);
      if (outbox !== null) deliver(added);
    },
    notify: enqueue,
    setSending(isSending) {
      if (isSending === (outbox !== null)) return;
      outbox?.stop();
      outbox = isSending ? createOutbox({ ...deps, onAttempt, onOutdated, onRepeat }) : null;
      if (isSending) deliver([...waiting.values()]);
    },
    resendOpenAlerts() {
      if (outbox !== null) resender.resendDue(outbox);
    },
    stateOf(channel) {
      const { name, type } = channel;
      const {
        fingerprint: _fingerprint,
        reported: _reported,
        failures: _failures,
        ...status
      } = statuses.get(name) ?? { name };
      const count = queueOf(channel).length;
      const current = statuses.failuresOf(channel).filter(({ state }) => count > 0 || state === 'failed');
      const problem = describeFailures(current, channel);
      return { ...status, name, type, waiting: count, problem, destination: destinationOf(channel) };
    },
    isBlocked(channel) {
      const newest = [...waiting.values()].findLast((queued) => queued.channel === channel.name);
      // A channel that has accepted its newest message works, although it refuses an earlier one.
      const isWorking = (recipient: string): boolean =>
        !newest?.failures?.some((each) => each.recipient === recipient);
      if (newest === undefined || newest.repeatTo?.some(isWorking)) return false;
      return statuses.failuresOf(channel).length === recipientsOf(channel).length;
    },
  };
}
