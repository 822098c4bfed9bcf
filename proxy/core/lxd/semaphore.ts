/** Limits the number of concurrent tasks. */
export type Semaphore = {
  acquire(): Promise<void>;
  /** Acquires a slot only if one is free, and returns true if it did. */
  tryAcquire(): boolean;
  release(): void;
};

export function createSemaphore(limit: number): Semaphore {
  let running = 0;
  const waiting: (() => void)[] = [];
  const tryAcquire = (): boolean => {
    if (running >= limit) return false;
    running += 1;
    return true;
  };
  return {
    tryAcquire,
    acquire: () => (tryAcquire() ? Promise.resolve() : new Promise((resolve) => waiting.push(resolve))),
    release() {
      const next = waiting.shift();
      if (next === undefined) running -= 1;
      else next();
    },
  };
}
