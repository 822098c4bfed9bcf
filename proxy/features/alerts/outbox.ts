/** One in-memory queue per channel. Messages are delivered in order and retried with exponential backoff. */
import { setTimeout as pause } from 'node:timers/promises';
import type { AlertChannel } from '../../core/config/config.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../core/domain/time.ts';
import type { AlertMessage } from '../../core/wire/alerts.ts';
import type { Validity } from './model/announcements.ts';
import type { Send } from './send.ts';

export type Outbox = {
  /** Delivery starts when `stored` resolves. */
  add(channel: AlertChannel, message: AlertMessage, stored?: Promise<unknown>): void;
  /** Runs `work` in place of a delivery. Returns false, without running it, if the channel is busy. */
  runIfIdle(channel: AlertChannel, work: (signal: AbortSignal) => Promise<void>): boolean;
  /** A message in flight may still arrive, and is sent again after a restart. */
  stop(): void;
};

/** After `retry`, the message stays in the queue. After `failed`, it was rejected for good or has expired. */
export type Attempt = { state: 'delivered' } | { state: 'retry' | 'failed'; reason: string };

export type OutboxDeps = {
  send: Send;
  /** Asked immediately before each attempt. Later messages overtake an unconfirmed one. */
  validityOf(message: AlertMessage): Validity;
  onOutdated(channel: AlertChannel, message: AlertMessage): void;
  onAttempt(channel: AlertChannel, message: AlertMessage, attempt: Attempt): void;
  /** Called once between two deliveries, when a message has failed or is still undelivered after an hour. */
  onStuck(channel: AlertChannel, message: AlertMessage, attempt: Attempt & { reason: string }): void;
  now(): number;
  /** The delay before the first retry. */
  retryDelayMs: number;
};

const MAX_RETRY_DELAY_MS = 5 * MINUTE_MS;
const STUCK_MS = HOUR_MS;
const MAX_MESSAGE_AGE_MS = 7 * DAY_MS;
/**
 * Retry for at least this long before discarding a message as expired. A clock jump can make every message
 * look expired, and the clock is usually corrected within this time.
 */
const MIN_RETRY_PERIOD_MS = HOUR_MS;

type Queue = {
  waiting: { message: AlertMessage; stored: Promise<unknown> | undefined }[];
  isBusy: boolean;
  isReported: boolean;
};

export function createOutbox(deps: OutboxDeps): Outbox {
  const { send, validityOf, onOutdated, onAttempt, onStuck, now, retryDelayMs } = deps;
  const queues = new Map<string, Queue>();
  const stopping = new AbortController();
  const { signal } = stopping;

  const queueOf = ({ name }: AlertChannel): Queue => {
    const queue = queues.get(name) ?? { waiting: [], isBusy: false, isReported: false };
    queues.set(name, queue);
    return queue;
  };
  const drain = async (channel: AlertChannel, queue: Queue): Promise<void> => {
    let failures = 0;
    /** Use the monotonic clock, so that system clock changes do not affect the retry period. */
    let failingSinceMs = performance.now();
    for (;;) {
      const [next] = queue.waiting;
      queue.isBusy = next !== undefined;
      if (next === undefined) return;
      const { message } = next;
      await next.stored;
      if (signal.aborted) return;
      const validity = validityOf(message);
      if (validity !== 'valid') {
        queue.waiting.shift();
        if (validity === 'outdated') onOutdated(channel, message);
        else {
          queue.waiting.push(next);
          await pause(retryDelayMs, undefined, { signal }).catch(() => {});
        }
        continue;
      }
      const sent = await send(channel, message, signal);
      if (sent.ok) {
        queue.waiting.shift();
        queue.isReported = false;
        [failures, failingSinceMs] = [0, performance.now()];
        onAttempt(channel, message, { state: 'delivered' });
        continue;
      }
      if (signal.aborted) return;
      const { reason, waitMs, permanent } = sent.error;
      const ageMs = now() - message.atMs;
      const isExpired =
        ageMs > MAX_MESSAGE_AGE_MS && performance.now() - failingSinceMs >= MIN_RETRY_PERIOD_MS;
      const attempt = { state: permanent || isExpired ? 'failed' : 'retry', reason } as const;
      if (attempt.state === 'failed') queue.waiting.shift();
      onAttempt(channel, message, attempt);
      if (!queue.isReported && (attempt.state === 'failed' || ageMs >= STUCK_MS)) {
        queue.isReported = true;
        onStuck(channel, message, attempt);
      }
      if (permanent) continue;
      const nextMs = waitMs ?? Math.min(retryDelayMs * 2 ** failures, MAX_RETRY_DELAY_MS);
      // `stop()` aborts this delay, and the loop then exits on its next iteration.
      await pause(nextMs, undefined, { signal }).catch(() => {});
      failures += 1;
    }
  };

  return {
    add(channel, message, stored) {
      const queue = queueOf(channel);
      queue.waiting.push({ message, stored });
      if (!queue.isBusy) void drain(channel, queue);
    },
    runIfIdle(channel, work) {
      const queue = queueOf(channel);
      if (queue.isBusy) return false;
      queue.isBusy = true;
      void work(signal).then(() => drain(channel, queue));
      return true;
    },
    stop: () => stopping.abort(),
  };
}
