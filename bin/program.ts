import { join } from 'node:path';

export const ROOT = join(import.meta.dirname, '..');

/** Aborts on SIGINT, SIGTERM or SIGHUP. Further signals are ignored, so that the caller can clean up. */
export function untilInterrupted(): AbortSignal {
  const controller = new AbortController();
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(name, () => controller.abort());
  return controller.signal;
}
