/** Shared by the scripts behind `npm run test:install` and `npm run check`. */

import { join } from 'node:path';

export const ROOT = join(import.meta.dirname, '..');

/** The exit code of a skipped check, as in automake. */
export const SKIPPED = 77;

export function dependencyBin(name: string): string {
  return join(ROOT, 'node_modules/.bin', name);
}

/** Aborts on SIGINT, SIGTERM or SIGHUP. Further signals are ignored, so that the caller can clean up. */
export function untilInterrupted(): AbortSignal {
  const controller = new AbortController();
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(name, () => controller.abort());
  return controller.signal;
}
