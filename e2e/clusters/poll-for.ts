import { setTimeout as sleep } from 'node:timers/promises';

const HANGS_MS = 240_000;

/** Polls until a value is returned. After four minutes, throws "the cluster" followed by `timeoutMessage`. */
export async function pollFor<T>(ask: () => Promise<T | undefined>, lacks: string): Promise<T> {
  const deadlineAtMs = Date.now() + HANGS_MS;
  for (;;) {
    const answer = await ask();
    if (answer !== undefined) return answer;
    if (Date.now() > deadlineAtMs) throw new Error(`the cluster ${lacks}`);
    await sleep(100);
  }
}
