/** Delivers the queued messages of every recipient. No recipient waits for another. */

import type { AlertChannel } from '../../core/config/config.ts';
import { HOUR_MS } from '../../core/domain/time.ts';
import type { AlertMessage } from '../../core/wire/alerts.ts';
import type { Validity } from './model/announcements.ts';
import { RecipientQueue } from './recipient-queue.ts';
import { type Attempt, type FailedAttempt, errorFor, isFailure, recipientsOf } from './recipients.ts';
import type { Send } from './send.ts';

export type Outbox = {
  /** Delivery starts when `stored` resolves. The recipients in `repeatTo` got it ahead of an earlier message. */
  add(
    channel: AlertChannel,
    message: AlertMessage,
    recipients: readonly string[],
    stored?: Promise<unknown>,
    repeatTo?: readonly string[],
  ): void;
  /** Runs `work` in place of a delivery. Returns false, without running it, if the channel is busy. */
  runIfIdle(channel: AlertChannel, work: (signal: AbortSignal) => Promise<void>): boolean;
  /** A message in flight may still arrive, and is sent again after a restart. */
  stop(): void;
};

export type OutboxDeps = {
  send: Send;
  /** Asked immediately before each attempt. Later messages overtake an unconfirmed one. */
  validityOf(message: AlertMessage): Validity;
  onOutdated(channel: AlertChannel, message: AlertMessage): void;
  /** Called when a message that was delivered ahead of an earlier one no longer has to be repeated. */
  onReleased?(channel: AlertChannel, message: AlertMessage, recipient: string): void;
  onAttempt(channel: AlertChannel, message: AlertMessage, attempts: readonly Attempt[]): void;
  /**
   * Called once between two deliveries to a recipient, when a message has failed or is still undelivered after an
   * hour.
   */
  onStuck(channel: AlertChannel, message: AlertMessage, failures: readonly FailedAttempt[]): void;
  now(): number;
  /** The delay before the first retry. */
  retryDelayMs: number;
};

const STUCK_MS = HOUR_MS;

type Lane = {
  queue: RecipientQueue;
  activity: { kind: 'idle' | 'sending' } | { kind: 'pausing'; timer: NodeJS.Timeout };
  /** What the last attempt failed on. `channel` is anything but the recipient's own address. */
  failure: 'address' | 'channel' | null;
  isReported: boolean;
  /** The last failure that was reported. It is not news again after each message that overtakes it. */
  lastReport?: string;
};

export function createOutbox(deps: OutboxDeps): Outbox {
  const { send, validityOf, onOutdated, onAttempt, onStuck, now, retryDelayMs } = deps;
  const lanes = new Map<string, Lane[]>();
  const stopping = new AbortController();
  const { signal } = stopping;

  const lanesOf = (channel: AlertChannel): Lane[] => {
    const own =
      lanes.get(channel.name) ??
      recipientsOf(channel).map((recipient): Lane => ({
        queue: new RecipientQueue(recipient, retryDelayMs, (message) =>
          deps.onReleased?.(channel, message, recipient),
        ),
        activity: { kind: 'idle' },
        failure: null,
        isReported: false,
      }));
    lanes.set(channel.name, own);
    return own;
  };
  const wake = (lane: Lane): void => {
    if (lane.activity.kind === 'pausing') clearTimeout(lane.activity.timer);
    lane.activity = { kind: 'idle' };
  };
  const release = (channel: AlertChannel, lane: Lane, delayMs: number): void => {
    if (delayMs === 0) return wake(lane);
    const timer = setTimeout(() => {
      wake(lane);
      // Separate retries would each log in, and servers lock an account after a few failed logins.
      if (lane.failure === 'channel')
        for (const other of lanesOf(channel))
          if (other.failure === 'channel' && other.activity.kind === 'pausing') wake(other);
      startDue(channel);
    }, delayMs);
    lane.activity = { kind: 'pausing', timer };
  };
  const report = (channel: AlertChannel, message: AlertMessage, attempts: readonly Attempt[]): void => {
    onAttempt(channel, message, attempts);
    const isOld = now() - message.atMs >= STUCK_MS;
    const stuck = lanesOf(channel).flatMap((lane) => {
      const attempt = attempts.find(({ recipient }) => recipient === lane.queue.recipient);
      if (attempt?.state === 'delivered') lane.isReported = false;
      if (attempt === undefined || !isFailure(attempt) || lane.isReported) return [];
      const key = `${message.id} ${attempt.state} ${attempt.reason}`;
      lane.isReported = (attempt.state === 'failed' || isOld) && key !== lane.lastReport;
      if (lane.isReported) lane.lastReport = key;
      return lane.isReported ? attempt : [];
    });
    if (stuck.length === 0) return;
    // A failure of the server is reported once, even if its recipients wait for different messages.
    if (!stuck.some(({ isAboutAddress }) => isAboutAddress))
      for (const lane of lanesOf(channel)) lane.isReported ||= lane.failure !== null;
    onStuck(channel, message, stuck);
  };
  const deliver = async (channel: AlertChannel, group: readonly Lane[]): Promise<void> => {
    const next = group[0]?.queue.next;
    if (next === undefined) return;
    const { message, stored } = next;
    for (const lane of group) lane.activity = { kind: 'sending' };
    await stored;
    if (signal.aborted) return;
    const validity = validityOf(message);
    if (validity !== 'valid') {
      for (const lane of group) {
        lane.failure = null;
        const delayMs = lane.queue.skip();
        if (validity === 'unconfirmed') lane.queue.add(message, stored);
        release(channel, lane, Math.max(delayMs, validity === 'unconfirmed' ? retryDelayMs : 0));
      }
      if (validity === 'outdated') onOutdated(channel, message);
      return startDue(channel);
    }
    const recipients = group.map(({ queue }) => queue.recipient);
    const sent = await send(channel, message, signal, { recipients });
    const attempts = group.flatMap((lane) => {
      const error = errorFor(lane.queue.recipient, sent.ok ? null : sent.error);
      // A request that `stop()` has ended is no failure of the channel.
      if (signal.aborted && error !== null) return [];
      lane.failure =
        error === null || error.permanent ? null : error.suspect === 'address' ? 'address' : 'channel';
      const step = lane.queue.settle(error, now());
      release(channel, lane, step.delayMs);
      return step.attempt;
    });
    if (attempts.length > 0) report(channel, message, attempts);
    startDue(channel);
  };
  /** Recipients share a request, except those whose own address was deferred. */
  const startDue = (channel: AlertChannel): void => {
    const due = lanesOf(channel).filter(({ activity }) => activity.kind === 'idle');
    const groups = Map.groupBy(due, ({ queue, failure }) =>
      failure === 'address' ? queue : queue.next?.message,
    );
    for (const group of groups.values()) void deliver(channel, group);
  };

  return {
    add(channel, message, recipients, stored, repeatTo = []) {
      for (const lane of lanesOf(channel).filter(({ queue }) => recipients.includes(queue.recipient))) {
        lane.queue.add(message, stored, repeatTo.includes(lane.queue.recipient));
        if (lane.activity.kind === 'pausing' && lane.queue.mayOvertake) wake(lane);
      }
      startDue(channel);
    },
    runIfIdle(channel, work) {
      const own = lanesOf(channel);
      const isFree = ({ activity: { kind }, queue }: Lane): boolean =>
        kind === 'idle' || (kind === 'pausing' && queue.mayOvertake);
      if (!own.every(isFree)) return false;
      own.forEach(wake);
      for (const lane of own) lane.activity = { kind: 'sending' };
      void work(signal).then(() => {
        own.forEach(wake);
        return startDue(channel);
      });
      return true;
    },
    stop() {
      stopping.abort();
      [...lanes.values()].flat().forEach(wake);
    },
  };
}
