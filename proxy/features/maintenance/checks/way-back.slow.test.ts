import { expect, it } from 'vitest';
import { startCluster } from '#testing/polled-cluster.ts';
import { buildPlan } from './plan.ts';
import { checkReadiness } from './readiness.ts';

const failedWith = (text: string) => ({ ok: false, message: expect.stringContaining(text) });

it.each(['lxd-5.0', 'incus-7'] as const)(
  'fails the gate of a later member with a stored backup on %s',
  async (version) => {
    const { sim, cluster } = await startCluster({ version });
    await sim.control.setBackups({ name: 'web', backups: ['nightly'] });
    const plan = await buildPlan(cluster, ['node-3', 'node-2'], Date.now);
    expect(
      plan.ok && plan.value.members.map(({ gates }) => gates.find(({ id }) => id === 'capacity')),
    ).toMatchObject([{ state: 'passed' }, { state: 'failed', message: expect.stringContaining('nightly') }]);
  },
);

it('delays the restore while an evacuated instance has a stored backup', async () => {
  const { sim, cluster } = await startCluster();
  await sim.control.evacuate('node-2');
  await sim.control.setBackups({ name: 'web', backups: ['nightly'] });
  expect(await checkReadiness(cluster, 'node-2')).toEqual(failedWith('web (nightly)'));
  await sim.control.setBackups({ name: 'web', backups: [] });
  expect(await checkReadiness(cluster, 'node-2')).toEqual({ ok: true });
});

it('delays the restore while an evacuated instance is protected from starting or in Error', async () => {
  const { sim, cluster } = await startCluster();
  await sim.control.evacuate('node-2');
  await sim.control.configureInstance({ name: 'web', config: { 'security.protection.start': 'true' } });
  expect(await checkReadiness(cluster, 'node-2')).toEqual(failedWith('security.protection.start'));
  await sim.control.breakInstance({ name: 'web' });
  expect(await checkReadiness(cluster, 'node-2')).toEqual(failedWith('Error'));
});

it('delays the restore until the networks of other projects have started', async () => {
  const { sim, cluster } = await startCluster();
  await sim.control.setProjectConfig('r&d', { 'features.networks': 'true' });
  await sim.control.setNetwork({ name: 'lab', project: 'r&d', type: 'ovn' });
  await sim.control.evacuate('node-2');
  await sim.control.setNetworkAvailable('node-2', 'lab', false, 'r&d');
  expect(await checkReadiness(cluster, 'node-2')).toEqual(failedWith('network r&d/lab'));
  await sim.control.setNetworkAvailable('node-2', 'lab', true, 'r&d');
  expect(await checkReadiness(cluster, 'node-2')).toEqual({ ok: true });
});
