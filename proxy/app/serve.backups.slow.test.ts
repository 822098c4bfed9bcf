import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { openSqlite } from '../core/history/sqlite.ts';
import { ClusterResponse } from '../core/wire/api.ts';
import { InstanceHistory } from '../core/wire/instance-history.ts';
import { startSim } from '../sim/sim.ts';
import { clusterOf, startService } from '../testing/service.ts';
import type { Service } from './serve.ts';

const POLL = { interval: 50 };
const MAIL = '/api/clusters/prod/projects/default/instances/mail';
const error = 'Create backup: no space left on device';

it.each(['lxd-5.21', 'lxd-6', 'incus-7'] as const)(
  'lists a failed export on %s, and keeps a notice until it is dismissed or succeeds',
  async (version) => {
    const dataDir = await mkdtemp(join(tmpdir(), 'rollcall-backups-'));
    const sim = await startSim({ version, members: 3, instances: 0 });
    const config = { 'boot.autostart': 'true' };
    for (const name of ['mail', 'wiki'])
      await sim.control.createInstance({ name, member: 'node-3', status: 'Running', config });

    let service!: Service;
    const get = async (path: string): Promise<unknown> => (await fetch(service.url + path)).json();
    const cluster = async () => ClusterResponse.parse(await get('/api/clusters/prod'));
    const start = async (): Promise<void> => {
      const store = await openSqlite(join(dataDir, 'rollcall.db'));
      if (!store.ok) throw new Error(store.error.message);
      const clusters = [clusterOf(sim, 'prod', sim.restrictedWithProjects)];
      service = await startService({ dataDir, clusters }, { openStore: async () => store.value });
      await expect
        .poll(async () => (await cluster()).snapshot.rings, POLL)
        .toMatchObject({ events: { status: 'ok' }, instances: { status: 'ok' } });
    };
    const notices = async () =>
      (await cluster()).verdict.reasons.filter(({ code }) => code === 'backup-failed');
    const dismiss = async (): Promise<number> =>
      (
        await fetch(`${service.url}${MAIL}/backup-failure`, {
          method: 'DELETE',
          headers: { 'X-Rollcall': '1' },
        })
      ).status;
    await start();
    onTestFinished(async () => {
      await service.close();
      await sim.close();
      await rm(dataDir, { recursive: true });
    });

    await sim.control.exportInstance({ name: 'wiki', seconds: 0.1, interrupted: true });
    await sim.control.exportInstance({ name: 'mail', seconds: 0.2, error });
    const notice = [{ text: `A backup of mail failed: ${error}` }];
    await expect.poll(notices, POLL).toMatchObject(notice);
    expect((await cluster()).verdict.level).toBe('ok');
    await expect
      .poll(async () => InstanceHistory.parse(await get(MAIL)).events, POLL)
      .toMatchObject([{ action: 'instance-backup-failed', error }]);

    await service.close();
    await start();
    await expect.poll(notices, POLL).toMatchObject(notice);
    expect([await dismiss(), await dismiss(), await notices()]).toEqual([200, 404, []]);

    await sim.control.exportInstance({ name: 'mail', seconds: 0.1, error });
    await expect.poll(notices, POLL).toMatchObject(notice);
    await sim.control.exportInstance({ name: 'mail', seconds: 0.1 });
    await expect.poll(notices, POLL).toEqual([]);
  },
);
