import { mkdtemp, readFile, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { openSqlite } from '../core/history/sqlite.ts';
import { ClusterResponse } from '../core/wire/api.ts';
import { startSim } from '../sim/sim.ts';
import { clusterOf, startService } from '../testing/service.ts';

const KEYS = ['user.token', 'environment.TOKEN', 'cloud-init.user-data', 'raw.lxc', 'systemd.credential.key'];
const secrets = (version: number) => Object.fromEntries(KEYS.map((key) => [key, `hunter${version}`]));
const POLL = { interval: 100, timeout: 20_000 };

it('stores and serves the keys of an edit, but only harmless values', { timeout: 60_000 }, async () => {
  const dataDir = await mkdtemp(join(tmpdir(), 'rollcall-edits-'));
  const sim = await startSim({ members: 3, instances: 0 });
  const config = { ...secrets(1), 'limits.memory': '1GiB' };
  await sim.control.createInstance({ name: 'db', member: 'node-3', status: 'Running', config });
  const store = await openSqlite(join(dataDir, 'rollcall.db'));
  if (!store.ok) throw new Error(store.error.message);
  const service = await startService(
    { dataDir, clusters: [clusterOf(sim, 'prod', sim.admin)] },
    { openStore: async () => store.value },
  );
  onTestFinished(async () => {
    await service.close();
    await sim.close();
    await rm(dataDir, { recursive: true });
  });
  const get = async (path: string) => (await fetch(`${service.url}/api/clusters/prod${path}`)).text();
  const view = async () => ClusterResponse.parse(JSON.parse(await get('')));
  await expect.poll(async () => (await view()).snapshot.rings.events.status, POLL).toBe('ok');
  await expect.poll(() => get('/instances'), POLL).toContain('1GiB');

  await sim.control.configureInstance({ name: 'db', config: { ...secrets(2), 'limits.memory': '64MiB' } });
  await expect.poll(() => get('/events'), POLL).toContain('64MiB');
  expect((await view()).events[0]?.edit?.differences).toEqual([
    { key: 'limits.memory', kind: 'changed', before: '1GiB', after: '64MiB' },
    ...KEYS.toSorted().map((key) => ({ key, kind: 'changed' })),
  ]);

  const paths = ['', '/events', '/instances', '/projects/default/instances/db', '/export?format=json'];
  const files = await readdir(dataDir, { withFileTypes: true });
  const texts = await Promise.all([
    ...paths.map(get),
    ...files.filter((each) => each.isFile()).map(({ name }) => readFile(join(dataDir, name), 'latin1')),
  ]);
  expect(texts.join()).toContain('environment.TOKEN');
  expect(texts.filter((text) => /hunter|isShown/.test(text))).toEqual([]);
});
