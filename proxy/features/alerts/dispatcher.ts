/** Stores messages until they are delivered, and records the result of each attempt. */
import type { FastifyBaseLogger } from 'fastify';
import type { AlertChannel } from '../../core/config/config.ts';
import type { StoredMessage } from '../../core/history/stored/alert-records.ts';
import type { AlertMessage, ChannelState } from '../../core/wire/alerts.ts';
import type { ChannelStatuses } from './channel-status.ts';
import type { DeliveryLog } from './delivery-log.ts';
import { destinationOf } from '../../core/outbound/destination.ts';
import { buildDiscardedMessage, buildUndeliveredMessage } from './messages.ts';
import { type Attempt, type Outbox, type OutboxDeps, createOutbox } from './outbox.ts';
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
  const enqueue = (queued: StoredMessage): void => {
    const channel = channelNamed(queued.channel);
    if (channel === undefined || waiting.has(messageKey(queued))) return;
    waiting.set(messageKey(queued), queued);
    buffer.put([messageRecord(queued)]);
    deliveries.record(queued, null);
    outbox?.add(channel, queued.message, save());
  };
  const dequeue = (queued: StoredMessage): void => {
    waiting.delete(messageKey(queued));
    buffer.put([deleted(messageRecord(queued))]);
  };
  const reportToOthers = (name: string, report: AlertMessage): void => {
    for (const channel of channels)
      if (channel.name !== name) enqueue({ channel: channel.name, message: report });
  };
  const onAttempt = (channel: AlertChannel, message: AlertMessage, attempt: Attempt): void => {
    const sent = { channel: channel.name, message };
    const queued = waiting.get(messageKey(sent)) ?? sent;
    if (attempt.state !== 'retry') dequeue(queued);
    if (attempt.state === 'delivered') resender.onDelivered(channel, message);
    if (attempt.state === 'failed')
      log.error({ channel: channel.name, reason: attempt.reason }, 'a notification was not delivered');
    statuses.record(channel, attempt);
    deliveries.record(queued, attempt);
    void save();
  };
  const onOutdated = ({ name }: AlertChannel, message: AlertMessage): void => {
    dequeue({ channel: name, message });
    void save();
  };
  const onStuck = ({ name }: AlertChannel, message: AlertMessage, attempt: Attempt & { reason: string }) => {
    const { state, reason } = attempt;
    if (state === 'retry') log.error({ channel: name, reason }, 'alerts cannot be delivered to a channel');
    // Two failing channels would otherwise report each other's reports.
    if (message.kind === 'undelivered') return;
    const build = state === 'retry' ? buildUndeliveredMessage : buildDiscardedMessage;
    reportToOthers(name, build(message, name, reason, now()));
  };

  const reassign = (name: string, orphans: readonly StoredMessage[]): void => {
    const successor = statuses.successorOf(name);
    const reason = 'the channel was removed from the configuration';
    for (const queued of orphans) {
      dequeue(queued);
      if (successor === undefined) deliveries.record(queued, { state: 'failed', reason });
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
      else outbox?.add(channel, queued.message);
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
      outbox = isSending ? createOutbox({ ...deps, onAttempt, onStuck, onOutdated }) : null;
      if (isSending) deliver([...waiting.values()]);
    },
    resendOpenAlerts() {
      if (outbox !== null) resender.resendDue(outbox);
    },
    stateOf(channel) {
      const { name, type } = channel;
      const { fingerprint: _fingerprint, ...status } = statuses.get(name) ?? { problem: null };
      const count = [...waiting.values()].filter((queued) => queued.channel === name).length;
      const problem = count === 0 ? null : status.problem;
      return { ...status, name, type, waiting: count, problem, destination: destinationOf(channel) };
    },
  };
}
