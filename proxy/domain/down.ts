/**
 * Decides whether a member is down. A failed probe alone is not proof, because the network path from Rollcall
 * may be at fault.
 */
import type { ClusterSnapshot, Member } from '../wire/snapshot.ts';
import { isDownForMaintenance } from './maintenance.ts';
import { allReportedOffline } from './quorum.ts';
import { anyServerResponds } from './reachability.ts';
import { isStandalone } from './standalone.ts';
import { reportedStatusOf, probeStatusOf } from './member-status.ts';

/**
 * Falls back to the probe result if the status reported by the cluster is stale or the member is in
 * maintenance.
 */
export function isDown(member: Member, snapshot: ClusterSnapshot, nowMs: number): boolean {
  const { shape } = reportedStatusOf(member, snapshot, nowMs);
  const probeState = probeStatusOf(member.probe, snapshot, nowMs).state;
  if (probeState === 'answering' || (shape === 'evacuated' && isDownForMaintenance(member, snapshot, nowMs)))
    return false;
  if (shape === 'offline' && !allReportedOffline(snapshot.members)) return true;
  return (
    probeState === 'silent' &&
    shape !== 'online' &&
    shape !== 'attention' &&
    (isStandalone(snapshot) || anyServerResponds(snapshot, nowMs))
  );
}
