import { expect, test } from 'vitest';
import { MINUTE, SECOND } from '#core/domain/testing/snapshots.ts';
import { type WatchOptions, startCluster } from '#testing/watch.ts';

const EMPTY = JSON.stringify({ type: 'sync', metadata: [] });

async function begin(options: Partial<WatchOptions> = {}) {
  const cluster = await startCluster({ version: 'lxd-6', who: 'viewer', instances: 300 });
  await cluster.sim.control.setNetwork({ name: 'uplink', type: 'physical' });
  const watching = cluster.watch({ intervalMs: 10 * SECOND, ...options });
  await cluster.until(() => expect(watching.register.instances.size()).toBe(300));
  await cluster.pass(10 * SECOND);
  return { ...cluster, ...watching, control: cluster.sim.control };
}

test('keeps all instances through empty lists, with few requests, and then finds a real deletion', async () => {
  const { control, pass, register, asked, snapshots, latest } = await begin();
  await control.loseEvents(true);
  await control.omitFromLists(1);
  await pass(3 * MINUTE);
  expect(register.instances.size()).toBe(300);
  expect(latest().rings.instances.failure).not.toBeNull();
  expect(asked.filter(({ path }) => /^\/1\.0\/instances\/[^/]+$/.test(path)).length).toBeLessThan(120);
  const statuses = snapshots.flatMap(({ rings }) => [rings.instances.status, rings.operations.status]);
  expect(statuses).not.toContain('refused');

  for (const { name, project } of (await control.instances()).slice(0, 1))
    await control.deleteInstance({ name, project });
  await control.omitFromLists(0);
  await pass(70 * SECOND);
  expect([register.instances.size(), register.instances.outdatedMembers()]).toEqual([299, []]);
  expect(latest().rings.instances.failure).toBeNull();
});

test('does not take empty lists for a denial while an instance is readable', async () => {
  let isEmpty = false;
  const { pass, register, latest } = await begin({
    alter: (path, body) => (isEmpty && /^\/1\.0\/(?:instances|projects)(?:\?|$)/.test(path) ? EMPTY : body),
  });
  isEmpty = true;
  await pass(70 * SECOND);
  expect([latest().rings.instances.status, register.instances.size()]).toEqual(['ok', 300]);
});

test('keeps the projects and networks that a list omits', async () => {
  const { control, pass, register, asked } = await begin();
  const before = register.placementSettings();
  await control.omitFromLists(1);
  await control.setServerConfig({ 'user.note': 'causes a poll' });
  await pass(70 * SECOND);
  expect(asked.filter(({ path }) => path.startsWith('/1.0/projects/'))).toHaveLength(1);
  expect(before?.networks).toContainEqual({ name: 'uplink', type: 'physical' });
  expect(register.placementSettings()).toEqual(before);
});

test('drops a deleted network although a host interface has its name', async () => {
  const { control, pass, register } = await begin();
  await control.setNetwork({ name: 'uplink', type: 'physical', managed: false });
  await control.setServerConfig({ 'user.note': 'causes a poll' });
  await pass(70 * SECOND);
  expect(register.placementSettings()?.networks?.map(({ name }) => name)).toEqual(['br0']);
});
