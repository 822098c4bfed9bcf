/**
 * Checks that an evacuated member can reach the cluster database. Its status hides its heartbeat, and a partitioned
 * member still responds to probes.
 */

import { maintenanceOf } from '#core/domain/activity/operation.ts';
import { usesVoterRole } from '#core/domain/database/roles.ts';
import { shapeOf } from '#core/domain/members/member-status.ts';
import { DATABASE_DEADLINE_MS, HEARTBEAT_INTERVAL_MS } from '#core/domain/server-timings.ts';
import type { LxdClient } from '#core/lxd/client.ts';
import type { Endpoints } from '#core/lxd/endpoints.ts';
import { fetchMembers } from '#core/lxd/read/cluster.ts';
import type { Clock } from '#core/util/clock.ts';
import type { ClusterSnapshot, DatabaseReading, Member } from '#core/wire/snapshot.ts';

/** A member that can reach the database returns the list within milliseconds. */
const FAILED_AFTER_MS = 5000;
/** With many evacuated members, the pause grows so that together they get one request in this time. */
const SPACING_MS = 2000;

type Check = {
  reading: DatabaseReading;
  /** When the first request since the last success was sent. */
  unservedSinceMs: number | null;
  nextAtMs: number;
};

export type DatabaseChecksDeps = {
  client: Pick<LxdClient, 'get'>;
  endpoints: Pick<Endpoints, 'originFor'>;
  /** Called when a response has changed a reading. */
  onChange(): void;
  clock: Clock;
  signal: AbortSignal;
};

const needsCheck = ({ status, probe }: Member): boolean =>
  shapeOf(status) === 'evacuated' && probe.state === 'answering';

/** LXD 6 begins an evacuation by taking the member's vote away, which can stall a request for several seconds. */
const isLosingVote = ({ server_name }: Member, { members, operations }: ClusterSnapshot): boolean =>
  usesVoterRole(members) &&
  operations.some((each) => each.location === server_name && maintenanceOf(each) !== null);

/** A member that has not failed the check has been in the cluster since it began to respond. */
function served({ state, since }: DatabaseReading, { probe }: Member, atMs: number): DatabaseReading {
  const start = { served: since, failed: { atMs, witnessed: true }, unknown: probe.since }[state];
  return { state: 'served', since: start, observedAtMs: atMs };
}

function withReading(member: Member, database: DatabaseReading | undefined): Member {
  if (member.probe.database === database) return member;
  const { database: _database, ...probe } = member.probe;
  return { ...member, probe: { ...probe, ...(database && { database }) } };
}

/** The returned pass sends the requests that are due, and sets `probe.database`. */
export function checkDatabaseAccess(
  deps: DatabaseChecksDeps,
): (snapshot: ClusterSnapshot) => ClusterSnapshot {
  const { client, endpoints, clock, signal } = deps;
  /** Keyed by member URL. */
  let checks = new Map<string, Check>();
  /** An open request outlives its check, so that a member never has two. */
  const open = new Set<string>();
  /** Since when the member list has been read without a failure. */
  let listedSinceMs = Infinity;

  const request = async (member: Member, check: Check, origin: string): Promise<void> => {
    // A failure without quorum is not the member's.
    if (check.unservedSinceMs === null || check.unservedSinceMs < listedSinceMs)
      check.unservedSinceMs = clock.nowMs();
    open.add(member.url);
    const response = await fetchMembers(client, origin, { deadlineMs: DATABASE_DEADLINE_MS, signal });
    open.delete(member.url);
    check.nextAtMs = clock.nowMs() + Math.max(HEARTBEAT_INTERVAL_MS, checks.size * SPACING_MS);
    if (!response.ok) {
      // One error proves no partition, so the request is repeated before it counts.
      if (check.reading.state !== 'failed') check.nextAtMs = clock.nowMs() + FAILED_AFTER_MS / 5;
      return;
    }
    const isChange = check.reading.state !== 'served';
    check.reading = served(check.reading, member, clock.nowMs());
    check.unservedSinceMs = null;
    if (isChange && !signal.aborted) deps.onChange();
  };

  /** The member is to blame only if another one has served the list while its request waited or failed. */
  const hasFailed = ({ unservedSinceMs }: Check, url: string, listedAtMs: number): boolean =>
    unservedSinceMs !== null &&
    (open.has(url) || listedSinceMs <= unservedSinceMs) &&
    listedAtMs - Math.max(unservedSinceMs, listedSinceMs) >= FAILED_AFTER_MS;

  const advance = (member: Member, check: Check, snapshot: ClusterSnapshot): void => {
    const { cluster, parts, observedAtMs: nowMs } = snapshot;
    const { reading, unservedSinceMs } = check;
    const listedAtMs = parts.members.observedAtMs ?? 0;
    // Without quorum, a request would only add to those that wait.
    if (listedSinceMs === Infinity) return;
    if (cluster.answeringMember === member.server_name && listedAtMs > reading.observedAtMs) {
      check.reading = served(reading, member, listedAtMs);
      [check.unservedSinceMs, check.nextAtMs] = [null, listedAtMs + HEARTBEAT_INTERVAL_MS];
    } else if (hasFailed(check, member.url, listedAtMs)) {
      const start = { atMs: unservedSinceMs ?? nowMs, witnessed: reading.state === 'served' };
      const since = reading.state === 'failed' ? reading.since : start;
      check.reading = { state: 'failed', since, observedAtMs: listedAtMs };
    }
    const origin = endpoints.originFor(member);
    if (origin !== null && nowMs >= check.nextAtMs && !open.has(member.url))
      void request(member, check, origin);
  };

  return (snapshot) => {
    const { parts, watchedSinceMs, observedAtMs: nowMs } = snapshot;
    listedSinceMs = parts.members.status === 'ok' ? Math.min(listedSinceMs, nowMs) : Infinity;
    const before = checks;
    checks = new Map();
    if (before.size === 0 && !snapshot.members.some(needsCheck)) return snapshot;
    const members = snapshot.members.map((member) => {
      // The probe result is still the one from history.
      if ((member.probe.observedAtMs ?? 0) < watchedSinceMs) return member;
      if (!needsCheck(member)) return withReading(member, undefined);
      const check = before.get(member.url) ?? {
        reading: { state: 'unknown', since: member.probe.since, observedAtMs: nowMs },
        unservedSinceMs: null,
        nextAtMs: nowMs + (isLosingVote(member, snapshot) ? HEARTBEAT_INTERVAL_MS : 0),
      };
      checks.set(member.url, check);
      advance(member, check, snapshot);
      return withReading(member, check.reading);
    });
    return { ...snapshot, members };
  };
}
