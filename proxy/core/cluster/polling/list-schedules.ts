/** Defines how often the cluster-wide lists are polled, and which response times count as their cost. */

import { isInService } from '#core/domain/members/member-status.ts';
import { FINISHED_OPERATION_MS } from '#core/domain/server-timings.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';

/**
 * The default interval of each poll, and the fraction of one server CPU core that it may use. Together, these
 * polls use less than half of Rollcall's CPU budget of 1% per member, which leaves the rest for the member
 * list. Events provide updates between polls.
 * Even a short list can be expensive. With 5,000 instances, LXD takes a second to list the instances and
 * nearly as long to list the pools, because each pool lists the instances that use it.
 * `maxMs` limits the interval, even if the poll then exceeds its share.
 */
export const SCHEDULES = {
  // With jitter and the request's deadline, a stop without an event is found within 2 minutes.
  instances: { everyMs: 60_000, maxMs: 90_000, costShare: 0.002 },
  operations: { everyMs: 20_000, maxMs: 120_000, costShare: 0.001 },
  warnings: { everyMs: 30_000, maxMs: 120_000, costShare: 0.0005 },
  pools: { everyMs: 300_000, maxMs: 600_000, costShare: 0.0005 },
  placement: { everyMs: 600_000, maxMs: 600_000, costShare: 0.0002 },
} as const;
export type ListName = keyof typeof SCHEDULES;

/** The interval of the operations where no event announces some of them. It finds even one that ends at once. */
export const SILENT_OPERATIONS_MS = 0.8 * FINISHED_OPERATION_MS;

const LARGE_CLUSTER = { aboveInstances: 2000, maxMsFactor: 6 } as const;

export const maxIntervalMs = (name: ListName, instances: number): number =>
  SCHEDULES[name].maxMs * (instances > LARGE_CLUSTER.aboveInstances ? LARGE_CLUSTER.maxMsFactor : 1);

/** A daemon that has just started accepts requests some time before it can answer them. */
const STARTUP_MS = 30_000;

/** Lists wait for the database and for every member that the cluster still considers up. */
export const canStallLists = ({ parts, members }: ClusterSnapshot, nowMs: number): boolean =>
  parts.members.status === 'failed' ||
  members.some(
    ({ status, probe }) =>
      (probe.state === 'silent' && isInService(status)) ||
      (probe.since.witnessed && nowMs - probe.since.atMs < STARTUP_MS),
  );
