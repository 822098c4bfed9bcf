/** Runs a seed in real time against a new cluster of real daemons. */

import type { Identity, TestCluster } from '#e2e/clusters/cluster.ts';
import { findIncus } from '#e2e/clusters/incus.ts';
import { findLxd } from '#e2e/clusters/lxd.ts';
import { startReal } from '#e2e/clusters/real.ts';
import type { MaybeAvailable, Software } from '#e2e/clusters/software.ts';
import { type RunResult, runScenario } from '../run.ts';
import type { Access, Scenario, ServerVersion } from '../scenario.ts';
import { prepareRealCluster } from './cluster.ts';
import { realScenarioOf } from './limits.ts';

export type RealServer = { software: Software; version: ServerVersion };

const LXD_VERSIONS: readonly [labelPrefix: string, version: ServerVersion][] = [
  ['LXD 5.0.', 'lxd-5.0'],
  ['LXD 5.21.', 'lxd-5.21'],
  ['LXD 6.10', 'lxd-6.10'],
  ['LXD 6.', 'lxd-6'],
];

const note = (text: string): void => void process.stderr.write(`${text}\n`);

/** `lxd` is the first one on `PATH`. */
export async function findServer(name: 'lxd' | 'incus-6' | 'incus-7'): Promise<MaybeAvailable<RealServer>> {
  const software = await (name === 'lxd' ? findLxd() : findIncus(name === 'incus-6' ? 6 : 7));
  if ('missing' in software) return software;
  const version =
    name === 'lxd' ? LXD_VERSIONS.find(([prefix]) => software.label.startsWith(prefix))?.[1] : name;
  if (version === undefined) return { missing: `${software.label} is not supported. Use LXD 5.0, 5.21 or 6` };
  return { software, version };
}

export async function runReal(
  { software, version }: RealServer,
  seed: number,
): Promise<{ scenario: Scenario; result: RunResult }> {
  const scenario = realScenarioOf(seed, version);
  const { setup } = scenario;
  note(`Running seed ${seed} on ${software.label}. This takes several minutes.`);
  const daemons = await startReal(software, { members: setup.members, prefix: 'node' });
  try {
    const cluster = await prepareRealCluster(daemons, setup, (error) =>
      note(`An operator's request failed: ${String(error)}`),
    );
    try {
      const { endpoints, serverCertPem } = daemons;
      const connection = {
        endpoints,
        serverCertPem,
        client: identityOf(daemons, setup.access),
        actions: null,
      };
      return { scenario, result: await runScenario(scenario, cluster, connection) };
    } finally {
      await cluster.close();
    }
  } finally {
    await daemons.close();
  }
}

function identityOf(daemons: TestCluster, access: Access): Identity {
  if (access === 'restricted') return daemons.restricted;
  return access === 'projects' ? daemons.restrictedWithProjects : daemons.admin;
}
