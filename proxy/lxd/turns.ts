/** Limits the number of concurrent tasks. */
export type Turns = {
  enter(): Promise<void>;
  /** Acquires a slot only if one is free, and returns true if it did. */
  enterNow(): boolean;
  leave(): void;
};

export function createTurns(limit: number): Turns {
  let running = 0;
  const waiting: (() => void)[] = [];
  const enterNow = (): boolean => {
    if (running >= limit) return false;
    running += 1;
    return true;
  };
  return {
    enterNow,
    enter: () => (enterNow() ? Promise.resolve() : new Promise((resolve) => waiting.push(resolve))),
    leave() {
      const next = waiting.shift();
      if (next === undefined) running -= 1;
      else next();
    },
  };
}
