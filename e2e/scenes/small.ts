/** The scenes of small sites: a cluster of three beside two standalone servers, and one server alone. */

import type { Sim } from '#sim/sim.ts';
import { untilResolved } from './operator.ts';
import { type Stage, type StagedCluster, startStage, wait } from './stage.ts';

/** The instances of each server. */
type Layout = Readonly<Record<string, readonly string[]>>;

function staged(name: string, layout: Layout): StagedCluster {
  const memberNames = Object.keys(layout);
  const prepare = async (control: Sim['control']): Promise<void> => {
    const config = { 'boot.autostart': 'true', 'limits.memory': '1GiB' };
    for (const [member, instances] of Object.entries(layout))
      for (const instance of instances)
        await control.createInstance({ member, name: instance, status: 'Running', config });
  };
  return { sim: { name, memberNames, standalone: memberNames.length === 1 }, prepare, hasActions: false };
}

const NAS = staged('nas', { nas: ['jellyfin', 'restic', 'samba'] });

async function smallSite(): Promise<Stage> {
  const stage = await startStage([
    staged('homelab', { nuc: ['mqtt', 'pihole'], 'pve-old': ['gitea'], r730: ['nextcloud', 'postgres'] }),
    NAS,
    staged('vps', { vps: ['caddy', 'mail'] }),
  ]);
  await stage.control('homelab').setMemoryUse('nuc', 0.88);
  await wait(70);
  await stage.control('homelab').cutPower('r730');
  await wait(70);
  return stage;
}

/** Leaves a resolved incident. */
async function standalone(): Promise<Stage> {
  const stage = await startStage([NAS]);
  await wait(70);
  await stage.control('nas').exitInstance({ name: 'samba' });
  await wait(50);
  await stage.control('nas').startInstance({ name: 'samba' });
  await untilResolved(stage, 'nas');
  await wait(60);
  return stage;
}

async function deadStandalone(): Promise<Stage> {
  const stage = await standalone();
  await stage.control('nas').cutPower('nas');
  await wait(70);
  return stage;
}

export const SMALL_SCENES = { 'small site': smallSite, standalone, 'dead standalone': deadStandalone };
