/**
 * Puts every clock and timer of this thread on the scheduler. The mock timers of `node:test` are not enough:
 * they cannot jump to the next timer, and do not run promise callbacks between timers.
 */

import { ServerResponse } from 'node:http';
import os from 'node:os';
import timers from 'node:timers/promises';
import { trueNow, wallClock } from '../clock.ts';
import type { Scheduled, Scheduler } from './scheduler.ts';

const START_AT_MS = Date.UTC(2027, 0, 12, 9);
const MAX_DELAY_MS = 2 ** 31 - 1;

type Callback = (...args: unknown[]) => void;

class Timer {
  readonly #scheduler: Scheduler;
  readonly #delayMs: number;
  readonly #run: () => void;
  #entry: Scheduled | null;

  constructor(scheduler: Scheduler, delayMs: number, run: () => void) {
    this.#scheduler = scheduler;
    this.#delayMs = delayMs;
    this.#run = run;
    this.#entry = scheduler.add(delayMs, run);
  }

  close(): void {
    if (this.#entry !== null) this.#scheduler.remove(this.#entry);
    this.#entry = null;
  }

  refresh(): this {
    if (this.#entry === null) return this;
    this.#scheduler.remove(this.#entry);
    this.#entry = this.#scheduler.add(this.#delayMs, this.#run);
    return this;
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }
}

/** Node replaces a delay that is out of range with 1 ms. */
const delayOf = (ms: number): number => (ms >= 1 && ms <= MAX_DELAY_MS ? Math.trunc(ms) : 1);

const clear = (timer?: Timer | null): void => timer?.close();

function sleep<T>(ms: number, value: T, { signal }: { signal?: AbortSignal } = {}): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => {
      signal?.removeEventListener('abort', abort);
      resolve(value);
    }, ms);
    const abort = (): void => {
      clearTimeout(timer);
      reject(new DOMException('The operation was aborted', 'AbortError'));
    };
    if (signal?.aborted === true) abort();
    else signal?.addEventListener('abort', abort, { once: true });
  });
}

export function installTimers(scheduler: Scheduler): void {
  Object.assign(globalThis, {
    setTimeout: (run: Callback, ms: number, ...args: unknown[]) =>
      new Timer(scheduler, delayOf(ms), () => run(...args)),
    setImmediate: (run: Callback, ...args: unknown[]) => new Timer(scheduler, 0, () => run(...args)),
    setInterval(run: Callback, ms: number, ...args: unknown[]) {
      const timer = new Timer(scheduler, delayOf(ms), () => {
        timer.refresh();
        run(...args);
      });
      return timer;
    },
    clearTimeout: clear,
    clearImmediate: clear,
    clearInterval: clear,
  });
  Object.assign(timers, {
    setTimeout: sleep,
    setImmediate: (value: unknown) => new Promise((resolve) => void setImmediate(resolve, value)),
  });
  AbortSignal.timeout = (ms) => {
    const controller = new AbortController();
    setTimeout(() => controller.abort(new DOMException('The operation timed out', 'TimeoutError')), ms);
    return controller.signal;
  };
}

export function installClocks(scheduler: Scheduler): void {
  Date.now = () => START_AT_MS + scheduler.elapsedMs + wallClock.aheadMs;
  globalThis.Date = new Proxy(Date, {
    construct: (RealDate, args) => Reflect.construct(RealDate, args.length === 0 ? [Date.now()] : args),
  });
  performance.now = () => scheduler.elapsedMs;
  os.uptime = () => scheduler.elapsedMs / 1000;
  // Node takes the Date header from the real clock, which Rollcall would report as clock skew.
  ServerResponse.prototype.writeHead = new Proxy(ServerResponse.prototype.writeHead, {
    apply(writeHead, response: ServerResponse, args) {
      if (!response.hasHeader('date')) response.setHeader('Date', new Date(trueNow()).toUTCString());
      return Reflect.apply(writeHead, response, args);
    },
  });
}
