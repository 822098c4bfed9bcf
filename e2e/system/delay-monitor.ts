/** Measures scheduling delays on this machine, which bound the error of recorded timestamps. */
import { setTimeout as sleep } from 'node:timers/promises';

export type DelayMonitor = {
  /** A few milliseconds on an idle machine. */
  longestMs(): number;
  close(): Promise<void>;
};

const INTERVAL_MS = 100;

/** Polls the proxy's health endpoint. Failed requests are not measured. */
export function measureDelays(proxyUrl: string): DelayMonitor {
  let longestMs = 0;
  let closed = false;
  const measure = async (): Promise<void> => {
    while (!closed) {
      const startedAtMs = performance.now();
      await sleep(INTERVAL_MS);
      const answered = await fetch(`${proxyUrl}/healthz`).then(
        ({ ok }) => ok,
        () => false,
      );
      if (answered) longestMs = Math.max(longestMs, performance.now() - startedAtMs - INTERVAL_MS);
    }
  };
  const measuring = measure();
  return {
    longestMs: () => longestMs,
    async close() {
      closed = true;
      await measuring;
    },
  };
}
