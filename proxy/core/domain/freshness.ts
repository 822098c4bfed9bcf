/** Defines when data is stale. The readiness check, the verdict and the UI all use these rules. */

import type { PartState, Probe, SlowPollState, SlowPolls, SnapshotFrame } from '../wire/snapshot.ts';

/**
 * A probe of a hung member takes 2 s to time out. Two such probes in a row must not make the result stale.
 */
const MIN_PROBE_STALE_MS = 6000;

/** Data becomes stale after this many missed polls. */
export const MAX_MISSED_POLLS = 3;

export const staleAfterMs = (frame: Pick<SnapshotFrame, 'rollCallIntervalMs'>): number =>
  MAX_MISSED_POLLS * frame.rollCallIntervalMs;

type Observed = Pick<PartState | Probe, 'observedAtMs'>;

const isWithinAge = ({ observedAtMs }: Observed, ageMs: number, nowMs: number): boolean =>
  observedAtMs !== null && nowMs - observedAtMs <= ageMs;

export const isFresh = (
  datum: Observed,
  frame: Pick<SnapshotFrame, 'rollCallIntervalMs'>,
  nowMs: number,
): boolean => isWithinAge(datum, staleAfterMs(frame), nowMs);

/** Whether the conclusions of a snapshot still apply. They expire with it, or with a member list that was fresh then. */
export function isSnapshotCurrent(
  snapshot: Pick<SnapshotFrame, 'observedAtMs' | 'rollCallIntervalMs'>,
  memberList: Observed,
  nowMs: number,
): boolean {
  return (
    isFresh(snapshot, snapshot, nowMs) &&
    (isFresh(memberList, snapshot, nowMs) || !isFresh(memberList, snapshot, snapshot.observedAtMs))
  );
}

/**
 * The polling interval for cluster groups. A group change event triggers an immediate refresh. Groups are
 * never polled more often than the member list.
 */
export const GROUPS_INTERVAL_MS = 10_000;

export const areGroupsFresh = (
  part: Observed,
  { rollCallIntervalMs }: Pick<SnapshotFrame, 'rollCallIntervalMs'>,
  nowMs: number,
): boolean => isWithinAge(part, MAX_MISSED_POLLS * Math.max(rollCallIntervalMs, GROUPS_INTERVAL_MS), nowMs);

type PollIntervals = Pick<SnapshotFrame, 'rollCallIntervalMs' | 'probeIntervalMs'>;

/** Probes have their own interval, which may be longer than the poll interval. */
export function isProbeFresh(probe: Observed, intervals: PollIntervals, nowMs: number): boolean {
  const maxAgeMs = MAX_MISSED_POLLS * Math.max(intervals.rollCallIntervalMs, intervals.probeIntervalMs);
  return isWithinAge(probe, Math.max(maxAgeMs, MIN_PROBE_STALE_MS), nowMs);
}

/**
 * Whether a value that is polled at low frequency, such as memory usage, is still fresh. `atMs` is null if
 * the value was never read.
 */
export const isReadingFresh = (
  atMs: number | null,
  { everyMs }: Pick<SlowPollState, 'everyMs'>,
  nowMs: number,
): boolean => isWithinAge({ observedAtMs: atMs }, MAX_MISSED_POLLS * everyMs, nowMs);

/** Whether instances may be shown as live. Events are not applied to the list while its poll fails. */
export const areInstancesLive = (poll: SlowPolls['instances'], nowMs: number): boolean =>
  poll.status === 'ok' && poll.outdated !== true && isReadingFresh(poll.observedAtMs, poll, nowMs);
