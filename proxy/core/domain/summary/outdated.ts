import type { ProblemRecord } from '#core/wire/problem.ts';
import { atWorst, memberDownKey } from '../problems/record.ts';
import { SECOND_MS } from '../time.ts';

/** How long a new problem can take to reach the history. */
const WRITE_DELAY_MS = 5 * SECOND_MS;

/** Whether a cached availability figure lacks an outage of the member, or of the cluster if none is given. */
export const predatesOutage = (
  computedAtMs: number,
  problems: readonly ProblemRecord[],
  member?: string,
): boolean =>
  problems.map(atWorst).some(({ key, level, seenAtMs, end }) =>
    member === undefined
      ? // A problem can become critical long after it began, so only its end is a safe bound.
        (level === 'critical' || level === 'unknown') && computedAtMs < (end?.atMs ?? Infinity)
      : key === memberDownKey(member) && computedAtMs < seenAtMs + WRITE_DELAY_MS,
  );
