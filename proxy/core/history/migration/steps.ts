import { editChecks } from './edit-checks.ts';
import { editedLimits } from './edited-limits.ts';
import { hostDowntimes } from './host-downtimes.ts';
import { instanceStates } from './instance-states.ts';
import { oldFields } from './old-fields.ts';
import { openProblems } from './open-problems.ts';
import { problemRecords } from './problem-records.ts';
import { rejectedValues } from './rejected-values.ts';
import { removedMembers } from './removed-members.ts';
import { retiredValues } from './retired-values.ts';
import { searchTexts } from './search-texts.ts';
import type { ConversionStep } from './step.ts';
import { upgrades } from './upgrades.ts';
import { usageStreams } from './usage-streams.ts';
import { userValues } from './user-values.ts';

/** In the order in which they run. The first two make rows readable for the others. */
const STEPS: readonly ConversionStep[] = [
  retiredValues,
  removedMembers,
  rejectedValues,
  userValues,
  usageStreams,
  editChecks,
  hostDowntimes,
  instanceStates,
  problemRecords,
  upgrades,
  openProblems,
  editedLimits,
  oldFields,
  searchTexts,
];

export const stepsFrom = (format: number): ConversionStep[] =>
  STEPS.filter(({ lastFormat = 10 }) => format <= lastFormat);
