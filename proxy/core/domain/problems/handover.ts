/** Explains the elections and vacant votes that follow when a member leaves or returns. */

import { isWorkingOnMember } from '../maintenance/maintenance-run.ts';
import { HANDOVER_MS, heartbeatLagMs } from '../server-timings.ts';
import type { ProblemKind } from './kind.ts';
import { DATABASE_KEY, UNREACHABLE_KEY, isMemberOutage } from './record.ts';
import type { Situation } from './situation.ts';

/** Whether a maintenance run has just changed its member. */
export function isHandoverOfRun({ snapshot, memberNamed, nowMs }: Situation): boolean {
  const { maintenanceRun: run } = snapshot;
  const member = run !== undefined && isWorkingOnMember(run) ? memberNamed(run.member) : undefined;
  if (run === undefined || member === undefined) return false;
  const changedAtMs = Math.max(run.stepSinceMs, member.probe.since.atMs, member.statusSince.atMs);
  return nowMs - changedAtMs < HANDOVER_MS + heartbeatLagMs(snapshot.cluster);
}

/** Finds the latest outage that explains the problem. A vote stays vacant for the whole outage of a member. */
export const precedingOutage: NonNullable<ProblemKind['causedBy']> = ({ code }, others, nowMs) =>
  [...others.values()]
    .filter((other) => {
      if (nowMs - (other.end?.atMs ?? nowMs) >= HANDOVER_MS) return false;
      if (other.key === DATABASE_KEY || other.key === UNREACHABLE_KEY) return true;
      const isAway = isMemberOutage(other) || other.code === 'down-for-maintenance';
      return isAway && (code === 'few-voters' || nowMs - other.seenAtMs < HANDOVER_MS);
    })
    .toSorted((a, b) => b.seenAtMs - a.seenAtMs)[0];
