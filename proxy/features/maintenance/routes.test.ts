import { randomUUID } from 'node:crypto';
import { expect, it } from 'vitest';
import { AuditResponse } from '#core/wire/audit.ts';
import { MaintenanceRuns } from '#core/wire/maintenance-run.ts';
import {
  EVACUATE,
  begin,
  listActions,
  service,
  sim,
  snapshot,
  useHarness,
  writes,
} from '#testing/actions-harness.ts';
import {
  AT_HOME,
  MAINTENANCE,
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

useHarness();

const auditDetails = async (): Promise<string[]> =>
  AuditResponse.parse((await service.app.inject('/api/audit')).json())
    .entries.filter(({ kind }) => kind.startsWith('maintenance'))
    .map(({ kind, detail }) => `${kind} ${detail?.slice(9)}`)
    .toReversed();

it(
  'takes members through maintenance with the leader last, and reports the downtime',
  { tags: 'slow' },
  async () => {
    await startWithInstances({ version: 'lxd-5.21' });
    const id = await startRun(['node-1', 'node-2'], 'reboot');
    await readyAt(id, 'node-2');
    expect((await snapshot()).maintenanceRun).toMatchObject({ id, member: 'node-2', position: 1, total: 2 });
    await sim.control.reboot({ member: 'node-2', kernel: '6.8.0-99-generic' });
    await waitFor(async () => expect((await reportOf(id)).members[0]?.step).not.toBe('ready'));
    await readyAt(id, 'node-1');
    await send(id, { command: 'continue', member: 'node-1' });

    const report = await settled(id);
    expect(report).toMatchObject({ state: 'done', current: null, commands: [] });
    expect(report.members).toMatchObject([
      { name: 'node-2', step: 'done', evidence: 'uptime', kernelAfter: '6.8.0-99-generic' },
      { name: 'node-1', step: 'done', evidence: 'continue' },
    ]);
    expect(report.downtime.map(({ name }) => name).toSorted()).toEqual(['on-node-1', 'on-node-2']);
    expect(await placements()).toEqual(AT_HOME);
    expect(await writes()).toEqual(['node-2', 'node-2', 'node-1', 'node-1'].map(stateRequest));
    expect((await listActions()).runs.map(({ maintenanceRun }) => maintenanceRun)).toEqual([id, id, id, id]);
    expect((await snapshot()).maintenanceRun).toBeUndefined();
    expect(await auditDetails()).toEqual([
      'maintenance-started prod: node-2, node-1',
      'maintenance-command prod: continue node-1',
    ]);
  },
);

it('pauses at a gate while another member is down, and audits an override', async () => {
  await startWithInstances({ members: 5 });
  await sim.control.kill('node-5');
  const id = await startRun(['node-2']);
  const paused = await settled(id);
  expect(paused.pause).toMatchObject({ kind: 'gate', message: expect.stringContaining('node-5') });
  expect(await writes()).toEqual([]);
  await send(id, { command: 'override', member: 'node-2', gates: ['incident'] });
  await waitFor(async () =>
    expect(await auditDetails()).toContain('maintenance-command prod: override gate incident for node-2'),
  );
});

it('allows one active run, rejects conflicting actions unless paused, and validates commands', async () => {
  await startWithInstances();
  const outcome = async (path: string, body: object): Promise<unknown[]> => {
    const response = await postTo(path, body);
    return [response.statusCode, response.json().code];
  };
  expect(await outcome('', { id: randomUUID(), members: ['node-9'] })).toEqual([400, 'not-offered']);
  const request = { id: randomUUID(), members: ['node-3'], waitFor: 'continue' };
  const { id } = request;
  const started = await Promise.all([postTo('', request), postTo('', request)]);
  expect(started.map(({ statusCode }) => statusCode)).toEqual([202, 202]);
  expect(await outcome('', { ...request, members: ['node-2'] })).toEqual([409, 'id-taken']);
  expect(await outcome('', { ...request, id: randomUUID() })).toEqual([409, 'busy']);
  await readyAt(id, 'node-3');

  const commands = `/${id}/commands`;
  expect(await outcome(commands, { command: 'continue' })).toEqual([400, 'bad-request']);
  expect(await outcome(commands, { command: 'continue', member: 'node-2' })).toEqual([409, 'not-applicable']);
  expect(await outcome(`/${randomUUID()}/commands`, { command: 'abort' })).toEqual([404, 'not-found']);
  expect(await outcome('/not-a-uuid/commands', { command: 'abort' })).toEqual([404, 'not-found']);
  expect((await service.app.inject(`${MAINTENANCE}/not-a-uuid`)).statusCode).toBe(404);
  expect((await postTo(commands, { command: 'reboot' })).statusCode).toBe(400);
  expect((await postTo('/plan', { members: [] })).statusCode).toBe(400);
  const rejected = await begin(EVACUATE);
  expect([rejected.statusCode, rejected.json().message]).toEqual([409, expect.stringContaining('node-3')]);
  await send(id, { command: 'pause' });
  const stop = await begin({
    kind: 'change-instances',
    change: 'stop',
    instances: [{ project: 'default', name: 'on-node-3' }],
    force: true,
  });
  expect(stop.statusCode).toBe(202);

  const aborted = await send(id, { command: 'abort' });
  expect(aborted.log.at(-1)?.text).toContain('node-3 is still evacuated');
  const { runs } = MaintenanceRuns.parse((await service.app.inject(MAINTENANCE)).json());
  expect(runs).toMatchObject([{ id, state: 'aborted' }]);
  expect((await postTo('', request)).json()).toMatchObject({ id, state: 'aborted' });
});

it('pages the runs only if a limit or a cursor is set', { tags: 'slow' }, async () => {
  await startWithInstances({ version: 'lxd-5.21' });
  const list = async (query: string): Promise<unknown> =>
    (await service.app.inject(MAINTENANCE + query)).json();
  const older = await startRun(['node-2']);
  await readyAt(older, 'node-2');
  await send(older, { command: 'continue', member: 'node-2' });
  await settled(older);
  const newer = await startRun(['node-3']);

  expect(await list('')).toMatchObject({ runs: [{ id: newer }, { id: older }] });
  expect(await list('')).not.toHaveProperty('next');
  expect(await list('?limit=1')).toMatchObject({ runs: [{ id: newer }], next: newer });
  expect(await list(`?limit=1&cursor=${newer}`)).toMatchObject({ runs: [{ id: older }], next: null });
  expect(await list('?limit=0')).toMatchObject({ code: 'bad-limit' });
  expect(await list('?cursor=unknown')).toMatchObject({ code: 'bad-cursor' });
});
