/** A queue of timers that runs as fast as the processor allows. */

import { setImmediate as nextTurn } from 'node:timers';

const TIMERS_PER_TURN = 64;
/** More timers than this in one millisecond indicate an endless loop. */
const MAX_TIMERS_PER_MS = 100_000;

export type Scheduled = { dueMs: number; run(): void };

export class Scheduler {
  elapsedMs = 0;
  /** The next timer is last. Timers with the same due time run in the order of their creation. */
  #queue: Scheduled[] = [];
  #realTasks = 0;
  #timersThisMs = 0;

  add(delayMs: number, run: () => void): Scheduled {
    const entry = { dueMs: this.elapsedMs + delayMs, run };
    this.#queue.splice(this.#queue.findLastIndex(({ dueMs }) => dueMs > entry.dueMs) + 1, 0, entry);
    return entry;
  }

  remove(entry: Scheduled): void {
    const index = this.#queue.lastIndexOf(entry);
    if (index !== -1) this.#queue.splice(index, 1);
  }

  /** Stops the clock until work outside the event loop, such as key generation, has finished. */
  async pauseFor<T>(task: Promise<T>): Promise<T> {
    this.#realTasks++;
    try {
      return await task;
    } finally {
      this.#realTasks--;
    }
  }

  /** Discards the pending timers, sets the clock and runs new timers until `work` settles. */
  async drive<T>(work: () => Promise<T>, fromMs = 0): Promise<T> {
    this.elapsedMs = fromMs;
    this.#queue = [];
    let isDone = false;
    const step = (): void => {
      if (!isDone) this.#runNext();
    };
    const turn = (): void => {
      if (isDone) return;
      // Node runs all promise callbacks between two immediates, so one turn can run many timers.
      for (let count = 0; count < TIMERS_PER_TURN; count++) nextTurn(step);
      nextTurn(turn);
    };
    turn();
    try {
      return await work();
    } finally {
      isDone = true;
    }
  }

  #runNext(): void {
    if (this.#realTasks > 0) return;
    const next = this.#queue.pop();
    if (next === undefined) throw new Error('the run is waiting, but no timer is pending');
    this.#timersThisMs = next.dueMs === this.elapsedMs ? this.#timersThisMs + 1 : 0;
    if (this.#timersThisMs > MAX_TIMERS_PER_MS) throw new Error('timers keep running without a delay');
    this.elapsedMs = next.dueMs;
    next.run();
  }
}
