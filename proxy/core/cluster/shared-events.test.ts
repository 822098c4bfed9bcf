import { pino } from 'pino';
import { expect, it, onTestFinished } from 'vitest';
import { scene } from '#testing/enrollment.ts';
import { openMemory } from '../history/testing/memory-store.ts';
import { NO_ADDRESSES } from '../lxd/endpoints.ts';
import { identityFor } from '../lxd/testing/connect.ts';
import { openCluster } from './open-cluster.ts';
import { createPinStore } from './pin-store.ts';
import { createClusterViews } from './state/cluster-views.ts';

it('redacts the events that it shares with other processes', async () => {
  const { sim, token } = await scene('lxd-5.21', { members: 1 });
  onTestFinished(() => sim.close());
  const store = openMemory();
  onTestFinished(() => store.close());
  const cluster = await openCluster(
    {
      ...identityFor(sim),
      key: 'prod',
      name: 'prod',
      endpoints: sim.endpoints,
      clientCertNotAfterMs: Date.now() + 86_400_000,
      files: null,
      from: 'file',
      serverCertNotAfterMs: null,
    },
    {
      spacing: async () => {},
      views: createClusterViews(),
      store,
      run: 'run-1',
      log: pino({ level: 'silent' }),
      now: Date.now,
      addresses: { load: async () => NO_ADDRESSES, save: async () => {} },
      pins: createPinStore('/nonexistent'),
      rollCallIntervalMs: 200,
      probeIntervalMs: 200,
      random: () => 0.5,
    },
  );
  onTestFinished(() => cluster.remove());
  cluster.start();
  const patience = { timeout: 10_000 };
  await expect.poll(() => cluster.view().snapshot.rings.events.status, patience).toBe('ok');

  const { secret } = JSON.parse(Buffer.from(await token(null), 'base64').toString());
  const shared = (): string => JSON.stringify([...cluster.share()].filter(({ kind }) => kind === 'events'));
  await expect.poll(shared, patience).toContain('"class":"token"');
  expect(shared()).not.toContain(secret);
});
