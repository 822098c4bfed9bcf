/** Decides how long an evacuation excuses the watched instances that it has left stopped. */

import type { ClusterSnapshot, Member } from '../../wire/snapshot.ts';
import { GRACE_MS } from '../disruptions/grace.ts';
import { isDaemonOnly } from '../disruptions/outage.ts';
import { evacuationBehind, isDeniedOperations } from './maintenance.ts';

export type RestoreDeadline = { reason: 'rebooted' | 'unseen'; atMs: number };

/** Returns when the member was back from its latest reboot, if that followed the evacuation. */
function backFromRebootAtMs({ disruption, host, statusSince }: Member): number | null {
  // The work goes on if the member is down again.
  if (disruption?.phase !== 'evacuated') return null;
  const { outage } = disruption;
  // LXD 5.0 reports no uptime.
  const isReboot = outage?.rebooted ?? (outage?.restarted === true && !isDaemonOnly(outage));
  // Only the latest outage is kept, so the boot time stands in for an earlier one.
  const atMs = (isReboot ? outage?.backAtMs : host?.bootAtMs) ?? null;
  return atMs !== null && atMs > statusSince.atMs ? atMs : null;
}

/** Returns since when Rollcall cannot tell whether the latest work on the member has succeeded. */
function inDoubtSinceMs(member: Member, snapshot: ClusterSnapshot): number | null {
  const { work, outage, phase } = member.disruption ?? {};
  const endedAtMs = Math.max(member.statusSince.atMs, work?.end?.atMs ?? 0);
  // `work.result` is no proof, because it is also inferred from a member on which nothing runs.
  if (evacuationBehind(member)?.state !== 'done') return endedAtMs;
  if (phase !== 'evacuated') return null;
  // A restore that fails at its first instance leaves no trace except its operation.
  if (isDeniedOperations(snapshot)) return endedAtMs;
  const gapEndMs = Math.max(
    snapshot.watchedSinceMs,
    outage?.restarted === false ? (outage.backAtMs ?? 0) : 0,
  );
  return gapEndMs > endedAtMs ? gapEndMs : null;
}

/** Returns the earliest deadline that applies. Without one, only `thresholds.evacuated` ends the excuse. */
export function restoreDeadlineOf(member: Member, snapshot: ClusterSnapshot): RestoreDeadline | undefined {
  const [backAtMs, doubtAtMs] = [backFromRebootAtMs(member), inDoubtSinceMs(member, snapshot)];
  const deadlines: RestoreDeadline[] = [];
  if (backAtMs !== null) deadlines.push({ reason: 'rebooted', atMs: backAtMs + GRACE_MS.restore });
  if (doubtAtMs !== null) deadlines.push({ reason: 'unseen', atMs: doubtAtMs + GRACE_MS.work });
  return deadlines.toSorted((a, b) => a.atMs - b.atMs)[0];
}
