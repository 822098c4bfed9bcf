/** A site of four clusters, with too many servers for a row each. A rack has failed, a member is in maintenance, one edge server is dead and the other has lost its container. */

import type { Sim } from '#sim/sim.ts';
import { acknowledge, startMaintenance } from './operator.ts';
import { type Stage, type StagedCluster, startStage, wait } from './stage.ts';

/** The simulator deals the members to the racks in turn. */
const HOSTS = [1, 2].flatMap((slot) => [1, 2, 3].map((rack) => `fra1-prod-r${rack}-compute-0${slot}`));
const FAILED_HOSTS = HOSTS.filter((name) => name.includes('-r3-'));

/** The number of instances on each host. The largest project is neither the first nor the last by name. */
const PROJECTS = { analytics: 8, payments: 14, shop: 27, tools: 3 };

async function prepareProduction(control: Sim['control']): Promise<void> {
  for (const [index, member] of HOSTS.entries()) {
    await control.setArchitecture(member, 'x86_64');
    for (const [project, count] of Object.entries(PROJECTS))
      for (let n = 1; n <= count; n++) {
        const name = `${project}-${index + 1}${String(n).padStart(2, '0')}`;
        const config = { 'limits.memory': '256MiB' };
        await control.createInstance({ member, project, name, status: 'Running', pool: 'remote', config });
      }
  }
}

const edge = (town: string): StagedCluster => ({
  sim: { name: `edge-${town}`, standalone: true, memberNames: [`${town}-01`], instances: 0 },
  async prepare(control) {
    const config = { 'boot.autostart': 'true' };
    await control.createInstance({ member: `${town}-01`, name: 'till', status: 'Running', config });
  },
  hasActions: false,
  options: { labels: { tier: 'edge' } },
});

const CLUSTERS: readonly StagedCluster[] = [
  {
    sim: { name: 'production', version: 'lxd-5.21', memberNames: HOSTS, failureDomains: 3 },
    prepare: prepareProduction,
    hasActions: false,
    options: { labels: { tier: 'production' }, watch: { include: ['*/*'], exclude: ['tools/*'] } },
  },
  {
    sim: { name: 'staging', version: 'lxd-6', members: 5 },
    async prepare(control) {
      await control.createInstance({ member: 'node-2', name: 'preview', status: 'Running', pool: 'local' });
      await control.fillPool('node-1', 'local', 0.86);
    },
    hasActions: true,
    options: { labels: { tier: 'staging' } },
  },
  edge('bremen'),
  edge('dresden'),
];

export async function site(): Promise<Stage> {
  const stage = await startStage(CLUSTERS);
  await wait(20);
  await stage.control('edge-bremen').cutPower('bremen-01');
  await startMaintenance(stage, 'staging', ['node-2', 'node-3']);
  await wait(60);
  await acknowledge(stage, 'edge-bremen', 'A new disk arrives on Friday');
  await stage.control('edge-dresden').exitInstance({ name: 'till' });
  await wait(10);
  for (const member of FAILED_HOSTS) await stage.control('production').cutPower(member);
  await wait(70);
  return stage;
}
