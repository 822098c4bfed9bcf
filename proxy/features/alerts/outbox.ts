/** One queue for each receiver: in order, and again until it is taken, with growing pauses. What waits is kept elsewhere. */
import { setTimeout as pause } from 'node:timers/promises';
import type { AlertMessage } from '../../wire/alerts.ts';
import type { Channel } from '../../config/config.ts';
import type { Send } from './send.ts';

export type Outbox = {
  add(channel: string, message: AlertMessage): void;
  /** `problem`: why the oldest that waits was not taken; null: that has not been tried, or nothing waits. */
  stateOf(channel: string): { waiting: number; problem: string | null };
  /** What is being sent at this moment may still arrive, and comes again after the next start. */
  stop(): void;
};

export type OutboxDeps = {
  channels: readonly Channel[];
  send: Send;
  /** It was taken, or is too old to be of use. */
  onDone(channel: string, message: AlertMessage): void;
  /** Told once, when a receiver has taken nothing for an hour although something waits. */
  onStuck(channel: string, message: AlertMessage, reason: string): void;
  now(): number;
  /** The first pause, ms. */
  pauseMs: number;
};

const LONGEST_PAUSE_MS = 5 * 60_000;
const STUCK_MS = 60 * 60_000;
const TOO_OLD_MS = 7 * 86_400_000;
/** A clock that has leapt makes anything look old, and is mostly right again by then. */
const TRIED_AT_LEAST_MS = 60 * 60_000;

type Queue = { waiting: AlertMessage[]; problem: string | null; isBusy: boolean };

export function createOutbox({ channels, send, onDone, onStuck, now, pauseMs }: OutboxDeps): Outbox {
  const queues = new Map(
    channels.map(({ name }): [string, Queue] => [name, { waiting: [], problem: null, isBusy: false }]),
  );
  const stopping = new AbortController();
  const { signal } = stopping;

  const work = async (channel: Channel, queue: Queue): Promise<void> => {
    let failures = 0;
    /** By a clock that nobody sets. */
    let failingSinceMs = performance.now();
    let isTold = false;
    for (;;) {
      const [message] = queue.waiting;
      queue.isBusy = message !== undefined && !signal.aborted;
      if (message === undefined || signal.aborted) return;
      const sent = await send(channel, message, signal);
      const isGivenUp =
        now() - message.atMs > TOO_OLD_MS && performance.now() - failingSinceMs >= TRIED_AT_LEAST_MS;
      if (sent.ok || isGivenUp) {
        queue.waiting.shift();
        onDone(channel.name, message);
      }
      if (sent.ok) {
        queue.problem = null;
        failures = 0;
        failingSinceMs = performance.now();
        isTold = false;
        continue;
      }
      const { reason, waitMs } = sent.error;
      queue.problem = reason;
      if (!isTold && now() - message.atMs >= STUCK_MS) {
        isTold = true;
        onStuck(channel.name, message, reason);
      }
      const nextMs = waitMs ?? Math.min(pauseMs * 2 ** failures, LONGEST_PAUSE_MS);
      // Cut short when this stops, which the next turn notices.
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
      if (!queue.isBusy) void work(channel, queue);
    },
    stateOf(name) {
      const { waiting = [], problem = null } = queues.get(name) ?? {};
      return { waiting: waiting.length, problem };
    },
    stop: () => stopping.abort(),
  };
}
