/** Decides which problems get a sentence about an edit, and how far back it looks. */

import type { AccountProblem } from '#core/wire/account.ts';
import { HOUR_MS } from '../time.ts';

const FAILURES: ReadonlySet<string> = new Set([
  'instance-stopped',
  'instance-not-restarted',
  'instance-error',
  'instance-frozen',
  'instance-restart-loop',
]);

/** False for an instance that is down only because of its host, its pool or its network. */
export function isOwnFailure({ code, state, params, causedBy }: AccountProblem): boolean {
  if (!FAILURES.has(code) || state !== 'present' || params.needs !== undefined) return false;
  // An edit often takes effect only at the next start.
  const missedStart =
    params.startError !== undefined || (code === 'instance-not-restarted' && params.cause === 'outage');
  return missedStart || (params.cause === undefined && causedBy === undefined);
}

/** The incident's lead-up lists the same hour, so the message's link shows the edit. */
export const recentFromMs = ({ startedAfterMs, startedAtMs }: AccountProblem): number =>
  (startedAfterMs ?? startedAtMs) - HOUR_MS;
