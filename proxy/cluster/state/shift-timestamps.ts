/** Corrects the timestamps that this process wrote into a snapshot before the system clock jumped. */
import type { ClusterSnapshot, PartState, Since } from '../../wire/snapshot.ts';

/** `nowMs` is the time after the jump. `byMs` is negative for a backward jump. */
export function shiftTimestamps(snapshot: ClusterSnapshot, byMs: number, nowMs: number): ClusterSnapshot {
  const { watchedSinceMs, parts, rings, leadership, began } = snapshot;
  // Shift only timestamps between startup and the jump. Older ones came from an unknown clock, and newer ones
  // are already correct.
  const move = (atMs: number): number =>
    atMs >= watchedSinceMs && atMs <= nowMs - byMs ? atMs + byMs : atMs;
  const moveAny = (atMs: number | null): number | null => (atMs === null ? null : move(atMs));
  const moveSince = (since: Since): Since => ({ ...since, atMs: move(since.atMs) });
  const movePart = <T extends PartState>(part: T): T => ({
    ...part,
    observedAtMs: moveAny(part.observedAtMs),
    failingSinceMs: moveAny(part.failingSinceMs),
  });
  return {
    ...snapshot,
    observedAtMs: move(snapshot.observedAtMs),
    watchedSinceMs: watchedSinceMs + byMs,
    parts: {
      server: movePart(parts.server),
      cluster: movePart(parts.cluster),
      members: movePart(parts.members),
      groups: movePart(parts.groups),
    },
    rings: {
      state: movePart(rings.state),
      resources: movePart(rings.resources),
      pools: movePart(rings.pools),
      instances: movePart(rings.instances),
      operations: movePart(rings.operations),
      warnings: movePart(rings.warnings),
      events: movePart(rings.events),
    },
    began: Object.fromEntries(Object.entries(began).map(([key, since]) => [key, moveSince(since)])),
    ...(snapshot.problems && {
      // `seenAtMs` identifies the stored occurrence, so it stays.
      problems: snapshot.problems.map((problem) => ({
        ...problem,
        since: moveSince(problem.since),
        ...(problem.lastPresentAtMs !== undefined && { lastPresentAtMs: move(problem.lastPresentAtMs) }),
        ...(problem.earlierStarts && { earlierStarts: problem.earlierStarts.map(move) }),
        ...(problem.end && { end: { ...problem.end, atMs: move(problem.end.atMs) } }),
      })),
    }),
    leadership: leadership && { ...leadership, since: moveSince(leadership.since) },
    ...(snapshot.instanceProblems && {
      instanceProblems: snapshot.instanceProblems.map((problem) => ({
        ...problem,
        since: moveSince(problem.since),
        ...(problem.lastRunningAtMs !== undefined && { lastRunningAtMs: move(problem.lastRunningAtMs) }),
      })),
    }),
    members: snapshot.members.map((member) => ({
      ...member,
      statusSince: moveSince(member.statusSince),
      ...(member.maintenance && {
        maintenance: {
          ...member.maintenance,
          startedAtMs: move(member.maintenance.startedAtMs),
          endedAtMs: moveAny(member.maintenance.endedAtMs),
        },
      }),
      // The boot time is computed from the uptime, so it is read again with the corrected clock.
      ...(member.host && { host: { ...member.host, bootAtMs: null } }),
      ...(member.pendingReboot && {
        pendingReboot: {
          ...member.pendingReboot,
          bootAtMs: move(member.pendingReboot.bootAtMs),
          lastSeenAtMs: move(member.pendingReboot.lastSeenAtMs),
          downAtMs: moveAny(member.pendingReboot.downAtMs),
          backAtMs: move(member.pendingReboot.backAtMs),
        },
      }),
      ...(member.unavailable && {
        unavailable: member.unavailable.map((each) => ({ ...each, since: moveSince(each.since) })),
      }),
      probe: {
        ...member.probe,
        observedAtMs: moveAny(member.probe.observedAtMs),
        since: moveSince(member.probe.since),
      },
      vitals: {
        ...member.vitals,
        stateAtMs: moveAny(member.vitals.stateAtMs),
        resourcesAtMs: moveAny(member.vitals.resourcesAtMs),
        poolsAtMs: moveAny(member.vitals.poolsAtMs),
      },
    })),
  };
}
