import { expect, it } from 'vitest';
import { startCluster } from '#testing/polled-cluster.ts';
import { waitFor } from '#testing/wait-for.ts';
import { buildPlan } from './checks/plan.ts';
import { movesOwnInstance } from './own-move.ts';
import { type RollingRun, newRun } from './run.ts';

async function startInInstance(evacuate: string, reader: 'admin' | 'restricted' = 'admin') {
  const runsOn = { kind: 'instance', project: 'default', name: 'monitor' } as const;
  const { sim, cluster } = await startCluster({ reader, monitoring: { runsOn } });
  await sim.control.createInstance({
    name: 'monitor',
    member: 'node-3',
    status: 'Running',
    config: { 'cluster.evacuate': evacuate },
  });
  if (reader === 'admin')
    await waitFor(async () => expect(cluster.view().snapshot.cluster.ownHost?.member).toBe('node-3'));
  const plan = await buildPlan(cluster, ['node-2', 'node-3'], Date.now);
  return { cluster, members: plan.ok ? plan.value.members : [] };
}

function runAt(name: string, step: 'evacuating' | 'ready' | 'restoring'): RollingRun {
  const run = newRun(
    'prod',
    { id: 'run', members: [name], waitFor: 'reboot' },
    { name: 'ana', by: 'account', address: '::1' },
    0,
  );
  return { ...run, members: run.members.map((member) => ({ ...member, step })) };
}

it.each(['admin', 'restricted'] as const)(
  'fails a gate if Rollcall would stop (%s reader)',
  async (reader) => {
    const { members } = await startInInstance('stop', reader);
    expect(members.map(({ gates }) => gates.find(({ id }) => id === 'rollcall')?.state)).toEqual([
      undefined,
      'failed',
    ]);
  },
);

it('warns about the move of its instance, and expects a copy only during that step', async () => {
  const { cluster, members } = await startInInstance('migrate');
  expect(members.map(({ warning }) => warning)).toEqual([undefined, expect.stringContaining('unavailable')]);
  expect(movesOwnInstance(runAt('node-3', 'evacuating'), cluster)).toBe(true);
  for (const run of [runAt('node-3', 'ready'), runAt('node-2', 'evacuating'), runAt('node-2', 'restoring')])
    expect(movesOwnInstance(run, cluster)).toBe(false);
});
