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
} from '#testing/actions-harness.ts';
import { startReceiver } from '#testing/http-receiver.ts';
import {
  postTo,
  readyAt,
  reportOf,
  send,
  settled,
  startRun,
  startWithInstances,
  stepOf,
} from '#testing/maintenance-harness.ts';
import { waitFor } from '#testing/wait-for.ts';

useHarness(TOLERANT_POLLING);

const heldBy = (id: string, member: string): Promise<MaintenanceRun> =>
  waitFor(async () => {
    const run = await reportOf(id);
    expect(run.hold?.reason).toContain(member);
    return run;
  });

it.each(['lxd-5.21', 'lxd-6'] as const)(
  'withdraws "ready" while another voter is down (%s)',
  async (version) => {
    await startWithInstances({ version });
    const id = await startRun(['node-2']);
    await readyAt(id, 'node-2');
    await sim.control.kill('node-3');
    expect(stepOf(await heldBy(id, 'node-3'))).toBe('gates');
    expect((await snapshot()).maintenanceRun?.step).toBe('gates');
    await sim.control.start('node-3');
    await readyAt(id, 'node-2');
  },
);

it('reports that the ready member is down, and restores it after its boot', async () => {
  await startWithInstances();
  const id = await startRun(['node-2'], 'reboot');
  await readyAt(id, 'node-2');
  expect((await reportOf(id)).host).toBeUndefined();
  await sim.control.cutPower('node-2');
  await waitFor(async () => expect((await reportOf(id)).host).toBe('down'));
  expect((await snapshot()).maintenanceRun).toMatchObject({ step: 'ready', host: 'down' });
  await sim.control.start('node-2');
  await waitFor(async () => expect((await reportOf(id)).state).toBe('done'));
});

it('does not report a stored "ready" before checking it', async () => {
  await startWithInstances();
  const id = await startRun(['node-2']);
  await readyAt(id, 'node-2');
  await service.close();
  await sim.control.kill('node-3');
  await serve();
  expect(stepOf(await reportOf(id))).toBe('gates');
  await heldBy(id, 'node-3');
});

it('withdraws "ready" while the store is unwritable', async () => {
  let isFull = false;
  wrapStore((store) => ({
    ...store,
    putRecords: async (...args) =>
      isFull ? err({ kind: 'disk-full', message: 'the disk is full' }) : store.putRecords(...args),
  }));
  await startWithInstances();
  const id = await startRun(['node-2']);
  await readyAt(id, 'node-2');
  isFull = true;
  await sim.control.kill('node-3');
  await heldBy(id, 'node-3');
});

it('limits an override to the failures that the operator saw', async () => {
  await startWithInstances({ members: 5 });
  const id = await startRun(['node-2']);
  await readyAt(id, 'node-2');
  await sim.control.kill('node-5');
  const seen = await heldBy(id, 'node-5');
  const causes = seen.members[0]?.gates.flatMap((gate) => gate.causes ?? []) ?? [];
  const override = { command: 'override' as const, member: 'node-2', gates: ['incident'], causes };
  await send(id, override);
  expect(stepOf(await settled(id))).toBe('ready');
  await sim.control.kill('node-4');
  await heldBy(id, 'node-4');
  expect((await postTo(`/${id}/commands`, override)).statusCode).toBe(409);
});

async function startWithCheck(status: () => number, maintenanceWaitMs: number): Promise<unknown[]> {
  const { url, requests } = await startReceiver(() => ({ status: status() }));
  const check = { name: 'ceph', url, login: null, token: null, caPem: null, timeoutMs: 60_000 };
  await startWithInstances({}, { maintenanceChecks: [check], maintenanceWaitMs });
  return requests;
}

it('waits for an HTTP check before and after the evacuation, but not during the reboot', async () => {
  let status = 503;
  const requests = await startWithCheck(() => status, 600_000);
  const id = await startRun(['node-2']);
  await waitFor(async () => expect((await reportOf(id)).commands).toContain('override'));
  status = 200;
  await readyAt(id, 'node-2');
  status = 503;
  await heldBy(id, 'ceph');
  status = 200;
  await readyAt(id, 'node-2');
  await sim.control.shutdown('node-2');
  status = 503;
  const count = requests.length;
  await waitFor(() => expect(requests.length).toBeGreaterThan(count + 1));
  expect(stepOf(await reportOf(id))).toBe('ready');
});

it('pauses when an HTTP check fails for longer than the configured wait', async () => {
  let status = 503;
  await startWithCheck(() => status, 1000);
  const id = await startRun(['node-2']);
  expect((await settled(id)).pause?.kind).toBe('gate');
  status = 200;
  await send(id, { command: 'resume' });
  await readyAt(id, 'node-2');
  status = 503;
  await heldBy(id, 'ceph');
  expect((await settled(id)).pause?.kind).toBe('gate');
});
