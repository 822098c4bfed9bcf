/** Decides which of a member's values are current and which are only last known, so that all views agree. */

import { type DatabaseRole, databaseRole } from '~domain/database/roles.ts';
import { isReadingFresh } from '~domain/freshness.ts';
import { isWaiting, probeStatusOf, reportedStatusOf } from '~domain/members/member-status.ts';
import type { MemberMetrics } from '~wire/member-metrics.ts';
import type { ClusterSnapshot, Member, SlowPolls, SnapshotFrame } from '~wire/snapshot.ts';
import { isExactReadTime } from '../time/read-time.ts';

export type Reading<T> = {
  value: T;
  /** If false, the value is the last known one, and must be shown as such. */
  isCurrent: boolean;
  /** When the value was read, or null if that was not recorded. */
  atMs: number | null;
};

/** A reading is null if there is no value to show. */
export type MemberReadings = {
  role: Reading<DatabaseRole>;
  load: Reading<NonNullable<MemberMetrics['load']>> | null;
  uptimeS: Reading<number> | null;
  /** The available memory includes the page cache, which the kernel gives up on demand. */
  memory: Reading<{ usedBytes: number; availableBytes: number; totalBytes: number }> | null;
  pool: Reading<NonNullable<MemberMetrics['fullestPool']>> | null;
};

/** Whether the member is down, fails its probe or waits for an upgrade. Its last values no longer describe it then. */
export function isUnreachable(member: Member, frame: SnapshotFrame, nowMs: number): boolean {
  const { state } = probeStatusOf(member.probe, frame, nowMs);
  if (state === 'silent' || state === 'wrong' || isWaiting(member, frame, nowMs)) return true;
  return state !== 'answering' && reportedStatusOf(member, frame, nowMs).shape === 'offline';
}

export function readingsOf(member: Member, snapshot: ClusterSnapshot, nowMs: number): MemberReadings {
  const { load, uptimeS, memory, fullestPool, stateAtMs, resourcesAtMs, poolsAtMs } = member.vitals;
  const isReachable = !isUnreachable(member, snapshot, nowMs);
  const polled = <T>(value: T | null, atMs: number | null, poll: keyof SlowPolls): Reading<T> | null =>
    value === null
      ? null
      : {
          value,
          isCurrent: isReachable && isReadingFresh(atMs, snapshot.rings[poll], nowMs),
          atMs: atMs !== null && (isReachable || isExactReadTime(atMs, snapshot)) ? atMs : null,
        };
  const usage =
    memory === null || memory.usedBytes === null
      ? null
      : {
          usedBytes: memory.usedBytes,
          availableBytes: memory.totalBytes - memory.usedBytes,
          totalBytes: memory.totalBytes,
        };
  return {
    // The list keeps naming a dead leader until the election has ended.
    role: {
      value: databaseRole(member.roles),
      isCurrent: isReachable && !reportedStatusOf(member, snapshot, nowMs).stale,
      atMs: snapshot.parts.members.observedAtMs,
    },
    // A host that may be off has neither a load nor an uptime.
    load: polled(isReachable ? load : null, stateAtMs, 'state'),
    uptimeS: polled(isReachable ? uptimeS : null, stateAtMs, 'state'),
    memory: polled(usage, resourcesAtMs, 'resources'),
    pool: polled(fullestPool, poolsAtMs, 'pools'),
  };
}

/** Leadership moves within seconds of a failure, so a last known leader is named in the past tense. */
export const describeRole = ({ value, isCurrent }: Reading<DatabaseRole>): string =>
  value === 'leader' && !isCurrent ? 'was leader' : value;
