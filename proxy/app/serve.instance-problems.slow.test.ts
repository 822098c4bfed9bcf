import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { openSqlite } from '../core/history/sqlite.ts';
import { ClusterResponse } from '../core/wire/api.ts';
import { AuditResponse } from '../core/wire/audit.ts';
import { InstancesResponse } from '../core/wire/detail.ts';
import { type Sim, startSim } from '../sim/sim.ts';
import { clusterOf, startService } from '../testing/service.ts';
import type { Service } from './serve.ts';

const POLL = { interval: 50 };
const DB = { name: 'ledger' };

let dataDir: string;
let sim: Sim;
let service: Service;

const get = async (path: string): Promise<unknown> => (await fetch(`${service.url}/api${path}`)).json();
const at = (atMs?: number): string => (atMs === undefined ? '' : `?at=${new Date(atMs).toISOString()}`);
const cluster = async (atMs?: number) => ClusterResponse.parse(await get(`/clusters/prod${at(atMs)}`));
const problems = async (atMs?: number) => (await cluster(atMs)).snapshot.instanceProblems ?? [];
const ledger = async (atMs?: number) =>
  InstancesResponse.parse(await get(`/clusters/prod/instances${at(atMs)}`)).value?.find(
    ({ name }) => name === DB.name,
  );
const dismiss = (): Promise<Response> =>
  fetch(`${service.url}/api/clusters/prod/projects/default/instances/ledger/problem`, {
    method: 'DELETE',
    headers: { 'X-Rollcall': '1' },
  });

async function start(): Promise<void> {
  const store = await openSqlite(join(dataDir, 'rollcall.db'));
  if (!store.ok) throw new Error(store.error.message);
  const clusters = [clusterOf(sim, 'prod', sim.restrictedWithProjects)];
  service = await startService(
    { dataDir, clusters, rollCallIntervalMs: 1000, probeIntervalMs: 1000 },
    { openStore: async () => store.value },
  );
  await expect
    .poll(async () => {
      const { events, instances } = (await cluster()).snapshot.rings;
      return [events.status, instances.status];
    }, POLL)
    .toEqual(['ok', 'ok']);
}

beforeEach(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'rollcall-problems-'));
  // One of the generated instances is in the Error state, and would become a second problem.
  sim = await startSim({ members: 3, instances: 0 });
  await sim.control.createInstance({
    ...DB,
    member: 'node-3',
    status: 'Running',
    config: { 'boot.autostart': 'true' },
  });
  await start();
});
afterEach(async () => {
  await service.close();
  await sim.close();
  await rm(dataDir, { recursive: true });
});

it('records an unexpected stop, keeps it across a restart, and dismisses it for good', async () => {
  await sim.control.exitInstance(DB);
  await expect
    .poll(() => problems(), POLL)
    .toMatchObject([{ ...DB, kind: 'stopped', since: { witnessed: true } }]);
  const { snapshot, verdict } = await cluster();
  expect(verdict.level).toBe('degraded');

  await service.close();
  await start();
  expect(await problems()).toEqual(snapshot.instanceProblems);
  expect((await dismiss()).status).toBe(200);
  expect((await dismiss()).status).toBe(404);
  const { entries } = AuditResponse.parse(await get('/audit'));
  expect(entries).toMatchObject([{ kind: 'problem-dismissed' }]);

  await service.close();
  await start();
  expect(await problems()).toEqual([]);
  expect(await problems(snapshot.observedAtMs)).toEqual(snapshot.instanceProblems);
  expect((await cluster()).changes.filter(({ kind }) => kind === 'instance-problem')).toHaveLength(2);
});

it('detects a stop that happened while it was not running', async () => {
  await service.close();
  await sim.control.exitInstance(DB);
  await start();
  await expect
    .poll(() => problems(), POLL)
    .toMatchObject([{ ...DB, kind: 'stopped', since: { witnessed: false } }]);
});

it('shows the instances of a stopped daemon as Unknown: live, after a restart and in history', async () => {
  const unknown = { status: 'Unknown', lastKnown: { status: 'Running' }, autostart: true };
  await sim.control.kill('node-3');
  await expect.poll(() => ledger(), POLL).toMatchObject(unknown);
  // The list is recorded with the next snapshot, which can be most of a second later.
  await expect.poll(() => ledger(Date.now()), POLL).toMatchObject(unknown);
  const duringMs = Date.now();
  await service.close();
  await start();
  expect(await ledger()).toMatchObject(unknown);

  await sim.control.start('node-3');
  await expect.poll(() => ledger(), POLL).toMatchObject({ status: 'Running' });
  expect(await ledger(duringMs)).toMatchObject(unknown);
  expect(await problems()).toEqual([]);
});

it('cannot tell why a member was evacuated unseen, until an operator dismisses the problem', async () => {
  const declare = (member: string): Promise<Response> =>
    fetch(`${service.url}/api/clusters/prod/members/${member}/problem`, {
      method: 'DELETE',
      headers: { 'X-Rollcall': '1' },
    });
  const codes = async () => (await cluster()).verdict.reasons.map(({ code }) => code);
  await service.close();
  await sim.control.cutPower('node-3');
  await sim.control.heal('node-3');
  await start();
  await expect.poll(codes, POLL).toContain('evacuated-silent');
  expect((await cluster()).verdict).toMatchObject({
    level: 'degraded',
    sentence: expect.stringContaining('cannot tell'),
  });
  expect((await declare('node-1')).status).toBe(404);
  expect((await declare('node-3')).status).toBe(200);
  await expect.poll(async () => (await cluster()).verdict.level, POLL).toBe('ok');

  await service.close();
  await start();
  await expect.poll(codes, POLL).toContain('down-for-maintenance');
  expect((await cluster()).verdict.level).toBe('ok');
});
