/** Polls a simulated cluster without the rest of Rollcall. Both stop when the test ends. */

import { pino } from 'pino';
import { expect, onTestFinished } from 'vitest';
import type { Cluster } from '../core/cluster/cluster.ts';
import { openClusters } from '../core/cluster/clusters.ts';
import type { MonitoringConfig } from '../core/config/config.ts';
import { openMemory } from '../core/history/testing/memory-store.ts';
import { takeBaseline } from '../features/maintenance/checks/baseline.ts';
import type { Baseline } from '../features/maintenance/checks/types.ts';
import { type Sim, type SimOptions, startSim } from '../sim/sim.ts';
import { clusterOf } from './service.ts';
import { waitFor } from './wait-for.ts';

type Options = SimOptions & {
  /** The monitoring certificate. The restricted one cannot see instances or their events. */
  reader?: 'restricted' | 'admin';
  monitoring?: MonitoringConfig;
  pollMs?: number;
};

/** `web` runs on node-2, and node-1 is the leader. */
export async function startCluster({
  reader = 'restricted',
  monitoring = {},
  pollMs = 200,
  ...options
}: Options = {}): Promise<{ sim: Sim; cluster: Cluster }> {
  const sim = await startSim({ members: 3, speed: 20, instances: 0, ...options });
  if (options.standalone !== true)
    await sim.control.createInstance({ name: 'web', member: 'node-2', status: 'Running' });
  const config = { ...clusterOf(sim, 'prod', sim[reader]), monitoring };
  const actions = { ...clusterOf(sim, 'prod', sim.admin), withoutLogIn: true };
  const store = openMemory();
  const clusters = await openClusters([{ ...config, actions }], {
    store,
    log: pino({ level: 'silent' }),
    now: Date.now,
    run: 'run-1',
    lastChangeId: 0,
    addresses: null,
    rollCallIntervalMs: pollMs,
    probeIntervalMs: pollMs,
    random: () => 0,
  });
  onTestFinished(async () => {
    await clusters.stop();
    await clusters.close();
    await store.close();
    await sim.close();
  });
  clusters.start();
  const cluster = clusters.get('prod');
  if (cluster === undefined) throw new Error('the cluster was not opened');
  await waitFor(async () => {
    const { members, rings: slowPolls } = cluster.view().snapshot;
    expect(new Set(members.map(({ probe }) => probe.state))).toEqual(new Set(['answering']));
    if (reader === 'admin') expect(slowPolls.events.status).toBe('ok');
  });
  return { sim, cluster };
}

export async function baselineOf(cluster: Cluster, member: string, previous?: Baseline): Promise<Baseline> {
  const baseline = await takeBaseline(cluster, member, Date.now, previous);
  if (!baseline.ok) throw new Error(baseline.error);
  return baseline.value;
}
