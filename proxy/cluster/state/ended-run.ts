/** Converts a finished rolling maintenance run to the form in which a snapshot includes it. */
import type { MaintenanceRun } from '../../wire/maintenance-run.ts';
import type { EndedMaintenanceRun } from '../../wire/maintenance-summary.ts';

export type RunOutcome = Pick<MaintenanceRun, 'id' | 'by' | 'state' | 'startedAtMs' | 'endedAtMs'> & {
  members: readonly Pick<MaintenanceRun['members'][number], 'name' | 'step'>[];
};

/** Returns null if the run is still active. */
export function endedRunOf(run: RunOutcome): EndedMaintenanceRun | null {
  const { id, by, state, startedAtMs, endedAtMs, members } = run;
  if (endedAtMs === null || (state !== 'done' && state !== 'aborted')) return null;
  const count = (step: string): number => members.filter((member) => member.step === step).length;
  const counts = { total: members.length, done: count('done'), skipped: count('skipped') };
  const interrupted = members.find(({ step }) => !['waiting', 'gates', 'done', 'skipped'].includes(step));
  return { id, by, state, startedAtMs, endedAtMs, ...counts, interrupted: interrupted?.name ?? null };
}
