/** Sends the queued messages of each channel, one request at a time. Recipients share a request where they can. */

import type { AlertChannel } from '#core/config/config.ts';
import type { AlertMessage } from '#core/wire/alerts.ts';
import type { DeliveryError } from '../delivery/errors.ts';
import { isReadByPeople, withDeliveryNote } from '../formats/delivery-note.ts';
import type { Validity } from '../model/announcements.ts';
import { type Attempt, errorFor, recipientsOf } from '../recipients.ts';
import type { Send } from '../send.ts';
import { type OnRepeat, type Progress, wasAccepted } from './backlog.ts';
import { RecipientQueue, type Turn } from './recipient-queue.ts';

export type Outbox = {
  /** Delivery starts when `stored` resolves. `progressOf` restores a message after a restart. */
  add(
    channel: AlertChannel,
    message: AlertMessage,
    recipients: readonly string[],
    stored?: Promise<unknown>,
    progressOf?: (recipient: string) => Progress,
  ): void;
  /**
   * Runs `work` in place of a delivery. It resolves to whether its request succeeded. Returns false, without running
   * it, if the channel is busy or down.
   */
  runIfIdle(channel: AlertChannel, work: (signal: AbortSignal) => Promise<boolean>): boolean;
  /** A message in flight may still arrive, and is sent again after a restart. */
  stop(): void;
};

export type OutboxDeps = {
  send: Send;
  /** Asked immediately before each attempt. Later messages overtake an unconfirmed one. */
  validityOf(message: AlertMessage): Validity;
  onOutdated(channel: AlertChannel, message: AlertMessage): void;
  onRepeat?(channel: AlertChannel, recipient: string, ...change: Parameters<OnRepeat>): void;
  onAttempt(channel: AlertChannel, message: AlertMessage, attempts: readonly Attempt[]): void;
  now(): number;
  /** The delay before the first retry. */
  retryDelayMs: number;
};

type Lane = {
  queue: RecipientQueue;
  /** The server has deferred the address, which could fail a request that it shares with others. */
  isDeferred: boolean;
  /** When it was last part of a request, on the monotonic clock. */
  triedMs: number;
};

type ChannelQueue = {
  channel: AlertChannel;
  lanes: Lane[];
  isSending: boolean;
  timer: NodeJS.Timeout | undefined;
  /** How often in a row the work of `runIfIdle` has failed. */
  otherFailures: number;
  /** Whether that work has run since the last message was attempted. */
  hasOtherWorkRun: boolean;
};

type Due = { lane: Lane; turn: Turn };

/** Recipients whose pauses end within this share of the first delay are sent one mail. */
const SAME_TIME = 0.1;

/** Alertmanager's alerts have expired after this many renewals. Further ones keep to the pace of the retries. */
const MAX_OTHER_FAILURES = 5;

export function createOutbox(deps: OutboxDeps): Outbox {
  const { send, validityOf, onOutdated, onAttempt, now, retryDelayMs } = deps;
  const queues = new Map<string, ChannelQueue>();
  const stopping = new AbortController();
  const { signal } = stopping;

  const queueOf = (channel: AlertChannel): ChannelQueue => {
    const laneOf = (recipient: string): Lane => ({
      queue: new RecipientQueue({
        recipient,
        isReadByPeople: isReadByPeople(channel),
        retryDelayMs,
        onRepeat: (...change) => deps.onRepeat?.(channel, recipient, ...change),
      }),
      isDeferred: false,
      triedMs: 0,
    });
    const own = queues.get(channel.name) ?? {
      channel,
      lanes: recipientsOf(channel).map(laneOf),
      isSending: false,
      timer: undefined,
      otherFailures: 0,
      hasOtherWorkRun: false,
    };
    queues.set(channel.name, own);
    return own;
  };
  const turnsOf = ({ lanes }: ChannelQueue): Due[] =>
    lanes.flatMap((lane) => {
      const turn = lane.queue.next;
      return turn === undefined ? [] : { lane, turn };
    });
  const occupy = (own: ChannelQueue, work: () => Promise<void>): void => {
    clearTimeout(own.timer);
    own.isSending = true;
    void work().then(() => {
      own.isSending = false;
      return startDue(own);
    });
  };
  const startDue = (own: ChannelQueue): void => {
    if (own.isSending || signal.aborted) return;
    clearTimeout(own.timer);
    const turns = turnsOf(own);
    if (turns.length === 0) return;
    const delayMs = Math.min(...turns.map(({ turn }) => turn.dueMs)) - performance.now();
    if (delayMs > 0) return void (own.timer = setTimeout(() => startDue(own), Math.ceil(delayMs)));
    const due = turns.filter(({ turn }) => turn.dueMs <= performance.now() + SAME_TIME * retryDelayMs);
    occupy(own, () => deliver(own, groupOf(due)));
  };
  /** Returns the message to the end of the queues as soon as its validity is known. */
  const defer = (own: ChannelQueue, group: readonly Due[], message: AlertMessage): void => {
    if (signal.aborted) return;
    if (validityOf(message) === 'unconfirmed')
      return void setTimeout(() => defer(own, group, message), retryDelayMs).unref();
    for (const { lane } of group) lane.queue.add(message, undefined);
    startDue(own);
  };
  const deliver = async (own: ChannelQueue, group: readonly Due[]): Promise<void> => {
    const { channel } = own;
    const [first] = group;
    if (first === undefined) return;
    const { entry } = first.turn;
    const { message } = entry;
    await entry.stored;
    if (signal.aborted) return;
    const validity = validityOf(message);
    if (validity !== 'valid') {
      for (const { lane, turn } of group) lane.queue.skip(turn);
      return validity === 'outdated' ? onOutdated(channel, message) : defer(own, group, message);
    }
    const startedMs = performance.now();
    const recipients = group.map(({ lane }) => lane.queue.recipient);
    // Other receivers could take a new ID for a new alert.
    const id = channel.type === 'webhook' ? first.lane.queue.uniqueIdOf(first.turn) : message.id;
    const noted = withDeliveryNote(channel, { ...message, id }, wasAccepted(entry), now());
    const sent = await send(channel, noted, signal, { recipients });
    own.hasOtherWorkRun = false;
    for (const { lane } of group) lane.triedMs = startedMs;
    const results = group.map((due) => ({
      ...due,
      error: errorFor(due.lane.queue.recipient, sent.ok ? null : sent.error),
    }));
    // Servers lock an account after a few failed logins, so one failure counts for all recipients.
    const [shared] = results.every(({ error }) => isAboutServer(error)) ? results : [];
    const others = shared
      ? turnsOf(own).filter(({ lane }) => !recipients.includes(lane.queue.recipient))
      : [];
    const settled = [...results, ...others.map((due) => ({ ...due, error: shared?.error ?? null }))]
      // A request that `stop()` has ended is no failure of the channel.
      .filter(({ error }) => error === null || !signal.aborted)
      .map(({ lane, turn, error }) => {
        lane.isDeferred = error?.suspect === 'address' && !error.permanent;
        return { about: turn.entry.message, attempt: lane.queue.settle(turn, error, startedMs, now()) };
      });
    for (const [about, same] of Map.groupBy(settled, (each) => each.about))
      onAttempt(
        channel,
        about,
        same.map(({ attempt }) => attempt),
      );
  };

  return {
    add(channel, message, recipients, stored, progressOf) {
      const own = queueOf(channel);
      for (const { queue } of own.lanes)
        if (recipients.includes(queue.recipient)) queue.add(message, stored, progressOf?.(queue.recipient));
      // A stored queue is added message by message, and only the whole of it shows which ones were overtaken.
      queueMicrotask(() => startDue(own));
    },
    runIfIdle(channel, work) {
      const own = queueOf(channel);
      const isFailing =
        own.otherFailures >= MAX_OTHER_FAILURES && own.hasOtherWorkRun && turnsOf(own).length > 0;
      if (own.isSending || isFailing || own.lanes.some(({ queue }) => queue.isReceiverAway)) return false;
      occupy(own, async () => {
        own.otherFailures = (await work(signal)) ? 0 : own.otherFailures + 1;
        own.hasOtherWorkRun = true;
      });
      return true;
    },
    stop() {
      stopping.abort();
      for (const { timer } of queues.values()) clearTimeout(timer);
    },
  };
}

const isAboutServer = (error: DeliveryError | null): boolean =>
  error !== null && error.suspect === undefined && !error.permanent;

/** Chooses the recipients of the next request. Deferred addresses come last, and each has a request of its own. */
function groupOf(due: readonly Due[]): Due[] {
  const [first] = due.toSorted(
    (a, b) => Number(a.lane.isDeferred) - Number(b.lane.isDeferred) || a.lane.triedMs - b.lane.triedMs,
  );
  if (first === undefined || first.lane.isDeferred) return first ? [first] : [];
  const { entry } = first.turn;
  return due.filter(
    ({ lane, turn }) =>
      !lane.isDeferred &&
      turn.entry.message === entry.message &&
      wasAccepted(turn.entry) === wasAccepted(entry),
  );
}
