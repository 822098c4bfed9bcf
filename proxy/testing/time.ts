/** Time for tests that poll a simulated cluster. It passes when a test lets it, and never while an answer is on its way,
 *  so that no machine is too slow. The sockets are real. */
import { setImmediate } from 'node:timers/promises';
import type { Clock } from '../clock.ts';
import type { LxdClient } from '../lxd/client.ts';
import { err, ok } from '../result.ts';
import { fakeClock } from '../sim/testing/fake-clock.ts';
import type { Sim } from '../sim/sim.ts';

/** So many requests to a server are under way for certain; what is asked besides may wait for a connection. */
const CONNECTIONS_PER_SERVER = 8;
/** In so many turns of the event loop an event of a simulated cluster has come over its socket. */
const QUIET_TURNS = 4;
/** Longer than anything takes here, in the time of a test or in real time. */
const LONG_MS = 120_000;

export type TestTime = {
  clock: Clock;
  /** Time stands still while answers of this cluster are on their way. */
  include(sim: Pick<Sim, 'unanswered'>): void;
  /** A client whose deadlines are of this time. */
  through(client: LxdClient): LxdClient;
  /** Lets time pass until `check` throws no more; rejects with its error when that takes longer than `withinMs`. */
  until(check: () => void, withinMs?: number): Promise<void>;
  /** Lets so much time pass. */
  pass(ms: number): Promise<void>;
  /** Lets time pass until this has ended. */
  during<T>(work: Promise<T>): Promise<T>;
};

export function startTime(): TestTime {
  const clock = fakeClock();
  const sims: Pick<Sim, 'unanswered'>[] = [];
  /** By origin, how many requests have no answer yet. */
  const open = new Map<string, number>();

  /** Returns the way to say that it has been answered. */
  const ask = (origin: string): (() => void) => {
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
        const answered = ask(origin);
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
          ? err({ kind: 'timeout', message: `GET ${path}: no answer within ${deadlineMs} ms` })
          : answer;
      },
      async look(origin) {
        const answered = ask(origin);
        const fingerprint = await client.look(origin);
        answered();
        return fingerprint;
      },
      async lookVouched(origin, authority) {
        const answered = ask(origin);
        const fingerprint = await client.lookVouched(origin, authority);
        answered();
        return fingerprint;
      },
      openEvents(origin, path) {
        const opened = client.openEvents(origin, path);
        const answered = ask(origin);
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
