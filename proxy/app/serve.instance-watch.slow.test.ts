import { mkdtemp, readFile, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { openSqlite } from '../core/history/sqlite.ts';
import { ClusterResponse } from '../core/wire/api.ts';
import { AuditResponse } from '../core/wire/audit.ts';
import { InstanceHistory } from '../core/wire/instance-history.ts';
import { InstanceMatches } from '../core/wire/instance-matches.ts';
import { type Sim, startSim } from '../sim/sim.ts';
import { clusterOf, startService } from '../testing/service.ts';
import type { Service } from './serve.ts';

const POLL = { interval: 50 };
const LEDGER = {
  name: 'ledger',
  member: 'node-3',
  status: 'Running',
  config: { 'boot.autostart': 'true', 'user.team': 'team-billing', 'user.token': 'hunter2' },
} as const;

let dataDir: string;
let sim: Sim;
let service: Service;

const request = (path: string, init?: RequestInit): Promise<Response> =>
  fetch(`${service.url}/api/clusters/prod${path}`, init);
const get = async (path: string): Promise<unknown> => (await request(path)).json();
const cluster = async () => ClusterResponse.parse(await get(''));
const level = async () => (await cluster()).verdict.level;
const page = async (name = 'ledger') =>
  InstanceHistory.safeParse(await get(`/projects/default/instances/${name}`)).data;
const match = async (term: string) =>
  InstanceMatches.parse(await get(`/instance-matches?filter=${encodeURIComponent(term)}`));

async function choose(watched: boolean | null): Promise<unknown> {
  const response = await request('/instance-watch', {
    method: 'PUT',
    headers: { 'X-Rollcall': '1', 'Content-Type': 'application/json' },
    body: JSON.stringify({ instances: [{ project: 'default', name: 'ledger' }], watched }),
  });
  return response.json();
}

async function start(): Promise<void> {
  const store = await openSqlite(join(dataDir, 'rollcall.db'));
  if (!store.ok) throw new Error(store.error.message);
  const monitoring = { visibleUserKeys: ['user.team'] };
  const clusters = [{ ...clusterOf(sim, 'prod', sim.restrictedWithProjects), monitoring }];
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
  dataDir = await mkdtemp(join(tmpdir(), 'rollcall-watch-'));
  sim = await startSim({ members: 3 });
  await sim.control.createInstance(LEDGER);
  await start();
});
afterEach(async () => {
  await service.close();
  await sim.close();
  await rm(dataDir, { recursive: true });
});

it('ends the fault of a stopped instance as unmonitored, and reopens it with the default', async () => {
  await sim.control.exitInstance({ name: 'ledger' });
  await expect.poll(level, POLL).toBe('degraded');

  expect(await choose(false)).toMatchObject({ instances: [{ watched: false, decidedBy: 'operator' }] });
  const { verdict, snapshot } = await cluster();
  expect(verdict.level).toBe('ok');
  expect(snapshot.problems?.find(({ key }) => key === 'instance/ledger')?.end?.outcome).toBe('unmonitored');

  expect(await choose(null)).toMatchObject({ instances: [{ watched: true, decidedBy: 'boot.autostart' }] });
  expect(await level()).toBe('degraded');
});

it('records a choice in the audit log', async () => {
  await choose(false);
  await expect
    .poll(
      async () => AuditResponse.parse(await (await fetch(`${service.url}/api/audit`)).json()).entries,
      POLL,
    )
    .toMatchObject([{ kind: 'instance-watch-changed', detail: 'default/ledger of prod: not watched' }]);
});

it('follows a rename during a restart, and ignores a new instance with the old name', async () => {
  await choose(false);
  await service.close();
  const { instances } = sim.control.state();
  for (const each of instances.list()) if (each.name === 'ledger') instances.rename(each, 'books', {});
  await sim.control.createInstance(LEDGER);
  await start();
  expect(await page('books')).toMatchObject({ watched: false, decidedBy: 'operator' });
  expect(await page()).toMatchObject({ watched: true, decidedBy: 'boot.autostart' });
});

it('does not apply the choice for a deleted instance to its replacement', async () => {
  await choose(false);
  await sim.control.deleteInstance({ name: 'ledger' });
  await sim.control.createInstance(LEDGER);
  await expect.poll(() => page(), POLL).toMatchObject({ watched: true, decidedBy: 'boot.autostart' });
});

it('matches a secret value without revealing or storing any value', async () => {
  expect(await match('user.token=hunter2')).toMatchObject({ matches: ['default/ledger'], unknown: [] });
  expect((await match('user.token=hunter')).matches).toEqual([]);
  expect((await page())?.userConfig).toEqual({ 'user.team': 'team-billing' });
  const secrets = /hunter2|team-billing|userDigests/;
  for (const path of ['', '/instances', '/members/node-3/instances', '/instance-states', '/resilience']) {
    const response = await request(path);
    expect([path, response.status, secrets.test(await response.text())]).toEqual([path, 200, false]);
  }
  await service.close();
  const files = (await readdir(dataDir)).filter((name) => name.startsWith('rollcall.db'));
  const stored = (await Promise.all(files.map((name) => readFile(join(dataDir, name), 'latin1')))).join();
  expect([stored.includes('ledger'), secrets.test(stored)]).toEqual([true, false]);

  await sim.control.kill('node-3');
  await start();
  const { matches, unknown } = await match('user.token=hunter2');
  expect([matches, unknown.includes('default/ledger')]).toEqual([[], true]);
});

it.each(['', '?filter=environment.TOKEN%3Dhunter2', '?filter=user.hunter2'])(
  'rejects the filter %j without quoting it',
  async (query) => {
    const response = await request(`/instance-matches${query}`);
    expect([response.status, await response.text()]).toEqual([400, expect.not.stringContaining('hunter2')]);
  },
);
