import type { StatusShapeKind } from '~domain/members/member-status.ts';
import type { MaintenanceRun } from '~wire/maintenance-run.ts';

export const RUN_STATES: Readonly<
  Record<MaintenanceRun['state'], { label: string; shape: StatusShapeKind }>
> = {
  running: { label: 'Running', shape: 'evacuated' },
  paused: { label: 'Paused', shape: 'attention' },
  done: { label: 'Completed', shape: 'online' },
  aborted: { label: 'Aborted', shape: 'offline' },
};

/** For example "2 of 5 members done, 1 skipped". */
export function describeProgress({ members }: MaintenanceRun): string {
  const done = members.filter(({ step }) => step === 'done').length;
  const skipped = members.filter(({ step }) => step === 'skipped').length;
  const noun = members.length === 1 ? 'member' : 'members';
  return `${done} of ${members.length} ${noun} done${skipped > 0 ? `, ${skipped} skipped` : ''}`;
}
