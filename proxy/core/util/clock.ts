/**
 * Time and timers behind an interface, so that tests can control time in the polling code and the simulator.
 */
export type Clock = {
  /** Unix time in integer milliseconds. */
  nowMs(): number;
  /** Returns a cancel function that is safe to call at any time and more than once. */
  setTimeout(run: () => void, delayMs: number): () => void;
};

export const systemClock: Clock = {
  nowMs: () => Date.now(),
  setTimeout(run, delayMs) {
    const timer = setTimeout(run, delayMs);
    return () => clearTimeout(timer);
  },
};

/**
 * Returns true if less than `ms` has passed since `atMs`. Returns false if the clock was set back to before
 * `atMs`.
 */
export function isWithin(clock: Pick<Clock, 'nowMs'>, atMs: number, ms: number): boolean {
  const passedMs = clock.nowMs() - atMs;
  return passedMs >= 0 && passedMs < ms;
}

/** Resolves after `ms`, or as soon as `signal` aborts. */
export const sleep = (clock: Clock, ms: number, signal?: AbortSignal): Promise<void> =>
  new Promise((resolve) => {
    const end = (): void => {
      cancel();
      signal?.removeEventListener('abort', end);
      resolve();
    };
    const cancel = clock.setTimeout(end, ms);
    signal?.addEventListener('abort', end);
    if (signal?.aborted === true) end();
  });

/** Wraps a clock so that `close` cancels all pending timers and ignores new ones. */
export function closableClock(clock: Clock): Clock & { close(): void } {
  const pending = new Set<() => void>();
  let closed = false;
  return {
    nowMs: () => clock.nowMs(),
    setTimeout(run, delayMs) {
      if (closed) return () => {};
      const stop = clock.setTimeout(() => {
        pending.delete(cancel);
        run();
      }, delayMs);
      const cancel = (): void => {
        pending.delete(cancel);
        stop();
      };
      pending.add(cancel);
      return cancel;
    },
    close() {
      closed = true;
      for (const cancel of pending) cancel();
    },
  };
}
