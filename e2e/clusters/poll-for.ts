import { setTimeout as sleep } from 'node:timers/promises';

/** Shorter than the test timeout, so that a failure names the condition. */
const TIMEOUT_MS = 100_000;

/** Polls until a value is returned. After 100 s, throws "the cluster" followed by `timeoutMessage`. */
export async function pollFor<T>(attempt: () => Promise<T | undefined>, timeoutMessage: string): Promise<T> {
  const deadlineAtMs = Date.now() + TIMEOUT_MS;
  for (;;) {
    const result = await attempt();
    if (result !== undefined) return result;
    if (Date.now() > deadlineAtMs) throw new Error(`the cluster ${timeoutMessage}`);
    await sleep(100);
  }
}
