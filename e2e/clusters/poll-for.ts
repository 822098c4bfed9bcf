import { setTimeout as sleep } from 'node:timers/promises';

const TIMEOUT_MS = 240_000;

/** Polls until a value is returned. After four minutes, throws "the cluster" followed by `timeoutMessage`. */
export async function pollFor<T>(attempt: () => Promise<T | undefined>, timeoutMessage: string): Promise<T> {
  const deadlineAtMs = Date.now() + TIMEOUT_MS;
  for (;;) {
    const result = await attempt();
    if (result !== undefined) return result;
    if (Date.now() > deadlineAtMs) throw new Error(`the cluster ${timeoutMessage}`);
    await sleep(100);
  }
}
