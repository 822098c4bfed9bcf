import { expect, it } from 'vitest';
import { z } from 'zod';
import { instance, stateOf } from '#core/domain/placement/testing/state.ts';
import type { Read } from './read-capacity.ts';
import { withFollowingDisks } from './read-following-disks.ts';

const FOLLOWS = { 'migration.follow_instance': 'true' };
const VOLUMES = [
  { name: 'data', location: 'node-3', config: FOLLOWS },
  { name: 'logs', location: 'node-1', config: FOLLOWS },
  { name: 'logs', location: 'node-3', config: {} },
];

it.each([
  ['virtual-machine', 'local', 'data', ['disk']],
  ['virtual-machine', 'local', 'logs', []],
  ['virtual-machine', 'local', 'hidden', 'unreadable'],
  ['virtual-machine', 'ceph', 'data', undefined],
  ['container', 'local', 'data', undefined],
])('a %s with the volume %s/%s has the following disks %j', async (type, pool, source, expected) => {
  const read: Read = (_path, schema) => Promise.resolve(z.parse(schema, VOLUMES));
  const { instances, pools } = stateOf('Incus 7.8', [
    instance('app', { type, devices: { disk: { type: 'disk', pool, source } } }),
  ]);
  const [app] = await withFollowingDisks(read, instances, () => true, pools);
  expect(app?.followingDisks).toEqual(expected);
});
