/** Derives IDs from content, so that a change that is repeated after a crash is recognizable as a duplicate. */

import { createHash } from 'node:crypto';
import type { TrackedProblem } from '#core/history/stored/incident-state.ts';

export const idOf = (...parts: unknown[]): string =>
  createHash('sha256').update(JSON.stringify(parts)).digest('hex').slice(0, 16);

export const revisionsOf = (problems: readonly TrackedProblem[]): string[] =>
  problems.map(({ key, firstSeenMs, revision }) => `${key} ${firstSeenMs} ${revision}`).toSorted();
