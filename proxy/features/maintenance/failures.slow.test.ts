import { expect, it } from 'vitest';
import { err } from '#core/util/result.ts';
import type { MaintenanceRun } from '#core/wire/maintenance-run.ts';
import {
  TOLERANT_POLLING,
  serve,
  service,
  sim,
  snapshot,
  useHarness,
  wrapStore,
  writes,
} from '#testing/actions-harness.ts';
import {
  AT_HOME,
  placements,
  postTo,
  readyAt,
  reportOf,
  send,
  settled,
  startRun,
  startWithInstances,
  stateRequest,
} from '#testing/maintenance-harness.ts';
import { waitFor } from '#testing/wait-for.ts';

useHarness(TOLERANT_POLLING);

const paused = (id: string): Promise<MaintenanceRun> =>
  waitFor(async () => {
    const run = await reportOf(id);
    expect(run.state).toBe('paused');
    return run;
  });

/** The evacuation moves `on-node-2`, and then fails at an ephemeral instance. */
async function failEvacuation(version: 'lxd-5.21' | 'lxd-6'): Promise<string> {
  // At the simulator's speed, the error would be gone after 250 ms. This gives Rollcall the 5 s of a real server.
  await startWithInstances({ version, timings: { operationRetentionMs: 100_000 } });
  const config = { 'cluster.evacuate': 'migrate' };
  await sim.control.createInstance({
    name: 'p-build',
    member: 'node-2',
    status: 'Running',
    ephemeral: true,
    config,
  });
  await sim.control.createInstance({ name: 'q-mail', member: 'node-2', status: 'Running', config });
  const id = await startRun(['node-2']);
  expect((await settled(id)).pause).toMatchObject({
    kind: 'gate',
    message: expect.stringContaining('p-build'),
  });
  await send(id, { command: 'override', member: 'node-2', gates: ['capacity'] });
  expect((await settled(id)).pause).toMatchObject({
    kind: 'failure',
    error: expect.stringContaining('p-build'),
  });
  expect(await writes()).toEqual([stateRequest('node-2')]);
  return id;
}

it.each(['lxd-5.21', 'lxd-6'] as const)('repeats a failed evacuation on resume (%s)', async (version) => {
  const id = await failEvacuation(version);
  await send(id, { command: 'resume' });
  await readyAt(id, 'node-2');
  await send(id, { command: 'continue', member: 'node-2' });
  expect(await settled(id)).toMatchObject({ state: 'done' });
  expect(await placements()).toEqual([...AT_HOME, 'q-mail Running node-2']);
});

it.each(['lxd-5.21', 'lxd-6'] as const)('undoes a failed evacuation on skip (%s)', async (version) => {
  const id = await failEvacuation(version);
  await send(id, { command: 'skip', member: 'node-2' });
  expect(await settled(id)).toMatchObject({ state: 'done', members: [{ step: 'skipped' }] });
  expect(await placements()).toEqual([...AT_HOME, 'q-mail Running node-2']);
});

it('reports the error of a failed evacuation, and where it left the instances', async () => {
  const { downtime, log } = await reportOf(await failEvacuation('lxd-6'));
  expect(log.at(-1)).toMatchObject({
    text: expect.stringMatching(/node-2 did not complete\.$/),
    error: expect.stringContaining('p-build'),
  });
  const reported = downtime
    .filter(({ name }) => name !== 'p-build')
    .map(({ name, status, location }) => `${name} ${status} ${location}`);
  expect(reported).toHaveLength(2);
  expect(await placements()).toEqual(expect.arrayContaining(reported));
});

it('postpones a member that became the leader during the run', async () => {
  await startWithInstances({ version: 'lxd-5.21', members: 3 });
  const id = await startRun(['node-1', 'node-2', 'node-3']);
  await readyAt(id, 'node-2');
  await sim.control.changeLeader('node-3');
  await send(id, { command: 'continue', member: 'node-2' });
  await readyAt(id, 'node-1');
  expect((await reportOf(id)).members.map(({ name }) => name)).toEqual(['node-2', 'node-1', 'node-3']);
});

it('keeps the gates current while paused, and waits for resume', async () => {
  await startWithInstances();
  await sim.control.kill('node-3');
  const id = await startRun(['node-2']);
  const { pause } = await paused(id);
  await sim.control.start('node-3');
  await waitFor(async () => expect((await reportOf(id)).commands).not.toContain('override'));
  expect((await reportOf(id)).pause).toMatchObject({ kind: 'gate', atMs: pause?.atMs });
  expect(await writes()).toEqual([]);
  await send(id, { command: 'resume' });
  await readyAt(id, 'node-2');
});

it('pauses when the member is removed, and can skip it', async () => {
  await startWithInstances({ members: 4 });
  const id = await startRun(['node-4']);
  await readyAt(id, 'node-4');
  await sim.control.remove('node-4');
  expect((await paused(id)).pause?.message).toContain('no longer a member');
  await send(id, { command: 'skip', member: 'node-4' });
  expect(await settled(id)).toMatchObject({ state: 'done', members: [{ step: 'skipped' }] });
});

it('pauses when an upgrade blocks the member', async () => {
  await startWithInstances({ version: 'lxd-6' });
  const id = await startRun(['node-2'], 'reboot');
  await readyAt(id, 'node-2');
  await sim.control.upgrade('node-2');
  expect((await paused(id)).pause).toMatchObject({
    kind: 'blocked',
    message: expect.stringContaining('All members must be upgraded now'),
  });
});

it('withdraws "ready" when another client restores the member', async () => {
  await startWithInstances();
  const id = await startRun(['node-2']);
  await readyAt(id, 'node-2');
  await sim.control.restore('node-2');
  expect(await paused(id)).toMatchObject({ pause: { kind: 'failure' }, members: [{ step: 'gates' }] });
});

it('pauses when the actions certificate is removed', async () => {
  await startWithInstances();
  const id = await startRun(['node-2']);
  await readyAt(id, 'node-2');
  await service.close();
  await serve(null);
  expect((await paused(id)).pause?.message).toContain('actions certificate');
  expect((await postTo(`/${id}/commands`, { command: 'resume' })).statusCode).toBe(403);
});

it('sends nothing and rejects a skip while the store is unwritable', async () => {
  let isFull = false;
  wrapStore((store) => ({
    ...store,
    putRecords: async (...args) =>
      isFull ? err({ kind: 'disk-full', message: 'the disk is full' }) : store.putRecords(...args),
  }));
  await startWithInstances();
  const id = await startRun(['node-2']);
  isFull = true;
  expect((await postTo(`/${id}/commands`, { command: 'skip', member: 'node-2' })).statusCode).toBe(503);
  await waitFor(async () =>
    expect((await snapshot()).maintenanceRun?.pause?.message).toContain('cannot write'),
  );
  expect(await writes()).toEqual([]);
  isFull = false;
  await waitFor(async () => expect((await reportOf(id)).state).toBe('running'));
  await readyAt(id, 'node-2');
});

it.each([
  ['pause', 'paused', 'fails'],
  ['abort', 'aborted', 'fails'],
  ['pause', 'paused', 'hangs'],
] as const)('applies %s at once and stores "%s" later if the store %s', async (command, state, fault) => {
  let outage: PromiseWithResolvers<void> | null = null;
  wrapStore((store) => ({
    ...store,
    async putRecords(...args) {
      if (fault === 'hangs') await outage?.promise;
      return outage === null
        ? store.putRecords(...args)
        : err({ kind: 'disk-full', message: 'the disk is full' });
    },
  }));
  await startWithInstances();
  const id = await startRun(['node-2']);
  outage = Promise.withResolvers();
  const unsaved = { state, storeWarning: expect.stringContaining('not stored yet') };
  expect(await send(id, { command })).toMatchObject(unsaved);
  expect(await reportOf(id)).toMatchObject(unsaved);
  outage.resolve();
  outage = null;
  await waitFor(async () => expect((await reportOf(id)).storeWarning).toBeUndefined());
  await service.close();
  await serve();
  expect((await reportOf(id)).state).toBe(state);
  expect(await writes()).toEqual([]);
});
