/** What an instance's `snapshots.*` options imply. */

import type { CronParser } from '#core/domain/cron.ts';
import { parseSnapshotSchedule } from '#core/domain/schedule.ts';
import { SCHEDULE_SLACK_MS } from '#core/domain/server-timings.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';
import type { Inspection, SnapshotSummary } from '#core/wire/inspection.ts';
import type { MonitoredInstance, SnapshotPolicy } from '#core/wire/placement.ts';

/** Months and years have their shortest length. */
const UNITS_MS: Readonly<Record<string, number>> = {
  S: SECOND_MS,
  M: MINUTE_MS,
  H: HOUR_MS,
  d: DAY_MS,
  w: 7 * DAY_MS,
  m: 28 * DAY_MS,
  y: 365 * DAY_MS,
};

/** Infinity if snapshots never expire. A term that cannot be parsed counts as 0. */
export const expiryMsOf = ({ expiry }: SnapshotPolicy): number =>
  expiry === ''
    ? Infinity
    : expiry
        .split(' ')
        .reduce((sum, term) => sum + (Number(term.slice(0, -1)) || 0) * (UNITS_MS[term.slice(-1)] ?? 0), 0);

/** The longest time between two runs. Null if there is no schedule that Rollcall can interpret. */
export const gapMsOf = ({ snapshotPolicy }: MonitoredInstance, parser: CronParser | null): number | null =>
  (snapshotPolicy && parseSnapshotSchedule(snapshotPolicy.schedule, parser)?.longestGapMs) ?? null;

/** Tolerates one missed run for up to a day, which also covers a change to or from daylight saving time. */
export const allowedAgeMs = (gapMs: number): number => gapMs + Math.min(gapMs, DAY_MS) + SCHEDULE_SLACK_MS;

export function whyUnmonitorable(
  policy: SnapshotPolicy,
  gapMs: number | null,
): SnapshotSummary['unmonitored'] {
  if (gapMs === null) return 'unparsable';
  if (gapMs === Infinity) return 'untimed';
  return expiryMsOf(policy) < SCHEDULE_SLACK_MS ? 'expiry' : null;
}

export const isStarted = ({ status }: MonitoredInstance): boolean =>
  status === 'Running' || status === 'Ready' || status === 'Frozen';

export const isScheduleActive = (instance: MonitoredInstance): boolean =>
  isStarted(instance) || (instance.status === 'Stopped' && instance.snapshotPolicy?.whenStopped === true);

export function summarizeSnapshots(
  instance: MonitoredInstance,
  { snapshots, snapshotsTimedOut }: Inspection,
  { parser, isIgnored }: { parser: CronParser | null; isIgnored: boolean },
  nowMs: number,
): SnapshotSummary | undefined {
  const { snapshotPolicy: policy } = instance;
  if (policy === undefined) return undefined;
  const { schedule } = policy;
  const { lastAtMs = null, observedAtMs = null } = snapshots ?? {};
  const isActive = isScheduleActive(instance);
  const parsed = parseSnapshotSchedule(schedule, parser);
  const obstacle = whyUnmonitorable(policy, parsed?.longestGapMs ?? null) ?? (isActive ? null : 'inactive');
  const whyUnread = snapshotsTimedOut ? 'timeout' : 'unread';
  return {
    schedule,
    lastAtMs,
    observedAtMs,
    nextAtMs: isActive && parsed && snapshots ? parsed.nextRunMs(lastAtMs, nowMs) : null,
    unmonitored: isIgnored ? 'ignored' : (obstacle ?? (snapshots ? null : whyUnread)),
  };
}
