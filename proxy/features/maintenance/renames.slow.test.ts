import { expect, it } from 'vitest';
import {
  TOLERANT_POLLING,
  serve,
  service,
  sim,
  statusOf,
  useHarness,
  writes,
} from '#testing/actions-harness.ts';
import {
  placements,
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

const RESTORED = ['on-node-1 Running node-1', 'on-node-2 Running node-x', 'on-node-3 Running node-3'];

async function pauseAtNode2(
  members = ['node-2'],
  version: 'lxd-5.0' | 'lxd-5.21' = 'lxd-5.21',
): Promise<string> {
  await startWithInstances({ version });
  const id = await startRun(members);
  await readyAt(id, 'node-2');
  await send(id, { command: 'pause' });
  return id;
}

it('restores a member that was renamed during a pause, with its instances', async () => {
  const id = await pauseAtNode2();
  await sim.control.rename('node-2', 'node-x');
  await send(id, { command: 'skip', member: 'node-2' });
  await send(id, { command: 'resume' });
  expect(await settled(id)).toMatchObject({ state: 'done', members: [{ name: 'node-x', step: 'skipped' }] });
  expect(await placements()).toEqual(RESTORED);
  await waitFor(async () => expect(await statusOf('node-x')).toBe('Online'));
});

it('restores a renamed LXD 5.0 member only after a restart of its daemon', async () => {
  const id = await pauseAtNode2(['node-2'], 'lxd-5.0');
  await sim.control.rename('node-2', 'node-x');
  await send(id, { command: 'continue', member: 'node-x' });
  await send(id, { command: 'resume' });
  expect((await settled(id)).pause?.message).toContain('Restart the daemon of node-x');
  expect(await writes()).toEqual([stateRequest('node-2')]);
  await sim.control.stop('node-x');
  await sim.control.start('node-x');
  await send(id, { command: 'resume' });
  expect(await settled(id)).toMatchObject({ state: 'done' });
  expect(await placements()).toEqual(RESTORED);
});

it('moves the instances back to a renamed member that was restored by hand', async () => {
  const id = await pauseAtNode2();
  await sim.control.rename('node-2', 'node-x');
  await sim.control.restore('node-x');
  await waitFor(async () =>
    expect((await reportOf(id)).members).toMatchObject([{ name: 'node-x', status: 'Online' }]),
  );
  await send(id, { command: 'continue', member: 'node-x' });
  await send(id, { command: 'resume' });
  expect(await settled(id)).toMatchObject({ state: 'done' });
  expect(await placements()).toEqual(RESTORED);
});

it('follows the current and a waiting member through renames while Rollcall is stopped', async () => {
  const id = await pauseAtNode2(['node-2', 'node-3']);
  await service.close();
  await sim.control.rename('node-3', 'node-y');
  await sim.control.rename('node-2', 'node-x');
  // The harness waits for a member with this name. The run must not mistake it for its own.
  await sim.control.rename('node-1', 'node-2');
  await serve();
  await waitFor(async () => expect((await reportOf(id)).current).toBe('node-x'));
  expect((await reportOf(id)).members.map(({ name }) => name)).toEqual(['node-x', 'node-y']);
  const { log } = await send(id, { command: 'abort' });
  expect(log.at(-1)?.text).toContain('node-x is still evacuated');
});

it('pauses at a member that was evacuated by hand before its turn', async () => {
  await startWithInstances({ version: 'lxd-5.21', members: 5 });
  const id = await startRun(['node-4', 'node-5']);
  await readyAt(id, 'node-4');
  await send(id, { command: 'pause' });
  await sim.control.evacuate('node-5');
  await send(id, { command: 'continue', member: 'node-4' });
  await send(id, { command: 'resume' });
  expect((await settled(id)).pause?.message).toContain('node-5 was evacuated outside this run');
});
