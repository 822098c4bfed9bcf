/** Corrects the timestamps that this process wrote into a snapshot before the system clock jumped. */

import { type MoveTime, withMovedTimes } from '#core/util/moved-times.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';

/**
 * Shifts only timestamps between startup and the jump. Older ones came from an unknown clock, and newer ones are
 * already correct. `nowMs` is the time after the jump, and `byMs` is negative for a backward jump.
 */
export const afterJump =
  (startedAtMs: number, byMs: number, nowMs: number): MoveTime =>
  (atMs) =>
    atMs >= startedAtMs && atMs <= nowMs - byMs ? atMs + byMs : atMs;

export function shiftTimestamps(snapshot: ClusterSnapshot, byMs: number, nowMs: number): ClusterSnapshot {
  const { watchedSinceMs, parts, rings: slowPolls, leadership } = snapshot;
  const move = afterJump(watchedSinceMs, byMs, nowMs);
  return {
    ...snapshot,
    ...withMovedTimes({ parts, rings: slowPolls, leadership }, move),
    observedAtMs: move(snapshot.observedAtMs),
    watchedSinceMs: watchedSinceMs + byMs,
    ...(snapshot.problems && {
      // `seenAtMs` identifies the stored occurrence, so it stays.
      problems: snapshot.problems.map((problem) => ({
        ...withMovedTimes(problem, move),
        seenAtMs: problem.seenAtMs,
        ...(problem.earlierStarts && { earlierStarts: problem.earlierStarts.map(move) }),
      })),
    }),
    ...(snapshot.upgrade && { upgrade: withMovedTimes(snapshot.upgrade, move) }),
    ...(snapshot.instanceProblems && { instanceProblems: withMovedTimes(snapshot.instanceProblems, move) }),
    members: snapshot.members.map((member) => withMovedBoot(withMovedTimes(member, move), member.host, byMs)),
  };
}

/** The known boot time can come from an earlier clock, so the last uptime is preferred. */
function withMovedBoot(member: Member, known: Member['host'], byMs: number): Member {
  const { host, vitals } = member;
  if (host === undefined || known === undefined || known.bootAtMs === null) return member;
  const { stateAtMs, uptimeS } = vitals;
  const bootAtMs =
    stateAtMs === null || uptimeS === null ? known.bootAtMs + byMs : Math.round(stateAtMs - uptimeS * 1000);
  return { ...member, host: { ...host, bootAtMs } };
}
