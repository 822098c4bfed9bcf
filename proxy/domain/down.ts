/**
 * Decides whether a member is down. A failed probe alone is not proof, because the network path from Rollcall
 * may be at fault.
 */
import type { ClusterSnapshot, Member } from '../wire/snapshot.ts';
import { isDownForMaintenance } from './maintenance.ts';
import { allReportedOffline } from './quorum.ts';
import { anyServerResponds } from './reachability.ts';
import { MINUTE_MS } from './time.ts';
import { reportedStatusOf, probeStatusOf, shapeOf } from './member-status.ts';

/**
 * Falls back to the probe result if the status reported by the cluster is stale or the member is in
 * maintenance.
 */
export function isDown(member: Member, snapshot: ClusterSnapshot, nowMs: number): boolean {
  const { shape } = reportedStatusOf(member, snapshot, nowMs);
  const probeState = probeStatusOf(member.probe, snapshot, nowMs).state;
  if (probeState === 'answering' || (shape === 'evacuated' && isDownForMaintenance(member))) return false;
  if (shape === 'offline' && !allReportedOffline(snapshot.members)) return true;
  return (
    probeState === 'silent' &&
    shape !== 'online' &&
    shape !== 'attention' &&
    anyServerResponds(snapshot, nowMs)
  );
}

/**
 * Upper bound on the delay before LXD marks a member Offline. It is usually seconds, but depends on
 * `cluster.offline_threshold`.
 */
const MAX_OFFLINE_DELAY_MS = 10 * MINUTE_MS;

/**
 * Returns when a member that is down was last up, or null if Rollcall did not observe the failure. Prefers
 * the time of the first failed probe, unless that was so long before the member went Offline that the two are
 * unrelated.
 */
export function lastUpMs({ status, statusSince, probe }: Member): number | null {
  const offlineDelayMs = shapeOf(status) === 'offline' ? statusSince.atMs - probe.since.atMs : 0;
  const useProbeTime =
    probe.state === 'silent' && offlineDelayMs >= 0 && offlineDelayMs < MAX_OFFLINE_DELAY_MS;
  const { atMs, witnessed } = useProbeTime ? probe.since : statusSince;
  return witnessed ? atMs - 1 : null;
}
