/**
 * Decides whether a member is down. A failed probe is not enough, since only the route from Rollcall may be
 * broken.
 */
import type { ClusterSnapshot, Member } from '../wire/snapshot.ts';
import { isDownForMaintenance } from './maintenance.ts';
import { allReportedOffline } from './quorum.ts';
import { anyServerResponds } from './reachability.ts';
import { MINUTE_MS } from './time.ts';
import { reportedStatusOf, probeStatusOf, shapeOf } from './member-status.ts';

/** The probe decides if the reported status is stale or the member is in maintenance. */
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
 * Returns when a down member was last up, or null if the failure was not observed. Uses the time its probe
 * began to fail, unless that was too long before it went Offline to have the same cause.
 */
export function lastUpMs({ status, statusSince, probe }: Member): number | null {
  const offlineDelayMs = shapeOf(status) === 'offline' ? statusSince.atMs - probe.since.atMs : 0;
  const useProbeTime =
    probe.state === 'silent' && offlineDelayMs >= 0 && offlineDelayMs < MAX_OFFLINE_DELAY_MS;
  const { atMs, witnessed } = useProbeTime ? probe.since : statusSince;
  return witnessed ? atMs - 1 : null;
}
