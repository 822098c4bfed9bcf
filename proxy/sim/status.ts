import { goDuration, goTime } from './go-format.ts';
import type { SimulatedVersion } from './versions.ts';

/** A member's version relative to the others, or undefined if all are equal. */
export type VersionGap = 'newer' | 'older' | undefined;

export type Evacuation = 'none' | 'evacuating' | 'evacuated' | 'restoring';

export type StatusSource = {
  evacuation: Evacuation;
  blocked: boolean;
  heartbeatAtMs: number;
  versionGap?: VersionGap;
};

/**
 * On versions without the Evacuating and Restoring states, a member is Evacuated as soon as an evacuation
 * starts and Online as soon as a restore starts.
 */
export const evacuationStatus = (evacuation: Evacuation, version: SimulatedVersion): string | undefined => {
  if (evacuation === 'none') return undefined;
  if (evacuation === 'evacuated') return 'Evacuated';
  if (!version.extensions.includes('cluster_evacuating_restoring'))
    return evacuation === 'evacuating' ? 'Evacuated' : undefined;
  return evacuation === 'evacuating' ? 'Evacuating' : 'Restoring';
};

/** A heartbeat exactly as old as the threshold is not overdue. */
export const isOverdue = (heartbeatAtMs: number, nowMs: number, thresholdMs: number): boolean =>
  nowMs - heartbeatAtMs > thresholdMs;

/**
 * Uses the same precedence as real servers: evacuation, then an overdue heartbeat, then a version mismatch.
 */
export function statusOf(
  member: StatusSource,
  nowMs: number,
  thresholdMs: number,
  version: SimulatedVersion,
): { status: string; message: string } {
  const evacuation = evacuationStatus(member.evacuation, version);
  if (evacuation) return { status: evacuation, message: 'Unavailable due to maintenance' };
  if (isOverdue(member.heartbeatAtMs, nowMs, thresholdMs)) {
    const rounded = { rounded: version.roundedMessage };
    const age = goDuration(nowMs - member.heartbeatAtMs, rounded);
    return {
      status: 'Offline',
      message: `No heartbeat for ${age} (${goTime(member.heartbeatAtMs, rounded)})`,
    };
  }
  if (member.versionGap === 'newer' && version.blocksNewerMembers)
    return { status: 'Blocked', message: 'LXD version is newer than other members' };
  if (member.blocked || member.versionGap === 'older')
    return { status: 'Blocked', message: version.blockedMessage };
  return { status: 'Online', message: 'Fully operational' };
}
