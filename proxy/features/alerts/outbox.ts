/** One in-memory queue per channel. Messages are delivered in order and retried with exponential backoff. */
import { setTimeout as pause } from 'node:timers/promises';
import type { AlertMessage } from '../../wire/alerts.ts';
import type { AlertChannel } from '../../config/config.ts';
import type { Send } from './send.ts';

export type Outbox = {
  add(channel: string, message: AlertMessage): void;
  /** `problem` is the last delivery error, or null if the queue is empty or no attempt has failed. */
  stateOf(channel: string): { waiting: number; problem: string | null };
  /** A message in flight may still arrive, and is sent again after a restart. */
  stop(): void;
};

export type OutboxDeps = {
  channels: readonly AlertChannel[];
  send: Send;
  /** Called when a message was delivered or has expired. */
  onDone(channel: string, message: AlertMessage): void;
  /** Called once when a message is still undelivered after an hour. */
  onStuck(channel: string, message: AlertMessage, reason: string): void;
  now(): number;
  /** The delay before the first retry. */
  retryDelayMs: number;
};

const MAX_RETRY_DELAY_MS = 5 * 60_000;
const STUCK_MS = 60 * 60_000;
const MAX_MESSAGE_AGE_MS = 7 * 86_400_000;
/**
 * Retry for at least this long before discarding a message as expired. A clock jump can make every message
 * look expired, and the clock is usually corrected within this time.
 */
const MIN_RETRY_PERIOD_MS = 60 * 60_000;

type Queue = { waiting: AlertMessage[]; problem: string | null; isBusy: boolean };

export function createOutbox({ channels, send, onDone, onStuck, now, retryDelayMs }: OutboxDeps): Outbox {
  const queues = new Map(
    channels.map(({ name }): [string, Queue] => [name, { waiting: [], problem: null, isBusy: false }]),
  );
  const stopping = new AbortController();
  const { signal } = stopping;

  const drain = async (channel: AlertChannel, queue: Queue): Promise<void> => {
    let failures = 0;
    /** Use the monotonic clock, so that system clock changes do not affect the retry period. */
    let failingSinceMs = performance.now();
    let isReported = false;
    for (;;) {
      const [message] = queue.waiting;
      queue.isBusy = message !== undefined && !signal.aborted;
      if (message === undefined || signal.aborted) return;
      const sent = await send(channel, message, signal);
      const isExpired =
        now() - message.atMs > MAX_MESSAGE_AGE_MS &&
        performance.now() - failingSinceMs >= MIN_RETRY_PERIOD_MS;
      if (sent.ok || isExpired) {
        queue.waiting.shift();
        onDone(channel.name, message);
      }
      if (sent.ok) {
        queue.problem = null;
        failures = 0;
        failingSinceMs = performance.now();
        isReported = false;
        continue;
      }
      const { reason, waitMs } = sent.error;
      queue.problem = reason;
      if (!isReported && now() - message.atMs >= STUCK_MS) {
        isReported = true;
        onStuck(channel.name, message, reason);
      }
      const nextMs = waitMs ?? Math.min(retryDelayMs * 2 ** failures, MAX_RETRY_DELAY_MS);
      // `stop()` aborts this delay, and the loop then exits on its next iteration.
      await pause(nextMs, undefined, { signal }).catch(() => {});
      failures += 1;
    }
  };

  return {
    add(name, message) {
      const queue = queues.get(name);
      const channel = channels.find((each) => each.name === name);
      if (queue === undefined || channel === undefined) return;
      queue.waiting.push(message);
      if (!queue.isBusy) void drain(channel, queue);
    },
    stateOf(name) {
      const { waiting = [], problem = null } = queues.get(name) ?? {};
      return { waiting: waiting.length, problem };
    },
    stop: () => stopping.abort(),
  };
}
