import type { ActionRun } from '#core/wire/action.ts';
import { MINUTE_MS } from '../time.ts';

/**
 * The proxy lists a failed action for up to an hour. The wall hides it sooner, because it shows no timestamp.
 */
const SHOW_ENDED_MS = 5 * MINUTE_MS;

/** Returns the actions to show on the wall, with running ones first. A maintenance run's line stands for its actions. */
export function wallRuns(runs: readonly ActionRun[], nowMs: number): ActionRun[] {
  return runs
    .filter(({ maintenanceRun }) => maintenanceRun === undefined)
    .filter(({ endedAtMs }) => endedAtMs === null || nowMs - endedAtMs <= SHOW_ENDED_MS)
    .toSorted((a, b) => Number(b.state === 'running') - Number(a.state === 'running'));
}
