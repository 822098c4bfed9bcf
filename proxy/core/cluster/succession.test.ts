import { mkdtemp, readFile, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pino } from 'pino';
import { expect, it } from 'vitest';
import { startSim } from '#sim/sim.ts';
import type { ClusterConfig } from '../config/config.ts';
import { systemFiles } from '../config/files.ts';
import { storedPinFile, withStoredPin } from '../config/stored-pin.ts';
import { openMemory } from '../history/testing/memory-store.ts';
import { NO_ADDRESSES } from '../lxd/endpoints.ts';
import { identityFor } from '../lxd/testing/connect.ts';
import { openCluster } from './open-cluster.ts';
import { createPinStore } from './pin-store.ts';
import { createClusterViews } from './state/cluster-views.ts';

const patience = { timeout: 60_000, interval: 20 };

it('accepts a certificate that the cluster announced, and stores its pin', async (context) => {
  const dataDir = await mkdtemp(join(tmpdir(), 'rollcall-pin-'));
  context.onTestFinished(() => rm(dataDir, { recursive: true }));
  const sim = await startSim({ members: 2, speed: 10, instances: 0 });
  context.onTestFinished(() => sim.close());
  const settings: ClusterConfig = {
    ...identityFor(sim),
    key: 'prod',
    name: 'prod',
    endpoints: sim.endpoints,
    clientCertNotAfterMs: Date.now() + 86_400_000,
    files: null,
    from: 'file',
    serverCertNotAfterMs: null,
  };
  const logged: string[] = [];
  const store = openMemory();
  context.onTestFinished(() => store.close());
  const cluster = await openCluster(settings, {
    spacing: async () => {},
    views: createClusterViews(),
    store,
    run: 'run-1',
    log: pino({ base: null }, { write: (line: string) => void logged.push(line) }),
    now: Date.now,
    addresses: { load: async () => NO_ADDRESSES, save: async () => {} },
    pins: createPinStore(dataDir),
    rollCallIntervalMs: 200,
    probeIntervalMs: 200,
    random: () => 0.5,
  });
  context.onTestFinished(() => cluster.remove());
  cluster.start();
  const answering = (): number =>
    cluster.view().snapshot.members.filter(({ probe }) => probe.state === 'answering').length;
  await expect.poll(answering, patience).toBe(2);

  await sim.control.updateCertificate();
  await expect.poll(() => cluster.config().serverFingerprint, patience).toBe(sim.serverFingerprint);
  await expect.poll(() => cluster.view().snapshot.trust.pin, patience).toBe(sim.serverFingerprint);
  await expect.poll(answering, patience).toBe(2);
  expect(logged.join('')).toContain('pinned the new cluster certificate');

  const file = storedPinFile(dataDir, 'prod');
  expect((await stat(file)).mode & 0o777).toBe(0o600);
  expect(JSON.parse(await readFile(file, 'utf8'))).toEqual({
    insteadOf: settings.serverFingerprint,
    fingerprint: sim.serverFingerprint,
  });
  expect(withStoredPin(settings, dataDir, systemFiles).serverFingerprint).toBe(sim.serverFingerprint);
});
