/**
 * A large cluster changes every few seconds, for example with each CI job. Its pages collect such routine changes
 * instead of reloading for each one.
 */

import { totalInstances } from '~domain/instances/instance.ts';
import type { ClusterView } from '~wire/delta.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';

const LARGE_INSTANCES = 200;
const CLUSTER_LIST_MS = 5000;
const MEMBER_LIST_MS = 30_000;
/** The proxy reads an instance after its event, so a list from just after the event may still lack the change. */
const READ_AFTER_EVENT_MS = 5000;

/** Whether the data of `member`, or of the whole cluster if that is null, may wait. It never does during a fault. */
export const isPaced = ({ members, problems = [] }: ClusterSnapshot, member: string | null): boolean =>
  members.reduce((sum, { vitals }) => sum + (vitals.instances ? totalInstances(vitals.instances) : 0), 0) >
    LARGE_INSTANCES &&
  !problems.some(
    ({ end, level, members: concerned }) =>
      !end && level !== 'notice' && (member === null || concerned.length === 0 || concerned.includes(member)),
  );

/** How old a list of instances from `listAtMs` may become before a newer one replaces it. */
export function maxListAgeMs(
  { snapshot, events }: ClusterView,
  member: string | null,
  listAtMs: number,
): number {
  if (!isPaced(snapshot, member)) return 0;
  const hasOwnEvent = events.some(
    ({ atMs, location }) => atMs > listAtMs - READ_AFTER_EVENT_MS && (location ?? member) === member,
  );
  const maxAgeMs = member === null ? CLUSTER_LIST_MS : hasOwnEvent ? 0 : MEMBER_LIST_MS;
  // A list expires after three polls.
  return Math.min(maxAgeMs, 2 * snapshot.rings.instances.everyMs);
}
