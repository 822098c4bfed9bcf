/** Decides how long an evacuation excuses the watched instances that it has left stopped. */

import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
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
  // Nobody could restore the member while it was down.
  const backAtMs = outage?.backAtMs ?? 0;
  // A restore that fails at its first instance leaves no trace except its operation.
  if (isDeniedOperations(snapshot)) return Math.max(endedAtMs, backAtMs);
  const gapEndMs = Math.max(snapshot.watchedSinceMs, outage?.restarted === false ? backAtMs : 0);
  return gapEndMs > endedAtMs ? Math.max(gapEndMs, backAtMs) : null;
}

/** A reboot shows that the work went on, so it replaces a doubt. Without a deadline, only `thresholds.evacuated` ends the excuse. */
export function restoreDeadlineOf(member: Member, snapshot: ClusterSnapshot): RestoreDeadline | undefined {
  const backAtMs = backFromRebootAtMs(member);
  if (backAtMs !== null) return { reason: 'rebooted', atMs: backAtMs + GRACE_MS.restore };
  const doubtAtMs = inDoubtSinceMs(member, snapshot);
  return doubtAtMs === null ? undefined : { reason: 'unseen', atMs: doubtAtMs + GRACE_MS.work };
}
