// A change to the outdated scriptlet stands in for the upgrade to Incus 7.8, which hides the keys in the same way.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { openSqlite } from '../core/history/sqlite.ts';
import { ClusterResponse } from '../core/wire/api.ts';
import { InstanceHistory } from '../core/wire/instance-history.ts';
import { InstanceMatches } from '../core/wire/instance-matches.ts';
import { type Sim, startSim } from '../sim/sim.ts';
import { clusterOf, startService } from '../testing/service.ts';
import type { Service } from './serve.ts';

const POLL = { interval: 50, timeout: 20_000 };

let dataDir: string;
let sim: Sim;
let service: Service;

const get = async (path: string): Promise<unknown> =>
  (await fetch(`${service.url}/api/clusters/prod${path}`)).json();
const cluster = async () => ClusterResponse.parse(await get(''));
const lacks = async () => (await cluster()).snapshot.trust.grant?.scriptletLacks;
const page = async (name: string) =>
  InstanceHistory.safeParse(await get(`/projects/default/instances/${name}`)).data;
const isWatched = async (name: string) => (await page(name))?.watched;
const editedKeys = async () =>
  (await cluster()).events.flatMap(({ edit }) => edit?.differences.map(({ key }) => key) ?? []);
const create = (name: string, config: Record<string, string>) =>
  sim.control.createInstance({ name, member: 'node-2', status: 'Running', config });

async function start(): Promise<void> {
  const store = await openSqlite(join(dataDir, 'rollcall.db'));
  if (!store.ok) throw new Error(store.error.message);
  service = await startService(
    { dataDir, clusters: [clusterOf(sim)], rollCallIntervalMs: 1000, probeIntervalMs: 1000 },
    { openStore: async () => store.value },
  );
  await expect
    .poll(async () => {
      const { rings, trust } = (await cluster()).snapshot;
      return [rings.events.status, rings.instances.status, trust.grant?.scriptlet];
    }, POLL)
    .toEqual(['ok', 'ok', true]);
}

/** Returns once Rollcall has read `pay` again, and recorded the edit. */
async function configure(key: string, value: string): Promise<void> {
  await sim.control.configureInstance({ name: 'pay', config: { [key]: value } });
  await expect.poll(editedKeys, POLL).toContain(key);
}

beforeEach(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'rollcall-scriptlet-'));
  sim = await startSim({ members: 3, instances: 0, version: 'incus-7.8' });
  await sim.control.setScriptlet('current');
  await create('pay', { 'user.rollcall.watch': 'true', 'boot.autostart': '' });
  await create('job', { 'user.rollcall.watch': 'false', 'boot.autostart': 'true' });
  await start();
});
afterEach(async () => {
  await service.close();
  await sim.close();
  await rm(dataDir, { recursive: true });
});

it('reports the crash of an instance whose key was hidden before two restarts', async () => {
  for (const _restart of [1, 2]) {
    await service.close();
    await sim.control.setScriptlet('outdated');
    await start();
    expect([await isWatched('pay'), await isWatched('job')]).toEqual([true, false]);
  }
  await sim.control.exitInstance({ name: 'job' });
  await sim.control.exitInstance({ name: 'pay' });
  await expect
    .poll(async () => (await cluster()).verdict.reasons, POLL)
    .toMatchObject([
      { level: 'degraded', text: expect.stringMatching(/^pay /) },
      { level: 'notice', text: expect.stringMatching(/^job /) },
    ]);
});

it('shows no edit for keys that become hidden or visible, and reads them after the update', async () => {
  expect(await lacks()).toBeUndefined();
  await sim.control.setScriptlet('outdated');
  await expect.poll(lacks, POLL).toEqual(['volumes', 'operations', 'user-keys']);
  await create('new', { 'user.rollcall.watch': 'true', 'boot.autostart': '' });
  await configure('limits.cpu', '7');
  await expect.poll(() => isWatched('new'), POLL).toBe(false);
  const matches = InstanceMatches.parse(await get('/instance-matches?filter=user.rollcall.watch%3Dtrue'));
  expect(matches.unknown).toEqual(expect.arrayContaining(['default/new', 'default/pay']));

  await sim.control.setScriptlet('current');
  await expect.poll(() => isWatched('new'), POLL).toBe(true);
  expect(await lacks()).toBeUndefined();
  await configure('limits.processes', '700');
  expect((await editedKeys()).toSorted()).toEqual(['limits.cpu', 'limits.processes']);
});
