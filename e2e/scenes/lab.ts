/** The scenes of one cluster with three members. All begin with the same ordinary morning. */

import { DAY_MS } from '#core/domain/time.ts';
import type { Sim } from '#sim/sim.ts';
import { acknowledge, startMaintenance, untilMaintained, untilResolved } from './operator.ts';
import { type Stage, startStage, wait } from './stage.ts';

const INSTANCES = [
  { member: 'node-1', project: 'default', name: 'dns', pool: 'local' },
  { member: 'node-2', project: 'shop', name: 'web', pool: 'remote' },
  { member: 'node-3', project: 'shop', name: 'db', pool: 'local' },
  { member: 'node-3', project: 'default', name: 'gitlab', pool: 'remote', type: 'virtual-machine' },
] as const;

const DB = { project: 'shop', name: 'db' };

async function prepare(control: Sim['control']): Promise<void> {
  for (const member of ['node-1', 'node-2', 'node-3']) await control.setArchitecture(member, 'x86_64');
  for (const instance of INSTANCES) {
    const config = { 'boot.autostart': 'true', 'limits.memory': '1GiB' };
    await control.createInstance({ ...instance, status: 'Running', config });
    await control.setLastStart({
      project: instance.project,
      name: instance.name,
      atMs: Date.now() - DAY_MS / 2,
    });
  }
  await control.createInstance({ member: 'node-3', name: 'scratch', status: 'Stopped' });
  await control.setGroups('node-3', ['gpu']);
  await control.setDescription('node-3', 'Top of the rack');
}

/** Leaves a resolved incident, a finished maintenance run, and one of each record that a user can create. */
async function morning(): Promise<Stage> {
  const stage = await startStage([
    { sim: { name: 'lab', version: 'lxd-6.10', members: 3 }, prepare, hasActions: true },
  ]);
  const { request } = stage;
  const control = stage.control('lab');
  await wait(20);
  await request('POST', '/api/tokens', {
    name: 'grafana',
    role: 'viewer',
    clusters: 'all',
    forMs: 30 * DAY_MS,
  });
  await request('POST', '/api/displays', { name: 'Hallway', clusters: ['lab'] });
  await request('POST', '/api/alerts/silences', {
    cluster: 'lab',
    member: 'node-1',
    repeat: { weekdays: ['sun'], time: '03:00', durationMinutes: 60, timeZone: 'Asia/Tokyo' },
    why: 'Weekly backup',
  });
  await control.raiseWarning({
    member: 'node-3',
    type: 'Missing rsync',
    message: 'rsync was not found',
    severity: 'low',
  });
  await control.configureInstance({ ...DB, config: { 'limits.memory': '2GiB' } });
  await wait(10);
  await control.exitInstance(DB);
  await wait(50);
  await control.startInstance(DB);
  await untilResolved(stage, 'lab');
  await startMaintenance(stage, 'lab', ['node-2']);
  await control.reboot({ member: 'node-2', kernel: '6.8.0-51-generic' });
  await untilMaintained(stage, 'lab');
  await wait(60);
  return stage;
}

async function failure(members: readonly string[]): Promise<Stage> {
  const stage = await morning();
  for (const member of members) await stage.control('lab').cutPower(member);
  await wait(70);
  return stage;
}

async function resolved(): Promise<Stage> {
  const stage = await failure(['node-3']);
  await acknowledge(stage, 'lab', 'Checking the power supply');
  const note = { fromMs: Date.now(), toMs: null, text: 'Replaced the **power supply** of `node-3`.' };
  await stage.request('POST', '/api/clusters/lab/notes', note);
  await wait(20);
  await stage.control('lab').start('node-3');
  await untilResolved(stage, 'lab');
  await wait(30);
  return stage;
}

export const LAB_SCENES = {
  healthy: morning,
  'failed host': () => failure(['node-3']),
  'no quorum': () => failure(['node-2', 'node-3']),
  resolved,
};
