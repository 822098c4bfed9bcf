import os from 'node:os';
import { startSim } from '#sim/sim.ts';
import { trueClock, trueNow, wallClock } from './clock.ts';
import type { PreparedFault } from './quiet/fault.ts';
import { QUIET_FAULTS } from './quiet/faults.ts';
import { type RunResult, runScenario } from './run.ts';
import type { Scenario, Setup } from './scenario.ts';
import { prepareCluster, simOptionsOf } from './simulated/cluster.ts';
import { createRoutes } from './simulated/routes.ts';
import { capturePackets, routePackets } from './virtual/network.ts';

/** Only an admin can read the setting. */
const thresholdOption = ({ access, offlineThresholdS }: Setup): object =>
  offlineThresholdS === undefined || access === 'admin' ? {} : { offlineThreshold: `${offlineThresholdS}s` };

export async function runSimulated(scenario: Scenario): Promise<RunResult> {
  const sim = await startSim({ ...simOptionsOf(scenario), clock: trueClock });
  const { uptime } = os;
  let quiet: PreparedFault | undefined;
  try {
    const { endpoints, serverCertPem, admin, viewer, restricted, restrictedWithProjects: projects } = sim;
    const client = { admin, viewer, projects, restricted }[scenario.setup.access];
    const actions = await sim.addAdmin('rollcall-actions');
    const cluster = await prepareCluster(sim, scenario.setup);
    // Rollcall reads the uptime of its own machine if the server reports none.
    os.uptime = () => {
      const host = cluster.truth().ownHost;
      return host ? (trueNow() - host.bootedAtMs) / 1000 : uptime();
    };
    const network = createRoutes(sim, scenario.setup.gateway);
    routePackets(network.route);
    const step = scenario.steps.find((each) => each.kind === 'quiet');
    quiet = step && (await QUIET_FAULTS[step.code].prepare(sim, step));
    const connection = {
      endpoints: network.endpoints,
      serverCertPem,
      client,
      actions,
      options: { ...quiet?.options, ...thresholdOption(scenario.setup) },
    };
    const received: RunResult['received'] = [];
    if (scenario.capture)
      capturePackets((port, text) => {
        if (endpoints.some((url) => url.endsWith(`:${port}`))) received.push({ atMs: trueNow(), port, text });
      });
    const result = await runScenario(scenario, cluster, connection, quiet);
    return scenario.capture ? { ...result, received } : result;
  } finally {
    os.uptime = uptime;
    wallClock.aheadMs = 0;
    quiet?.close?.();
    await sim.close();
  }
}
