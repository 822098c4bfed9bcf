import { longestGapMs } from '../../domain/schedule.ts';

/** Whether two runs have been missed since `lastRunAtMs`. A schedule without known run times is never overdue. */
export const isOverdue = (schedule: string, lastRunAtMs: number, nowMs: number): boolean =>
  nowMs - lastRunAtMs > 2 * (longestGapMs(schedule) ?? Infinity);
