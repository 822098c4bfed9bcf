import type { Assert, Evidence } from '../evidence.ts';
import { MAX_OUTSTANDING_WORK } from '../tolerances.ts';

/** Rollcall's requests never pile up on a member. */
export function doesNoHarm({ frames }: Evidence, assert: Assert): void {
  for (const { atMs, truth } of frames)
    for (const { name, outstandingWork = 0 } of truth.members)
      if (outstandingWork > 0)
        assert(
          outstandingWork <= MAX_OUTSTANDING_WORK,
          'work-piles-up',
          atMs,
          `too many programs wait on ${name}`,
        );
}
