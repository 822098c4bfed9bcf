import { expect, it } from 'vitest';
import { CLUSTER } from '#core/domain/problems/kind.ts';
import { poolUserParams } from '#core/domain/resources/pool-users.ts';
import { problemInterval } from '#core/domain/testing/problem-intervals.ts';
import { instance, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { ok } from '#core/util/result.ts';
import { readPoolUsers } from './pool-users.ts';

const remote = { name: 'remote', driver: 'ceph', remote: true, usedBytes: 1, totalBytes: 9, members: 3 };

it.each([
  ['Ceph', 'ceph-health', CLUSTER, 3],
  ['Ceph, beyond those that the problem lists', 'ceph-health', CLUSTER, 30],
  ['a pool that hangs', 'pool-unreadable', { kind: 'pool', name: 'remote', member: null }, 30],
] as const)('finds the users of %s', async (_title, code, subject, count) => {
  const users = Array.from({ length: count }, (_, index) =>
    instance(`web-${index}`, 'node-2', { pools: ['remote'] }),
  );
  const all = [
    ...users,
    instance('local', 'node-2', { pools: ['default'] }),
    instance('off', 'node-2', { pools: ['remote'], status: 'Stopped' }),
  ];
  const past = {
    allInstances: async () => ok({ value: all }),
    view: async () => ok({ view: { snapshot: snapshotOf({ pools: [remote] }) } }),
  };
  const params = { pools: ['lxd_remote'], ...poolUserParams(all, ['remote']) };
  const found = await readPoolUsers(past, [problemInterval(code, subject, 0, 1000, { params })], 2000);
  expect(new Set(found)).toEqual(
    new Set(users.map(({ project, name }) => ({ project, name, member: 'node-2', effect: 'dependent' }))),
  );
});
