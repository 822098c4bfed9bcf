import { expect, it } from 'vitest';
import { DEFAULT_THRESHOLDS } from '#core/domain/resources/thresholds.ts';
import { HOUR_MS } from '#core/domain/time.ts';
import { MaintenancePlan } from '#core/wire/maintenance-run.ts';
import { HEADERS, service, sim, snapshot, useHarness } from '#testing/actions-harness.ts';
import {
  postTo,
  readyAt,
  send,
  settled,
  startRun,
  startWithInstances,
} from '#testing/maintenance-harness.ts';
import { waitFor } from '#testing/wait-for.ts';

useHarness();

async function blockingGates(): Promise<string[]> {
  const { members } = MaintenancePlan.parse((await postTo('/plan', { members: ['node-2'] })).json());
  return members.flatMap(({ gates }) => gates.flatMap(({ id, state }) => (state === 'passed' ? [] : id)));
}

/** Evacuates the last member, waits until it is overdue, and silences it. */
async function startWithMemberOutOfService(members: number): Promise<void> {
  const member = `node-${members}`;
  await startWithInstances(
    { members, version: 'lxd-5.21' },
    { thresholds: { ...DEFAULT_THRESHOLDS, evacuatedMs: 1 } },
  );
  await sim.control.evacuate(member);
  await waitFor(async () => expect((await snapshot()).incident).toBeDefined());
  expect(await blockingGates()).toContain('incident');
  const payload = { cluster: 'prod', member, fromMs: 0, toMs: Date.now() + HOUR_MS, why: '' };
  await service.app.inject({ method: 'POST', url: '/api/alerts/silences', headers: HEADERS, payload });
  await waitFor(async () => expect((await snapshot()).parked?.names).toEqual([member]));
}

it('completes a run while an out-of-service member is powered off', async () => {
  await startWithMemberOutOfService(4);
  await sim.control.kill('node-4');
  const id = await startRun(['node-2']);
  await readyAt(id, 'node-2');
  await send(id, { command: 'continue', member: 'node-2' });
  expect((await settled(id)).state).toBe('done');
});

it('blocks if quorum needs the vote of an out-of-service member', async () => {
  await startWithMemberOutOfService(3);
  expect(await blockingGates()).toEqual(['quorum']);
});
