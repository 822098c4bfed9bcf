import { expect, it } from 'vitest';
import { DEFAULT_THRESHOLDS } from '#core/domain/resources/thresholds.ts';
import { HOUR_MS } from '#core/domain/time.ts';
import { MaintenancePlan } from '#core/wire/maintenance-run.ts';
import { HEADERS, serve, service, sim, snapshot, useHarness, writes } from '#testing/actions-harness.ts';
import {
  postTo,
  readyAt,
  reportOf,
  send,
  settled,
  startRun,
  startWithInstances,
} from '#testing/maintenance-harness.ts';
import { waitFor } from '#testing/wait-for.ts';

useHarness();

const readPlan = async (): Promise<MaintenancePlan> =>
  MaintenancePlan.parse((await postTo('/plan', { members: ['node-2'] })).json());

async function silence(member: string): Promise<void> {
  const payload = { cluster: 'prod', member, fromMs: 0, toMs: Date.now() + HOUR_MS, why: '' };
  await service.app.inject({ method: 'POST', url: '/api/alerts/silences', headers: HEADERS, payload });
  await waitFor(async () => expect((await snapshot()).parked?.names).toEqual([member]));
}

/** node-5 is evacuated and still running. Quorum does not need it. */
async function startWithEvacuatedMember(): Promise<void> {
  await startWithInstances({ members: 5, version: 'lxd-5.21' });
  await sim.control.evacuate('node-5');
  await waitFor(async () => expect(await blockingGates()).toEqual([]));
}

async function blockingGates(): Promise<string[]> {
  const { members } = await readPlan();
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
  await silence(member);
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

it('evacuates nothing while an evacuated member is powered off and not silenced', async () => {
  await startWithEvacuatedMember();
  await sim.control.kill('node-5');
  expect(await blockingGates()).toEqual(['incident']);
  expect((await settled(await startRun(['node-2']))).pause).toMatchObject({
    kind: 'gate',
    message: expect.stringMatching(/node-5 is not responding.*silence/),
  });
  expect(await writes()).toEqual([]);
});

it('withdraws "ready" when an evacuated member is powered off, until it is silenced', async () => {
  await startWithEvacuatedMember();
  const id = await startRun(['node-2']);
  await readyAt(id, 'node-2');
  expect((await reportOf(id)).warnings).toBeUndefined();
  await sim.control.kill('node-5');
  await waitFor(async () => expect((await reportOf(id)).hold?.reason).toContain('node-5 is not responding'));
  await silence('node-5');
  await readyAt(id, 'node-2');
});

it('names an out-of-service member in the plan and in the run, also after a restart', async () => {
  await startWithEvacuatedMember();
  await sim.control.kill('node-5');
  await silence('node-5');
  const warning = expect.stringContaining('node-5 is out of service');
  expect((await readPlan()).warnings).toContainEqual(warning);
  const id = await startRun(['node-2']);
  await readyAt(id, 'node-2');
  await service.close();
  await serve();
  await readyAt(id, 'node-2');
  const { warnings, log } = await reportOf(id);
  expect(warnings).toEqual([warning]);
  expect(log.filter(({ text }) => text.includes('Do not reboot'))).toEqual([]);
});
