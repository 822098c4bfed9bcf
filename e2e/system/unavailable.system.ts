// Tests unavailable pools on real daemons. instance-monitoring/ covers Incus 6.

import { mkdir, mkdtemp, rename, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { ClusterResponse } from '#core/wire/api.ts';
import { makeAdministrator } from '../clusters/administrator.ts';
import type { Identity, TestCluster } from '../clusters/cluster.ts';
import { writeFiles } from '../clusters/credentials.ts';
import { environmentOf } from '../clusters/environment.ts';
import { findIncus } from '../clusters/incus.ts';
import { findLxd } from '../clusters/lxd.ts';
import { startReal } from '../clusters/real.ts';
import type { Software } from '../clusters/software.ts';
import { type RestartableProxy, startRestartableProxy } from './restartable-proxy.ts';

const POLL_OPTIONS = { timeout: 40_000, interval: 250 };
const PRODUCTS = [
  { product: 'LXD', software: await findLxd() },
  { product: 'Incus 7', software: await findIncus(7) },
];

async function setUp(software: Software) {
  const dir = await mkdtemp(join(tmpdir(), 'rollcall-unavailable-'));
  onTestFinished(() => rm(dir, { recursive: true, force: true }));
  const cluster = await startReal(software, { members: 2 });
  onTestFinished(() => cluster.close());
  const { admin, serverCertPem, endpoints } = cluster;
  const administrator = makeAdministrator({ endpoint: () => endpoints[0] ?? '', admin, serverCertPem });
  return { dir, cluster, administrator, last: cluster.memberNames.at(-1) ?? '' };
}

async function startRollcall(
  cwd: string,
  cluster: TestCluster,
  identity: Identity,
): Promise<RestartableProxy> {
  const files = await writeFiles(cwd, identity, cluster.serverCertPem);
  const env = environmentOf({ endpoints: cluster.endpoints, files });
  const proxy = await startRestartableProxy({ key: 'lxd', cwd, env });
  onTestFinished(async () => {
    await proxy.stop();
  });
  return proxy;
}

const reasonsOf = async (proxy: RestartableProxy, code: string, query = '') =>
  ClusterResponse.parse(await proxy.ask(query)).verdict.reasons.filter((reason) => reason.code === code);

for (const { product, software } of PRODUCTS) {
  it.skipIf('missing' in software)(
    `${product}: reports an unavailable pool to a restricted certificate`,
    async () => {
      if ('missing' in software) return;
      const { dir, cluster, administrator, last } = await setUp(software);
      const pool = { name: 'data', driver: 'dir' };
      for (const member of cluster.memberNames) {
        await mkdir(join(dir, member));
        const json = { ...pool, config: { source: join(dir, member) } };
        await administrator.request({ method: 'POST', path: `/1.0/storage-pools?target=${member}`, json });
      }
      await administrator.request({ method: 'POST', path: '/1.0/storage-pools', json: pool });
      await cluster.stop(last);
      await rename(join(dir, last), join(dir, 'unmounted'));
      await cluster.start(last);

      const proxy = await startRollcall(dir, cluster, cluster.restricted);
      const reasons = (query?: string) => reasonsOf(proxy, 'pool-unavailable', query);
      const current = { members: [last], text: expect.stringContaining(`data is unavailable on ${last}`) };
      await expect.poll(() => reasons(), POLL_OPTIONS).toMatchObject([{ ...current, witnessed: false }]);
      const sinceMs = (await reasons())[0]?.sinceMs;

      await proxy.stop();
      await proxy.start();
      await expect.poll(() => reasons(), POLL_OPTIONS).toMatchObject([{ ...current, sinceMs }]);
      const at = `?at=${new Date().toISOString()}`;

      await cluster.stop(last);
      await rename(join(dir, 'unmounted'), join(dir, last));
      await cluster.start(last);
      const changes = async (kind: string) =>
        (await proxy.cluster()).changes.filter((change) => change.kind === kind).map(({ after }) => after);
      await expect
        .poll(() => changes('pool'), POLL_OPTIONS)
        .toEqual(['no longer unavailable', 'unavailable']);
      await expect.poll(() => changes('daemon-restart'), POLL_OPTIONS).toHaveLength(1);
      expect(await changes('reboot')).toEqual([]);
      expect(await reasons()).toEqual([]);
      expect(await reasons(at)).toMatchObject([{ members: [last], sinceMs }]);
    },
  );
}
