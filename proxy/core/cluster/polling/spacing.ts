/**
 * Staggers requests that may need a new connection. A TLS handshake takes milliseconds of CPU time on both
 * sides, so 1,000 at once would all time out and be retried forever. One request starts per timer tick, so
 * the rate also drops when the process is overloaded.
 */

import { createSemaphore } from '#core/lxd/semaphore.ts';
import type { Clock } from '#core/util/clock.ts';

const GAP_MS = 4;

/**
 * Resolves when the caller may start its request. All clusters share one `Spacing`, because they share the
 * CPU.
 */
export type Spacing = () => Promise<void>;

export function createSpacing(clock: Clock): Spacing {
  const semaphore = createSemaphore(1);
  return async () => {
    await semaphore.acquire();
    clock.setTimeout(semaphore.release, GAP_MS);
  };
}
