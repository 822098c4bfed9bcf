/**
 * Keeps requests apart that may need a new connection. A TLS handshake costs milliseconds of computing, here and there: a thousand at
 * once would all come too late, and be begun anew for ever. One at a time, each after a pause, they can't get ahead of a process that lags.
 */
import type { Clock } from '../../clock.ts';
import { createTurns } from '../../lxd/turns.ts';

const GAP_MS = 4;

/** Resolves when the caller may begin. All clusters share one, as they share the processor. */
export type Spacing = () => Promise<void>;

export function createSpacing(clock: Clock): Spacing {
  const turns = createTurns(1);
  return async () => {
    await turns.enter();
    clock.setTimeout(turns.leave, GAP_MS);
  };
}
