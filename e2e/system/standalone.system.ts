// Follows a real standalone server from enrollment through an outage until it becomes a cluster.

import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { parseDocument } from 'yaml';
import type { ClusterResponse } from '#core/wire/api.ts';
import { InstancesResponse } from '#core/wire/detail.ts';
import { StatusHistory } from '#core/wire/series.ts';
import { IDLE_IMAGE, importIdleImage } from '../clusters/idle-image.ts';
import { findIncus } from '../clusters/incus.ts';
import { findLxd } from '../clusters/lxd.ts';
import { startStandalone } from '../clusters/standalone.ts';
import { eventually as retry } from '../contract/eventually.ts';
import { runProxy } from '../proxy-process.ts';
import { startRestartableProxy } from './restartable-proxy.ts';

/** Longer than the timeouts of commands and requests, so that a failure names the one that hangs. */
const TIMEOUT_MS = 400_000;

const eventually = <T>(attempt: () => Promise<T>): Promise<T> => retry(attempt, { withinMs: 40_000 });

const products = [
  ['LXD', await findLxd()],
  ['Incus 7', await findIncus(7)],
] as const;

for (const [label, software] of products) {
  it.skipIf('missing' in software)(
    `monitors a standalone ${label} server and continues its history as a cluster`,
    async (context) => {
      if ('missing' in software) return;
      const server = await startStandalone(software);
      context.onTestFinished(() => server.close());
      const { client, daemon } = server.member;
      await importIdleImage(server.member, server.dir);
      await client(['launch', IDLE_IMAGE, 'db-1', '--config', 'boot.autostart=true']);

      const cwd = join(server.dir, 'rollcall');
      await mkdir(cwd);
      const name = software.product === 'lxd' ? ['--name', 'rollcall'] : ['rollcall'];
      for (const flags of [[], ['--actions']]) {
        const output = await client(['config', 'trust', 'add', ...name, '--quiet']);
        // LXD prints a sentence before the token, even with --quiet.
        const token = output.trim().split('\n').at(-1) ?? '';
        const result = await runProxy({ cwd, args: ['enroll', ...flags, '--name', 'prod', token] });
        expect(result.code, result.stderr).toBe(0);
      }
      const configFile = join(cwd, 'rollcall.yaml');
      const config = parseDocument(await readFile(configFile, 'utf8'));
      config.setIn(['clusters', 0, 'actions', 'withoutLogIn'], true);
      await writeFile(configFile, config.toString());
      const proxy = await startRestartableProxy({ key: 'prod', cwd });
      context.onTestFinished(async () => {
        await proxy.stop();
      });

      const expectHealthy = (clustered: boolean): Promise<ClusterResponse> =>
        eventually(async () => {
          const response = await proxy.cluster();
          expect(response.verdict.level).toBe('ok');
          expect(response.snapshot.cluster.clustered).toBe(clustered);
          expect(response.snapshot.members).toMatchObject([
            {
              probe: { state: 'answering' },
              vitals: { instances: { running: 1 }, fullestPool: { name: 'local' } },
            },
          ]);
          return response;
        });
      const healthy = await expectHealthy(false);
      const host = healthy.snapshot.members[0]?.server_name ?? '';
      expect(healthy.verdict.quorum.voters).toBe(0);
      expect(InstancesResponse.parse(await proxy.ask('/instances')).value).toMatchObject([
        { location: host },
      ]);

      const doctor = await runProxy({ cwd, args: ['doctor'] });
      expect(doctor.stdout).toContain('standalone server');

      const post = (path: string, action: object): Promise<Response> =>
        fetch(`${proxy.url}/api/clusters/prod/actions${path}`, {
          method: 'POST',
          headers: { 'content-type': 'application/json', 'x-rollcall': '1' },
          body: JSON.stringify({ id: crypto.randomUUID(), action }),
        });
      const evacuation = await post('', { kind: 'evacuate', member: host, mode: 'auto' });
      expect(await evacuation.text()).toContain('not clustered');
      const instances = [{ project: 'default', name: 'db-1' }];
      const restart = await post('', { kind: 'change-instances', change: 'restart', force: true, instances });
      expect(restart.ok, await restart.text()).toBe(true);
      await eventually(async () => {
        const { snapshot, events } = await proxy.cluster();
        expect(snapshot.actions).toMatchObject([{ state: 'done' }]);
        expect(events).toContainEqual(expect.objectContaining({ subject: 'db-1', location: host }));
      });

      await daemon.kill();
      await eventually(async () =>
        expect((await proxy.cluster()).verdict).toMatchObject({
          level: 'critical',
          reasons: [{ code: 'silent', members: [host] }],
        }),
      );
      await eventually(async () => {
        const report = await fetch(
          `${proxy.url}/api/clusters/prod/export?format=md&from=${new Date(healthy.snapshot.observedAtMs).toISOString()}&to=${new Date().toISOString()}`,
        );
        expect(await report.text()).toContain('probably kept running without the daemon');
      });
      daemon.start();
      await daemon.listening();
      await expectHealthy(false);
      await proxy.stop();
      await proxy.start();
      const recovered = await expectHealthy(false);

      await client(['cluster', 'enable', 'founder']);
      await eventually(async () =>
        expect((await proxy.cluster()).snapshot.trust.pin).not.toBe(healthy.snapshot.trust.pin),
      );
      const { snapshot, changes } = await expectHealthy(true);
      expect(snapshot.instanceProblems).toBeUndefined();
      const recent = changes.filter(({ id }) => id > (recovered.changes[0]?.id ?? 0));
      expect(recent).toContainEqual(
        expect.objectContaining({ kind: 'member-renamed', before: host, after: 'founder' }),
      );
      const falseAlarms = ['verdict', 'answering', 'member-added', 'member-removed'];
      expect(recent.filter(({ kind }) => falseAlarms.includes(kind))).toEqual([]);
      await eventually(async () => {
        const { members } = StatusHistory.parse(await proxy.ask('/trails'));
        expect(Object.keys(members)).toEqual(['founder']);
        expect(members['founder']?.map(({ ours: probe }) => probe)).toContain('silent');
      });
    },
    TIMEOUT_MS,
  );
}
