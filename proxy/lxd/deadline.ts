import { performance } from 'node:perf_hooks';

/** A timer that fires `LATE_MS` late is extended by `GRACE_MS`, so that pending data can be read. */
const LATE_MS = 50;
const GRACE_MS = 100;

/**
 * Calls `run` after `ms` and returns a cancel function. A late timer means that the event loop was blocked,
 * so a response that arrived in the meantime is read first.
 */
export function atDeadline(ms: number, run: () => void): () => void {
  const dueMs = performance.now() + ms;
  let timer = setTimeout(() => {
    if (performance.now() - dueMs < LATE_MS) run();
    else timer = setTimeout(run, GRACE_MS);
  }, ms);
  return () => clearTimeout(timer);
}
