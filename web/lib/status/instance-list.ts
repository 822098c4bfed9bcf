import { isMemberListCurrent } from '~domain/database/reachability.ts';
import { areInstancesLive } from '~domain/freshness.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';

/**
 * Whether the statuses and counts of instances may be shown as current. Their own poll can take minutes to fail, so
 * they also expire with the member list, which shows within seconds that the database or Rollcall is gone.
 */
export const isInstanceListCurrent = (snapshot: ClusterSnapshot, nowMs: number): boolean =>
  areInstancesLive(snapshot.rings.instances, nowMs) && isMemberListCurrent(snapshot, nowMs);
