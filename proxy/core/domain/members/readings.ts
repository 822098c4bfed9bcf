/** Decides which of a member's values are current and which are only last known, so that all views agree. */

import type { MemberMetrics } from '#core/wire/member-metrics.ts';
import type { ClusterSnapshot, Member, SlowPolls, SnapshotFrame } from '#core/wire/snapshot.ts';
import { isRegainingQuorum, mayBeElecting } from '../database/quorum.ts';
import { isDatabaseFailing, isMemberListCurrent } from '../database/reachability.ts';
import { type DatabaseRole, databaseRole } from '../database/roles.ts';
import { areInstancesLive, isFresh, isReadingFresh } from '../freshness.ts';
import { formatDuration } from '../text/duration.ts';
import { isWaiting, probeStatusOf, reportedStatusOf } from './member-status.ts';
import { isExactReadTime } from './read-time.ts';

export type Freshness = {
  /** If false, the value is the last known one, and must be shown as such. */
  isCurrent: boolean;
  /** When the value was read, or null if that was not recorded. */
  atMs: number | null;
};

export type Reading<T> = Freshness & { value: T };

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

/** A member does not come back because the page's data grows old. */
const wasUnreachable = (member: Member, snapshot: ClusterSnapshot, nowMs: number): boolean =>
  isUnreachable(member, snapshot, Math.min(nowMs, snapshot.observedAtMs));

/**
 * A slow poll can take minutes to fail, so its readings also expire with the member list, which shows within seconds
 * that the database or Rollcall is gone. An election only pauses that list, so they outlast it. The election after a
 * loss of quorum must not revive them.
 */
const canReadingsBeCurrent = (snapshot: ClusterSnapshot, nowMs: number): boolean =>
  isMemberListCurrent(snapshot, nowMs) ||
  (isFresh(snapshot, snapshot, nowMs) &&
    mayBeElecting(snapshot, nowMs) &&
    !isRegainingQuorum(snapshot, nowMs));

/** Judges a value that `poll` read at `atMs`. It expires with the member's status, however rarely it is polled. */
export function freshnessOf(
  member: Member,
  snapshot: ClusterSnapshot,
  nowMs: number,
  poll: keyof SlowPolls,
  atMs: number | null,
): Freshness {
  const isReachable = !wasUnreachable(member, snapshot, nowMs);
  const isCurrent =
    isReachable && isReadingFresh(atMs, snapshot.rings[poll], nowMs) && canReadingsBeCurrent(snapshot, nowMs);
  const isDated = atMs !== null && (isExactReadTime(atMs, snapshot) || (isReachable && atMs < nowMs));
  return { isCurrent, atMs: isDated ? atMs : null };
}

function roleOf(member: Member, snapshot: ClusterSnapshot, nowMs: number): Reading<DatabaseRole> {
  const value = databaseRole(member.roles);
  const atMs = snapshot.parts.members.observedAtMs;
  const isListed = isMemberListCurrent(snapshot, nowMs);
  if (value !== 'leader') return { value, isCurrent: isListed, atMs };
  // A database that fails may have no leader, although its last list is still fresh.
  if (!wasUnreachable(member, snapshot, nowMs))
    return { value, isCurrent: isListed && !isDatabaseFailing(snapshot, nowMs), atMs };
  // The list keeps naming a dead leader until the election has ended.
  const { state, since } = member.probe;
  const wasSeenFailing = state === 'silent' && since.witnessed && atMs !== null;
  return { value, isCurrent: false, atMs: wasSeenFailing ? Math.min(atMs, since.atMs) : null };
}

export function readingsOf(member: Member, snapshot: ClusterSnapshot, nowMs: number): MemberReadings {
  const { load, uptimeS, memory, fullestPool, stateAtMs, resourcesAtMs, poolsAtMs, restored } = member.vitals;
  const isReachable = !wasUnreachable(member, snapshot, nowMs);
  const polled = <T>(value: T | null, atMs: number | null, poll: keyof SlowPolls): Reading<T> | null =>
    value === null
      ? null
      : { value, ...freshnessOf(member, snapshot, nowMs, poll, atMs), ...(restored && { isCurrent: false }) };
  const usage =
    memory === null || memory.usedBytes === null
      ? null
      : {
          usedBytes: memory.usedBytes,
          availableBytes: memory.totalBytes - memory.usedBytes,
          totalBytes: memory.totalBytes,
        };
  return {
    role: roleOf(member, snapshot, nowMs),
    // A host that may be off has neither a load nor an uptime.
    load: polled(isReachable ? load : null, stateAtMs, 'state'),
    uptimeS: polled(isReachable ? uptimeS : null, stateAtMs, 'state'),
    memory: polled(usage, restored?.resourcesAtMs ?? resourcesAtMs, 'resources'),
    pool: polled(fullestPool, restored?.poolsAtMs ?? poolsAtMs, 'pools'),
  };
}

type Usage = { used: number; total: number };

/** `of` is the number of members that the sum includes. Returns null if there are none. */
export const totalUsageOf = (reported: readonly Usage[]): (Usage & { of: number }) | null =>
  reported.length === 0
    ? null
    : {
        used: reported.reduce((sum, { used }) => sum + used, 0),
        total: reported.reduce((sum, { total }) => sum + total, 0),
        of: reported.length,
      };

export const totalMemoryOf = (members: readonly MemberReadings[]): (Usage & { of: number }) | null =>
  totalUsageOf(
    members.flatMap(({ memory }) =>
      memory?.isCurrent ? { used: memory.value.usedBytes, total: memory.value.totalBytes } : [],
    ),
  );

/** The label of a value that is not current, such as "4 min ago". */
export const describeAge = ({ atMs }: Freshness, nowMs: number): string =>
  atMs === null ? 'last known' : `${formatDuration(nowMs - atMs)} ago`;

/** Returns `text` if it is current, and otherwise marks it as last known. */
export function describeFact(text: string, freshness: Freshness, nowMs: number): string {
  if (freshness.isCurrent) return text;
  return `Unknown, last known: ${text}${freshness.atMs === null ? '' : ` (${describeAge(freshness, nowMs)})`}`;
}

/** Leadership moves within seconds of a failure, so a last known leader is named in the past tense. */
export const describeRole = ({ value, isCurrent }: Reading<DatabaseRole>): string =>
  value === 'leader' && !isCurrent ? 'was leader' : value;

/** Whether the statuses and counts of instances may be shown as current. */
export const isInstanceListCurrent = (snapshot: ClusterSnapshot, nowMs: number): boolean =>
  areInstancesLive(snapshot.rings.instances, nowMs) && canReadingsBeCurrent(snapshot, nowMs);
