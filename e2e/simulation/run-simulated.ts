import os from 'node:os';
import { startSim } from '../../proxy/sim/sim.ts';
import { type RunResult, runScenario } from './run.ts';
import type { Scenario } from './scenario.ts';
import { prepareCluster, simOptionsOf } from './simulated/cluster.ts';

export async function runSimulated(scenario: Scenario): Promise<RunResult> {
  const sim = await startSim(simOptionsOf(scenario));
  try {
    const { endpoints, serverCertPem, admin, viewer, restricted, restrictedWithProjects: projects } = sim;
    const client = { admin, viewer, projects, restricted }[scenario.setup.access];
    const actions = await sim.addAdmin('rollcall-actions');
    const cluster = await prepareCluster(sim, scenario.setup);
    // Rollcall reads the uptime of its own machine if the server reports none.
    os.uptime = () => (Date.now() - (cluster.truth().ownHost?.bootedAtMs ?? 0)) / 1000;
    return await runScenario(scenario, cluster, { endpoints, serverCertPem, client, actions });
  } finally {
    await sim.close();
  }
}
