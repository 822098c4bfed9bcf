import { parseReplicatorSchedule } from '#core/domain/schedule.ts';

const gapMsOf = (schedule: string): number => parseReplicatorSchedule(schedule)?.longestGapMs ?? Infinity;

export const hasRunTimes = (schedule: string): boolean => gapMsOf(schedule) !== Infinity;

/** Whether two runs have been missed since `lastRunAtMs`. A schedule without known run times is never overdue. */
export const isOverdue = (schedule: string, lastRunAtMs: number, nowMs: number): boolean =>
  nowMs - lastRunAtMs > 2 * gapMsOf(schedule);
