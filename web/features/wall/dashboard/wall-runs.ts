import { MINUTE_MS } from '~domain/time.ts';
import type { ActionRun } from '~wire/action.ts';

/**
 * The proxy lists a failed action for up to an hour. The wall hides it sooner, because it shows no timestamp.
 */
const SHOW_ENDED_MS = 5 * MINUTE_MS;

/** Returns the actions to show on the wall, with running ones first. */
export function wallRuns(runs: readonly ActionRun[], nowMs: number): ActionRun[] {
  return runs
    .filter(({ endedAtMs }) => endedAtMs === null || nowMs - endedAtMs <= SHOW_ENDED_MS)
    .toSorted((a, b) => Number(b.state === 'running') - Number(a.state === 'running'));
}
