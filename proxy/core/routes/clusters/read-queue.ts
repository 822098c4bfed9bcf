/** Runs costly reads a few at a time, and once for all who ask for the same. */

import type { StoreResult } from '#core/history/store.ts';
import { TOO_MANY_READS } from '#core/http/request/at.ts';
import { err } from '#core/util/result.ts';

export type ReadQueue<T> = (
  key: string,
  signal: AbortSignal,
  read: (signal: AbortSignal) => StoreResult<T>,
) => StoreResult<T>;

type Job<T> = { result: StoreResult<T>; controller: AbortController; readers: number };

/** A read is aborted when its last reader has left. Beyond `maxJobs`, a new one is refused at once. */
export function createReadQueue<T>({
  concurrency,
  maxJobs,
}: {
  concurrency: number;
  maxJobs: number;
}): ReadQueue<T> {
  const jobs = new Map<string, Job<T>>();
  const waiting: (() => void)[] = [];
  let running = 0;

  async function run(read: () => StoreResult<T>): StoreResult<T> {
    if (running < concurrency) running += 1;
    else await new Promise<void>((resolve) => waiting.push(resolve));
    try {
      return await read();
    } finally {
      const next = waiting.shift();
      if (next === undefined) running -= 1;
      else next();
    }
  }

  return async (key, signal, read) => {
    if (!jobs.has(key) && jobs.size >= maxJobs) return err(TOO_MANY_READS);
    const controller = new AbortController();
    const job = jobs.get(key) ?? { result: run(() => read(controller.signal)), controller, readers: 0 };
    jobs.set(key, job);
    job.readers += 1;
    const forget = (): void => {
      if (jobs.get(key) === job) jobs.delete(key);
    };
    const leave = (): void => {
      job.readers -= 1;
      if (job.readers > 0) return;
      job.controller.abort();
      forget();
    };
    signal.addEventListener('abort', leave, { once: true });
    return job.result.finally(forget);
  };
}
