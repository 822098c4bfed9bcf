/** Finds the instances that were using a storage pool while it hung, was full or had stopped its I/O. */

import { instanceKey } from '#core/domain/instances/instance-events.ts';
import { countOf, instancesIn, namesIn } from '#core/domain/instances/instance-lists.ts';
import { knownUntil } from '#core/domain/problems/record.ts';
import { poolsAffectedBy } from '#core/domain/resources/ceph.ts';
import { POOL_USERS, usesPool } from '#core/domain/resources/pool-users.ts';
import type { Result } from '#core/util/result.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { AffectedInstance } from '#core/wire/review.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { StoreFailure } from '../store.ts';
import { unwrap } from './store-reads.ts';

export type PoolPast = {
  allInstances(atMs: number): Promise<Result<{ value: readonly Instance[] | null }, StoreFailure>>;
  view(atMs: number): Promise<Result<{ view: { snapshot: ClusterSnapshot } }, StoreFailure>>;
};

/** The problem lists a limited number of users, and not their members, so the rest comes from the history. */
async function usersOf(past: PoolPast, problem: ProblemRecord, nowMs: number): Promise<AffectedInstance[]> {
  const { subject, since } = problem;
  const atMs = Math.max(since.atMs, knownUntil(problem, nowMs) - 1);
  const listed = instancesIn(problem, POOL_USERS);
  const instances = (await unwrap(past.allInstances(atMs))).value ?? [];
  const locations = new Map(instances.map((each) => [instanceKey(each), each.location]));
  const users = new Map<string, InstanceRef>(listed.instances.map((each) => [instanceKey(each), each]));
  if (listed.count > users.size) {
    const pools =
      subject.name === null
        ? poolsAffectedBy(namesIn(problem, 'pools'), (await unwrap(past.view(atMs))).view.snapshot)
        : [subject.name];
    for (const each of instances)
      if (usesPool(each, pools) && (subject.member ?? each.location) === each.location)
        users.set(instanceKey(each), each);
  }
  return [...users].map(([key, { project, name }]) => ({
    project,
    name,
    member: locations.get(key) ?? subject.member,
    effect: 'dependent',
  }));
}

export async function readPoolUsers(
  past: PoolPast,
  problems: readonly ProblemRecord[],
  nowMs: number,
): Promise<AffectedInstance[]> {
  const affected: AffectedInstance[] = [];
  for (const problem of problems)
    if (countOf(problem, POOL_USERS) > 0) affected.push(...(await usersOf(past, problem, nowMs)));
  return affected;
}
