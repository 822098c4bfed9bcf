import { MINUTE_MS } from '~domain/time.ts';
import type { ActionRun } from '~wire/action.ts';

/** A failed run is listed for up to an hour, but the wall's line has no timestamp. */
const SHOW_ENDED_MS = 5 * MINUTE_MS;

/** The runs to show on the wall, those in progress first. */
export function wallRuns(runs: readonly ActionRun[], nowMs: number): ActionRun[] {
  return runs
    .filter(({ endedAtMs }) => endedAtMs === null || nowMs - endedAtMs <= SHOW_ENDED_MS)
    .toSorted((a, b) => Number(b.state === 'running') - Number(a.state === 'running'));
}
