import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import type { TestCluster } from '#e2e/clusters/cluster.ts';
import { findLxd } from '#e2e/clusters/lxd.ts';
import { startReal } from '#e2e/clusters/real.ts';
import type { Setup } from '../scenario.ts';
import { prepareRealCluster } from './cluster.ts';

const CONTAINER = { type: 'container', storage: 'local', watch: true } as const;
const SETUP: Setup = {
  version: 'lxd-5.0',
  access: 'admin',
  members: 3,
  healing: false,
  instances: [
    { ...CONTAINER, id: 'web', project: 'default', member: 'node-1', autostart: true },
    { ...CONTAINER, id: 'db', project: 'shop', member: 'node-2', autostart: false },
  ],
};

const software = await findLxd();

describe('the ground truth of a real cluster', () => {
  if ('missing' in software) return it.skip(`not here: ${software.missing}`);
  let daemons: TestCluster;
  let cluster: Awaited<ReturnType<typeof prepareRealCluster>>;
  const stops = (): (string | null)[] => cluster.truth().instances.map(({ stopped }) => stopped);

  beforeAll(async () => {
    daemons = await startReal(software, { members: SETUP.members, prefix: 'node' });
    cluster = await prepareRealCluster(daemons, SETUP, () => undefined);
  });
  afterEach(() => cluster.repair());
  afterAll(async () => {
    await cluster?.close();
    await daemons?.close();
  });

  it('follows an instance through an evacuation and a restore', async () => {
    await cluster.apply({ kind: 'evacuate', member: 'node-2', forS: 1, fails: null });
    expect(cluster.truth().members[1]?.evacuation).toBe('done');
    expect(cluster.truth().instances[1]).toMatchObject({ member: 'node-3', stopped: null });
    await cluster.repair();
    expect(cluster.truth().instances[1]).toMatchObject({ member: 'node-2', stopped: null });
    await expect.poll(() => cluster.truth().members[1]?.isVoter, { timeout: 90_000 }).toBe(true);
  });

  it('repairs an instance that died but not one that a user stopped', async () => {
    await cluster.apply({ kind: 'stop', instance: 'web' });
    await cluster.apply({ kind: 'instance-dies', instance: 'db', forS: 1 });
    expect(stops()).toEqual(['requested', 'died']);
    await cluster.repair();
    expect(stops()).toEqual(['requested', null]);
    await cluster.apply({ kind: 'start', instance: 'web' });
    expect(stops()).toEqual([null, null]);
  });

  it.each(['freeze', 'crash'] as const)('shows running containers during a daemon %s', async (kind) => {
    await cluster.apply({ kind, member: 'node-2', forS: 1 });
    expect(cluster.truth().members[1]).toMatchObject({ isHostUp: true, isDaemonUp: false });
    expect(stops()).toEqual([null, null]);
  });

  it('shows that only instances with autostart return after a power loss', async () => {
    const undo = await cluster.apply({ kind: 'power-loss', members: ['node-1', 'node-2'], forS: 1 });
    expect(cluster.truth().database).toBe('lost');
    expect(stops()).toEqual(['host', 'host']);
    await undo?.();
    await expect.poll(stops, { timeout: 90_000, interval: 500 }).toEqual([null, 'host']);
  });
});
