// Recovery from a failed evacuation. The same on a real daemon: e2e/system/actions-recovery.system.ts.

import { expect, it } from 'vitest';
import type { ActionRun } from '#core/wire/action.ts';
import type { SimOptions } from '#sim/sim.ts';
import {
  EVACUATE,
  RESTORE,
  TOLERANT_POLLING,
  begin,
  carryOut,
  previewOf,
  serve,
  service,
  sim,
  snapshot,
  start,
  startCluster,
  statusOf,
  useHarness,
  writes,
} from '#testing/actions-harness.ts';
import { waitFor } from '#testing/wait-for.ts';

useHarness(TOLERANT_POLLING);

const MOVE_BACK = { kind: 'move-back', member: 'node-2' } as const;
const STATE_REQUEST = 'POST /1.0/cluster/members/node-2/state';

/** Instances are handled in name order, and the evacuation fails at the ephemeral `d-build`. */
async function failEvacuation(version: NonNullable<SimOptions['version']>): Promise<ActionRun> {
  await start({ version, speed: 20, instances: 0 });
  const running = { member: 'node-2', status: 'Running', config: { 'cluster.evacuate': 'migrate' } } as const;
  await sim.control.createInstance({ ...running, name: 'a-web' });
  await sim.control.createInstance({ ...running, name: 'b-archive', status: 'Stopped' });
  await sim.control.createInstance({ ...running, name: 'c-db', config: { 'cluster.evacuate': 'stop' } });
  await sim.control.createInstance({ ...running, name: 'd-build', ephemeral: true });
  await sim.control.createInstance({ ...running, name: 'e-mail' });
  const run = await carryOut(EVACUATE);
  expect(run.state).toBe('failed');
  await sim.control.clearRequests();
  return run;
}

const summarize = (name: string, status: string, member: string | undefined): string =>
  `${name} ${status} ${member === 'node-2' ? 'here' : 'away'}`;
const states = async (): Promise<string[]> =>
  (await sim.control.instances())
    .map(({ name, status, member }) => summarize(name, status, member))
    .toSorted();
const ORIGINAL = ['a-web Running here', 'b-archive Stopped here', 'c-db Running here', 'e-mail Running here'];

it('reports where each instance is, also after a restart', async () => {
  const run = await failEvacuation('lxd-6');
  expect(
    run.placements?.map(({ name, status, location }) => summarize(name, status, location)).toSorted(),
  ).toEqual(['a-web Running away', 'b-archive Stopped away', 'c-db Stopped here', 'e-mail Running here']);
  expect(run).toMatchObject({ stopped: ['c-db'], instances: { moved: 2, stopped: 1 } });
  await service.close();
  await serve();
  expect((await snapshot()).actions).toEqual([run]);
});

it('retries on a member that was left Evacuated, and a restore then undoes both attempts', async () => {
  await failEvacuation('lxd-6');
  await waitFor(async () => expect(await statusOf('node-2')).toBe('Evacuated'));
  const retried = await carryOut({ ...EVACUATE, retry: true });
  expect(retried).toMatchObject({ state: 'done', instances: { moved: 1 } });
  expect(retried.placements).toBeUndefined();
  expect(await writes()).toEqual([STATE_REQUEST, STATE_REQUEST]);
  expect(await states()).toContain('e-mail Running away');
  expect(await carryOut(RESTORE)).toMatchObject({ state: 'done' });
  expect(await states()).toEqual(ORIGINAL);
});

it('retries with a plain evacuation on a member that is Online again', { tags: 'slow' }, async () => {
  await failEvacuation('lxd-5.21');
  expect(await carryOut({ ...EVACUATE, retry: true })).toMatchObject({ state: 'done' });
  expect(await writes()).toEqual([STATE_REQUEST]);
});

it('moves instances back to a member that is Online again', async () => {
  await failEvacuation('lxd-5.21');
  expect(await carryOut(MOVE_BACK)).toMatchObject({
    state: 'done',
    progress: { done: 3, total: 3 },
    instances: { moved: 2, stopped: 0, started: 1 },
  });
  expect(await states()).toEqual(ORIGINAL);
  expect((await writes()).filter((request) => request.startsWith('PATCH')).toSorted()).toEqual([
    'PATCH /1.0/instances/a-web?project=default',
    'PATCH /1.0/instances/b-archive?project=default',
  ]);
});

it.each([
  ['lxd-5.21', MOVE_BACK],
  ['lxd-6', RESTORE],
] as const)(
  'starts an instance that the evacuation moved but failed to start (%s)',
  { tags: 'slow' },
  async (version, action) => {
    await start({ version, speed: 20, instances: 0 });
    const movable = { member: 'node-2', config: { 'cluster.evacuate': 'migrate' } };
    await sim.control.createInstance({ ...movable, name: 'archive', status: 'Stopped' });
    await sim.control.createInstance({ ...movable, name: 'web', status: 'Running' });
    await sim.control.setStartError({ name: 'web', error: 'Missing device' });
    await carryOut(EVACUATE);
    expect(await states()).toEqual(['archive Stopped away', 'web Stopped away']);
    await sim.control.setStartError({ name: 'web', error: '' });
    expect(await carryOut(action)).toMatchObject({ state: 'done' });
    expect(await states()).toEqual(['archive Stopped here', 'web Running here']);
  },
);

it('does not move instances back to a member that is Evacuated', async () => {
  await failEvacuation('lxd-6');
  const response = await begin(MOVE_BACK);
  expect([response.statusCode, response.json().message]).toEqual([400, (await previewOf(MOVE_BACK)).refusal]);
  expect(await writes()).toEqual([]);
});

it('does not start an instance again that a restore on Incus 7.8 starts itself', async () => {
  await start({ version: 'incus-7.8', speed: 20, instances: 0 });
  await sim.control.createInstance({ member: 'node-2', name: 'web', status: 'Running' });
  await sim.control.setStartError({ name: 'web', error: 'Missing device' });
  await carryOut(EVACUATE);
  await sim.control.setStartError({ name: 'web', error: '' });
  await waitFor(async () => expect(await statusOf('node-2')).toBe('Online'));
  await carryOut({ ...EVACUATE, retry: true });
  await waitFor(async () => expect(await statusOf('node-2')).toBe('Evacuated'));
  await sim.control.clearRequests();
  expect(await carryOut(RESTORE)).toMatchObject({ state: 'done' });
  expect([await states(), await writes()]).toEqual([['web Running here'], [STATE_REQUEST]]);
});

it('moves back what a failed restore on Incus 7.8 has left behind', { tags: 'slow' }, async () => {
  await startCluster({ version: 'incus-7.8', members: 3, instances: 0 });
  await serve(undefined, null, sim.viewer);
  const config = { 'boot.autostart': 'true' };
  await sim.control.createInstance({ member: 'node-2', name: 'web', status: 'Running', config });
  await carryOut(EVACUATE);
  await waitFor(async () =>
    expect((await snapshot()).members).toContainEqual(expect.objectContaining({ leftRunning: 0 })),
  );
  await sim.control.setBackups({ name: 'web', backups: ['backup0'] });
  expect(await carryOut(RESTORE)).toMatchObject({ state: 'failed', stopped: ['web'] });
  await sim.control.setBackups({ name: 'web', backups: [] });
  await waitFor(async () => expect((await snapshot()).instanceProblems).toMatchObject([{ name: 'web' }]));
  expect(await carryOut(MOVE_BACK)).toMatchObject({ state: 'done' });
  expect(await states()).toEqual(['web Running here']);
});

it('starts what a failed restore on Incus 7.8 has returned but left stopped', { tags: 'slow' }, async () => {
  await startCluster({ version: 'incus-7.8', members: 3, instances: 0 });
  await serve(undefined, null, sim.viewer);
  const config = { 'boot.autostart': 'true' };
  await sim.control.createInstance({ member: 'node-2', name: 'web', status: 'Running', config });
  await sim.control.createInstance({ member: 'node-2', name: 'wiki', status: 'Running', config });
  await carryOut(EVACUATE);
  await waitFor(async () =>
    expect((await snapshot()).members).toContainEqual(expect.objectContaining({ leftRunning: 0 })),
  );
  await sim.control.setStartError({ name: 'web', error: 'Missing device' });
  await sim.control.setBackups({ name: 'wiki', backups: ['backup0'] });
  expect(await carryOut(RESTORE)).toMatchObject({ state: 'failed' });
  await sim.control.setBackups({ name: 'wiki', backups: [] });
  await waitFor(async () => expect((await snapshot()).instanceProblems).toHaveLength(2));
  // A start that fails again prevents no move.
  expect(await carryOut(MOVE_BACK)).toMatchObject({ state: 'failed' });
  expect(await states()).toEqual(['web Stopped here', 'wiki Stopped here']);
  await sim.control.setStartError({ name: 'web', error: '' });
  expect(await carryOut(MOVE_BACK)).toMatchObject({ state: 'done' });
  expect(await states()).toEqual(['web Running here', 'wiki Running here']);
});
