import { Cron } from 'croner';

/**
 * Whether two scheduled runs have been missed since `lastRunAtMs`. One is not enough, because the schedule's
 * time zone is unknown. `schedule` is a comma-separated list of cron expressions or aliases such as `@daily`.
 * A schedule without run times is never overdue.
 */
export function isOverdue(schedule: string, lastRunAtMs: number, nowMs: number): boolean {
  return schedule.split(/,\s*/).some((each) => {
    const [, due] = runsAfter(each.trim(), lastRunAtMs);
    return due !== undefined && due.getTime() < nowMs;
  });
}

function runsAfter(schedule: string, afterMs: number): Date[] {
  try {
    const cron = new Cron(schedule === '@midnight' ? '@daily' : schedule, { timezone: 'UTC', paused: true });
    return cron.nextRuns(2, new Date(afterMs));
  } catch {
    // The schedule has no run times (`@startup`, `@never`), or uses syntax from a newer server version.
    return [];
  }
}
