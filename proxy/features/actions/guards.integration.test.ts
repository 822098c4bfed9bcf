// The checks between a request and the first write to the cluster.

import { randomUUID } from 'node:crypto';
import { expect, it } from 'vitest';
import type { Action } from '#core/wire/action.ts';
import { holdableClock } from '#sim/testing/holdable-clock.ts';
import {
  EVACUATE,
  RESTORE,
  TOLERANT_POLLING,
  carryOut,
  ended,
  listActions,
  post,
  previewOf,
  sim,
  start,
  useHarness,
  writes,
} from '#testing/actions-harness.ts';

useHarness(TOLERANT_POLLING);

async function expectRejection(request: object, code: string): Promise<void> {
  const response = await post('', { id: randomUUID(), ...request });
  expect([response.statusCode, response.json().code]).toEqual([409, code]);
  expect(await writes()).toEqual([]);
  expect((await listActions()).runs).toEqual([]);
}

it('rejects an evacuation that would crash the daemon, even without acceptedRisks', async () => {
  await start({ version: 'lxd-5.21', instances: 0 });
  const devices = { data: { type: 'disk', source: '/srv/data', path: '/data' } };
  await sim.control.createInstance({ name: 'files', member: 'node-2', status: 'Running', devices });
  await expectRejection({ action: EVACUATE }, 'would-crash-daemon');
});

it('rejects a restore while an evacuation from another client is running', async () => {
  const clock = holdableClock();
  await start({ instances: 0, clock });
  await sim.control.createInstance({ name: 'web', member: 'node-2', status: 'Running' });
  clock.hold();
  const evacuation = sim.control.evacuate('node-2');
  await expectRejection({ action: RESTORE }, 'busy');
  clock.go();
  await evacuation;
});

it.each([
  ['lxd-6', false],
  ['lxd-6.10', true],
] as const)('on %s, the evacuation of another member prevents a restore: %s', async (version, isRefused) => {
  const clock = holdableClock();
  await start({ version, members: 4, instances: 0, clock });
  await sim.control.evacuate('node-2');
  await sim.control.createInstance({ name: 'web', member: 'node-3', status: 'Running' });
  clock.hold();
  const evacuation = sim.control.evacuate('node-3');
  const { refusal } = await previewOf(RESTORE);
  expect(refusal).toEqual(isRefused ? expect.stringContaining('node-3 is being evacuated') : null);
  clock.go();
  await evacuation;
});

it('starts nothing if the preview has become worse, and accepts the new risks under the same id', async () => {
  await start({ instances: 0 });
  const action: Action = { ...EVACUATE, mode: 'stop' };
  const id = randomUUID();
  const { risks } = await previewOf(action);
  await sim.control.createInstance({ name: 'build', member: 'node-2', status: 'Running', ephemeral: true });
  await expectRejection({ id, action, acceptedRisks: risks }, 'preview-changed');
  await post('', { id, action, acceptedRisks: (await previewOf(action)).risks });
  expect(await ended(id)).toMatchObject({ state: 'done', progress: { done: 1, total: 1 } });
});

it('starts nothing if the preview has become a refusal', async () => {
  await start({ instances: 0 });
  const { risks } = await previewOf(EVACUATE);
  await sim.control.evacuate('node-2');
  await expectRejection({ action: EVACUATE, acceptedRisks: risks }, 'preview-changed');
});

it('accepts the risks of 5,000 instances', async () => {
  await start({ instances: 0 });
  const many = Array.from({ length: 5000 }, (_, index) => [`${'x'.repeat(200)}${index}`, 1]);
  const acceptedRisks = { ...Object.fromEntries(many), ...(await previewOf(EVACUATE)).risks };
  expect((await post('', { id: randomUUID(), action: EVACUATE, acceptedRisks })).statusCode).toBe(202);
});

it.each([
  [
    { kind: 'edit-member', member: 'node-2', description: 'mine' },
    () => sim.control.setDescription('node-2', 'theirs'),
  ],
  [{ kind: 'edit-group', group: 'gpu', description: 'mine' }, () => sim.control.setGroups('node-3', ['gpu'])],
] as const)('rejects %j if the settings changed after the preview', async (action, changeSettings) => {
  await start({ instances: 0 });
  await sim.control.setGroups('node-1', ['gpu']);
  const stale = (await previewOf(action)).current?.etag;
  await changeSettings();
  await expectRejection({ action, etag: stale }, 'edit-conflict');
  const response = await post('', {
    id: randomUUID(),
    action,
    etag: (await previewOf(action)).current?.etag,
  });
  expect(response.json()).toMatchObject({ state: 'done' });
});

it('edits a group of several members on a server whose PATCH is broken', async () => {
  await start({ version: 'incus-7', instances: 0 });
  const members = ['node-1', 'node-2'];
  for (const member of members) await sim.control.setGroups(member, ['gpu']);
  const action: Action = { kind: 'edit-group', group: 'gpu', description: 'Graphics' };
  expect(await carryOut(action)).toMatchObject({ state: 'done' });
  expect((await previewOf(action)).current).toMatchObject({ description: 'Graphics', members });
  expect(await carryOut({ ...action, group: 'missing' })).toMatchObject({ state: 'failed' });
  expect(await writes()).toEqual(['PUT /1.0/cluster/groups/gpu']);
});
