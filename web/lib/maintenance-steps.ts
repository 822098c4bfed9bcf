import type { MaintenanceStep } from '~wire/maintenance-summary.ts';

export const STEP_LABELS: Readonly<Record<MaintenanceStep, string>> = {
  waiting: 'Waiting',
  gates: 'Checking gates',
  evacuating: 'Evacuating',
  ready: 'Ready for maintenance',
  returning: 'Waiting for it to return',
  restoring: 'Restoring',
  verifying: 'Verifying',
  done: 'Done',
  skipped: 'Skipped',
};
