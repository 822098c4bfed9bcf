/** Builds the simulated cluster of a scenario. */

import type { Sim, SimOptions } from '#sim/sim.ts';
import { heartbeatTimings } from '#sim/timings.ts';
import type { Scenario, Setup } from '../scenario.ts';
import type { TestedCluster } from '../truth.ts';
import { SimulatedCluster } from './simulated-cluster.ts';

const HOUR_MS = 3_600_000;

export const simOptionsOf = ({ seed, setup }: Scenario): SimOptions => ({
  seed,
  version: setup.version,
  members: setup.members,
  standalone: setup.standalone === true,
  instances: 0,
  timings: {
    ...(setup.workS !== undefined && { evacuationMs: setup.workS * 1000 }),
    ...(setup.offlineThresholdS !== undefined && heartbeatTimings(setup.offlineThresholdS)),
  },
});

export async function prepareCluster({ control }: Sim, setup: Setup): Promise<TestedCluster> {
  if (setup.healing) await control.setServerConfig({ 'cluster.healing_threshold': '30' });
  for (const { id, storage, autostart, watch, stateful, stopS, ...rest } of setup.instances) {
    const config = {
      'boot.autostart': String(autostart ?? ''),
      'user.rollcall.watch': String(watch ?? ''),
      'cluster.evacuate': storage === 'local' ? 'stop' : '',
      ...(stateful && { 'migration.stateful': 'true' }),
      // Small enough that capacity never prevents a maintenance run.
      'limits.memory': '1GiB',
    };
    await control.createInstance({ ...rest, name: id, pool: storage, status: 'Running', config });
    if (stopS !== undefined) await control.setStopTime({ name: id, project: rest.project, seconds: stopS });
  }
  // Otherwise the first start would look like a recent restart.
  const { instances, clock } = control.state();
  const startedAtMs = clock.nowMs() - HOUR_MS;
  for (const instance of instances.list())
    instances.update(instance, { createdAtMs: startedAtMs, lastUsedAtMs: startedAtMs });
  await control.setDisorder(setup.disorder?.maxDelayMs ?? 0);
  return new SimulatedCluster(control, setup);
}
