import { areInstancesLive } from '~domain/freshness.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { canReadingsBeCurrent } from '~domain/members/readings.ts';

/** Whether the statuses and counts of instances may be shown as current. */
export const isInstanceListCurrent = (snapshot: ClusterSnapshot, nowMs: number): boolean =>
  areInstancesLive(snapshot.rings.instances, nowMs) && canReadingsBeCurrent(snapshot, nowMs);
