/** Reads how far a member is evacuated. It decides the next step when the result of an action is not known. */

import { z } from 'zod';
import type { Cluster } from '#core/cluster/cluster.ts';
import { isFinal, maintenanceOf } from '#core/domain/activity/operation.ts';
import { isLeader } from '#core/domain/database/roles.ts';
import { shapeOf } from '#core/domain/members/member-status.ts';
import { OperationSchema } from '#core/lxd/read/operations.ts';
import { listOf } from '#core/lxd/read/read.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import { ORIGIN_KEY, at } from '../actions/requests.ts';
import { readerOf } from './checks/member-reads.ts';
import { namesOf } from './renames.ts';
import type { RollingMember } from './run.ts';

type Placement = {
  isEvacuated: boolean;
  /** Whether an evacuation or restore is running. The member's status changes as soon as one starts. */
  isBusy: boolean;
  /** Whether an instance on the member is not stopped. */
  hasActiveInstances: boolean;
  /** Whether an instance that was evacuated from the member is still on another one. */
  hasDisplacedInstances: boolean;
};

const OperationsByStatus = z.nullable(z.record(z.string(), listOf(OperationSchema)));

/** Returns the member's entry in the member list, or null if it has none. */
export async function readListing(
  cluster: Cluster,
  name: string,
): Promise<Result<{ status: string; isLeader: boolean } | null, Failure>> {
  const members = await readerOf(cluster).members();
  if (!members.ok) return members;
  const member = members.value.find(({ server_name }) => server_name === name);
  return ok(member === undefined ? null : { status: member.status, isLeader: isLeader(member.roles) });
}

export async function readPlacement(
  cluster: Cluster,
  member: RollingMember,
): Promise<Result<Placement, Failure>> {
  const { name } = member;
  const reader = readerOf(cluster);
  // Read the operations first, so that an operation that ends in between cannot look finished but incomplete.
  const operations = await reader.read(at`operations?recursion=1`, OperationsByStatus);
  if (!operations.ok) return operations;
  const [listing, instances] = await Promise.all([readListing(cluster, name), reader.instances()]);
  if (!listing.ok) return listing;
  if (listing.value === null) return err({ kind: 'not-found', message: `${name} is not in the member list` });
  if (!instances.ok) return instances;
  return ok({
    isEvacuated: shapeOf(listing.value.status) === 'evacuated',
    isBusy: Object.values(operations.value ?? {})
      .flat()
      .some((operation) => !isFinal(operation) && maintenanceOf(operation) !== null),
    hasActiveInstances: instances.value.some(
      ({ location, status }) => location === name && status !== 'Stopped',
    ),
    hasDisplacedInstances: instances.value.some(
      ({ location, config }) => location !== name && namesOf(member).includes(config[ORIGIN_KEY] ?? ''),
    ),
  });
}

export const isFullyEvacuated = ({ isEvacuated, isBusy, hasActiveInstances }: Placement): boolean =>
  isEvacuated && !isBusy && !hasActiveInstances;

export const isFullyRestored = ({ isEvacuated, isBusy, hasDisplacedInstances }: Placement): boolean =>
  !isEvacuated && !isBusy && !hasDisplacedInstances;
