/**
 * A fake clock for tests that poll a simulated cluster over real sockets. It advances only on request and
 * never while a response is in flight, so results do not depend on machine speed.
 */

import { setImmediate } from 'node:timers/promises';
import type { LxdClient } from '../core/lxd/client.ts';
import { isRelayed, resolveRelay } from '../core/lxd/relay.ts';
import type { Clock } from '../core/util/clock.ts';
import { err, ok } from '../core/util/result.ts';
import type { Sim } from '../sim/sim.ts';
import { fakeClock } from '../sim/testing/fake-clock.ts';

/**
 * This many requests per server are certain to be in flight. Additional ones may be waiting for a connection.
 */
const CONNECTIONS_PER_SERVER = 8;
/** Event loop turns needed for an event from a simulated cluster to arrive. */
const QUIET_TURNS = 4;
/** An upper bound for any wait, in fake or real time. */
const LONG_MS = 120_000;

export type TestTime = {
  clock: Clock;
  /** Pauses the clock while this cluster has responses in flight. */
  include(sim: Pick<Sim, 'unanswered'>): void;
  /** Wraps a client so that its timeouts use this clock. */
  through(client: LxdClient): LxdClient;
  /** Advances time until `check` passes. Rejects with its last error after `withinMs`. */
  until(check: () => void, withinMs?: number): Promise<void>;
  pass(ms: number): Promise<void>;
  /** Advances time until `work` settles. */
  during<T>(work: Promise<T>): Promise<T>;
};

export function startTime(): TestTime {
  const clock = fakeClock();
  const sims: Pick<Sim, 'unanswered'>[] = [];
  /** The number of pending requests per origin. */
  const open = new Map<string, number>();

  /** Counts a pending request and returns a function that marks it complete. */
  const trackRequest = (origin: string): (() => void) => {
    const count = (change: number): void => void open.set(origin, (open.get(origin) ?? 0) + change);
    count(1);
    let answered = false;
    return () => {
      if (!answered) count(-1);
      answered = true;
    };
  };
  const isOnItsWay = ([origin, count]: [string, number]): boolean =>
    Math.min(count, CONNECTIONS_PER_SERVER) > Math.max(0, ...sims.map((sim) => sim.unanswered(origin)));
  const settle = async (): Promise<void> => {
    let quietTurns = 0;
    while (quietTurns < QUIET_TURNS) {
      await setImmediate();
      quietTurns = [...open].some(isOnItsWay) ? 0 : quietTurns + 1;
    }
  };

  return {
    clock,
    include: (sim) => void sims.push(sim),
    through: (client) => ({
      ...client,
      async get(origin, path, { deadlineMs, signal, ...options }) {
        const late = new AbortController();
        const startedMs = clock.nowMs();
        const cancel = clock.setTimeout(() => late.abort(), deadlineMs);
        const answered = trackRequest(isRelayed(origin) ? resolveRelay(origin, path).origin : origin);
        const signals = signal === undefined ? [late.signal] : [late.signal, signal];
        const answer = await client.get(origin, path, {
          ...options,
          deadlineMs: LONG_MS,
          signal: AbortSignal.any(signals),
        });
        cancel();
        answered();
        if (answer.ok) return ok({ ...answer.value, ms: clock.nowMs() - startedMs });
        return late.signal.aborted
          ? err({
              ...answer.error,
              kind: 'timeout',
              message: `GET ${path}: no answer within ${deadlineMs} ms`,
            })
          : answer;
      },
      async fetchFingerprint(origin) {
        const answered = trackRequest(origin);
        const fingerprint = await client.fetchFingerprint(origin);
        answered();
        return fingerprint;
      },
      async fetchVerifiedFingerprint(origin, authority) {
        const answered = trackRequest(origin);
        const fingerprint = await client.fetchVerifiedFingerprint(origin, authority);
        answered();
        return fingerprint;
      },
      openEvents(origin, path) {
        const opened = client.openEvents(origin, path);
        const answered = trackRequest(origin);
        opened.socket.addEventListener('open', answered);
        opened.socket.addEventListener('close', answered);
        return opened;
      },
    }),
    async until(check, withinMs = LONG_MS) {
      const endMs = clock.nowMs() + withinMs;
      for (;;) {
        await settle();
        try {
          check();
          return;
        } catch (error) {
          if (clock.nowMs() >= endMs) throw error;
        }
        clock.step(endMs - clock.nowMs());
      }
    },
    async pass(ms) {
      const endMs = clock.nowMs() + ms;
      await settle();
      while (clock.nowMs() < endMs) {
        clock.step(endMs - clock.nowMs());
        await settle();
      }
    },
    async during(work) {
      let ended = false;
      const end = (): void => {
        ended = true;
      };
      void work.then(end, end);
      for (await settle(); !ended; await settle()) clock.step(LONG_MS);
      return work;
    },
  };
}
