/** Judges the replicators of LXD, each of which copies the instances of a project to another cluster. */

import type { Warning } from '#core/wire/warning.ts';
import { parseReplicatorSchedule } from '../schedule.ts';

export type ReplicatorReading = {
  name: string;
  project: string;
  link: string;
  schedule: string;
  lastRunAtMs: number | null;
  lastRunStatus: string;
  /** The state that the last successful run has copied. Null if none is known. */
  copyAtMs: number | null;
  /** When that run ended. */
  succeededAtMs: number | null;
  /** Set if the project receives copies. The server then skips the schedule. */
  isStandby: boolean;
  /** Runs before this time were not expected, as far as Rollcall knows. */
  expectedSinceMs: number;
};

const gapMsOf = (schedule: string): number => parseReplicatorSchedule(schedule)?.longestGapMs ?? Infinity;

export const hasRunTimes = (schedule: string): boolean => gapMsOf(schedule) !== Infinity;

/** Whether two runs have been missed since `lastRunAtMs`. A schedule without known run times has none to miss. */
export const hasMissedRuns = (schedule: string, lastRunAtMs: number, nowMs: number): boolean =>
  nowMs - lastRunAtMs > 2 * gapMsOf(schedule);

export const isOverdue = (replicator: ReplicatorReading, nowMs: number): boolean =>
  !replicator.isStandby &&
  hasMissedRuns(
    replicator.schedule,
    Math.max(replicator.lastRunAtMs ?? 0, replicator.expectedSinceMs),
    nowMs,
  );

/** Whether the server raised the warning for a failed run of this replicator. */
export const isWarningOf = (
  warning: Warning,
  { name, project }: Pick<ReplicatorReading, 'name' | 'project'>,
): boolean =>
  warning.project === project &&
  warning.entity_url.split('?')[0] === `/1.0/replicators/${encodeURIComponent(name)}`;
