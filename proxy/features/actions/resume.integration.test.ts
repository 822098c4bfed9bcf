// Runs that outlive the service that started them.

import { randomUUID } from 'node:crypto';
import { expect, it } from 'vitest';
import type { StoredRecord } from '#core/history/store.ts';
import { type Action, type ActionRun, ActionStarted } from '#core/wire/action.ts';
import { AuditResponse } from '#core/wire/audit.ts';
import { holdableClock } from '#sim/testing/holdable-clock.ts';
import {
  EVACUATE,
  TOLERANT_POLLING,
  begin,
  ended,
  listActions,
  openStore,
  serve,
  service,
  sim,
  start,
  startCluster,
  statusOf,
  useHarness,
  writes,
} from '#testing/actions-harness.ts';
import { waitFor } from '#testing/wait-for.ts';

useHarness(TOLERANT_POLLING);

const REMOVE: Action = { kind: 'remove-member', member: 'node-3', force: false };

/** Writes a record without the optional fields. */
async function storeReleasedRun(
  run: Partial<ActionRun> & { action: Action },
  plan: StoredRecord['body'] = [],
): Promise<string> {
  const { id = randomUUID(), endedAtMs = null } = run;
  const startedAtMs = Date.now() - 1000;
  const empty = {
    operation: null,
    progress: null,
    moving: null,
    instances: null,
    stopped: [],
    message: null,
  };
  const body = {
    cluster: 'prod',
    run: { ...empty, id, by: 'ana', startedAtMs, endedAtMs, state: 'running', ...run },
    asker: { name: 'ana', by: 'open', address: '192.0.2.7' },
    plan,
  };
  const store = await openStore();
  const written = await store.putRecords(
    [{ kind: 'action', id, atMs: startedAtMs, untilMs: null, body }],
    Date.now(),
  );
  await store.close();
  expect(written.ok).toBe(true);
  return id;
}

it('lists a run that the previous release finished', async () => {
  await startCluster({ members: 3, instances: 0 });
  const id = await storeReleasedRun({
    action: EVACUATE,
    state: 'done',
    endedAtMs: Date.now(),
    stopped: ['db'],
  });
  await serve();
  expect((await listActions()).runs).toMatchObject([{ id, state: 'done', by: 'ana', stopped: ['db'] }]);
});

it('finishes an evacuation that the previous release started', async () => {
  const clock = holdableClock();
  await start({ speed: 10, instances: 0, clock });
  const instances = [
    { name: 'web', status: 'Running', mode: 'migrate', outcome: 'restarts', moves: true },
    { name: 'archive', status: 'Stopped', mode: 'migrate', outcome: 'moves-stopped', moves: true },
    { name: 'db', status: 'Running', mode: 'stop', outcome: 'stops', moves: false },
  ] as const;
  for (const { name, status, mode } of instances)
    await sim.control.createInstance({
      name,
      status,
      member: 'node-2',
      config: { 'cluster.evacuate': mode },
    });
  clock.hold();
  const { id, operation } = ActionStarted.parse((await begin(EVACUATE)).json());
  await service.close();
  await storeReleasedRun(
    { id, action: EVACUATE, operation, progress: { done: 0, total: 3 } },
    instances.map(({ mode: _mode, ...planned }) => ({ ...planned, project: 'default', location: 'node-2' })),
  );
  await serve();
  expect((await listActions()).runs).toMatchObject([{ id, state: 'running', by: 'ana' }]);
  clock.go();
  expect(await ended(id)).toMatchObject({
    state: 'done',
    progress: { done: 3, total: 3 },
    instances: { moved: 2, stopped: 1, started: 0 },
    stopped: ['db'],
  });
  const { entries } = AuditResponse.parse((await service.app.inject('/api/audit')).json());
  expect(entries[0]).toMatchObject({ kind: 'action-ended', address: '192.0.2.7' });
  expect(await writes()).toHaveLength(1);
});

it.each(['this', 'the previous'])(
  'does not send the remaining steps of a run that %s release started',
  async (release) => {
    const clock = holdableClock();
    await start({ speed: 10, instances: 0, clock });
    const instances = ['a', 'b', 'c'].map((name) => ({ project: 'shop', name }));
    for (const each of instances) await sim.control.createInstance({ ...each, member: 'node-2' });
    const action: Action = { kind: 'change-instances', change: 'start', instances, force: false };
    clock.hold();
    const { id, operation, progress } = ActionStarted.parse((await begin(action)).json());
    await service.close();
    if (release !== 'this') await storeReleasedRun({ id, action, operation, progress });
    await serve();
    clock.go();
    expect(await ended(id)).toMatchObject({ state: 'failed', progress: { done: 1, total: 3 } });
    expect(await writes()).toHaveLength(1);
    const { entries } = AuditResponse.parse((await service.app.inject('/api/audit')).json());
    expect(entries[0]?.detail).toContain('start shop/a and 2 others: failed');
  },
);

it(
  'returns a slow removal as running, and keeps its connection through a configuration reload',
  { tags: 'slow' },
  async () => {
    const clock = holdableClock();
    await start({ instances: 0, clock });
    // The simulator responds once the removed daemon has restarted, which needs the clock.
    clock.hold();
    const { id, state } = ActionStarted.parse((await begin(REMOVE)).json());
    expect(state).toBe('running');
    await service.close();
    await serve();
    await waitFor(async () => expect(await statusOf('node-3')).toBeUndefined());
    // Had the connection been closed, the member list would have ended the run by now.
    expect((await listActions()).runs).toMatchObject([{ id, state: 'running' }]);
    clock.go();
    expect(await ended(id)).toMatchObject({ state: 'done' });
    expect(await writes()).toEqual(['DELETE /1.0/cluster/members/node-3']);
  },
);

it('decides from the member list whether a removal succeeded during a restart', async () => {
  await startCluster({ members: 3, speed: 20, instances: 0 });
  const id = await storeReleasedRun({ action: REMOVE });
  await sim.control.remove('node-3');
  await serve();
  expect(await ended(id)).toMatchObject({ state: 'done', message: null });
  expect(await writes()).toEqual([]);
});
