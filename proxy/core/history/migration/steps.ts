import { editChecks } from './edit-checks.ts';
import { editedLimits } from './edited-limits.ts';
import { instanceStates } from './instance-states.ts';
import { oldFields } from './old-fields.ts';
import { problemRecords } from './problem-records.ts';
import { rejectedValues } from './rejected-values.ts';
import type { ConversionStep } from './step.ts';
import { usageStreams } from './usage-streams.ts';
import { userValues } from './user-values.ts';

/** In the order in which they run. */
export const STEPS: readonly ConversionStep[] = [
  rejectedValues,
  userValues,
  usageStreams,
  editChecks,
  instanceStates,
  problemRecords,
  editedLimits,
  oldFields,
];
