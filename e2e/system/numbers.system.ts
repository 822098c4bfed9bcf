// Tests the member page's data on real LXD and Incus, with one proxy per kind of certificate.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ClusterResponse } from '#core/wire/api.ts';
import { HardwareResponse, InstancesResponse, MemberDetail } from '#core/wire/detail.ts';
import { SettingsResponse } from '#core/wire/settings.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { Identity, TestCluster } from '../clusters/cluster.ts';
import { writeFiles } from '../clusters/credentials.ts';
import { environmentOf } from '../clusters/environment.ts';
import { findIncus } from '../clusters/incus.ts';
import { findLxd } from '../clusters/lxd.ts';
import { startReal } from '../clusters/real.ts';
import { connectTo } from '../contract/https.ts';
import { type ProxyProcess, startProxy } from '../proxy-process.ts';
import { getJson } from './http.ts';

const PRODUCTS = [
  { product: 'LXD', software: await findLxd() },
  { product: 'Incus', software: await findIncus(6) },
] as const;

const KEY = 'lxd';
/** Must cover the 15 s retry of a denied request and the one-minute hardware poll. */
const POLL_OPTIONS = { timeout: 90_000 };

type CertificateKind = 'admin' | 'restricted' | 'restrictedWithProjects';

for (const { product, software } of PRODUCTS) {
  describe(`metrics of a real ${product} cluster`, () => {
    if ('missing' in software) {
      it.skip(`not here: ${software.missing}`);
      return;
    }
    const undo: (() => Promise<unknown>)[] = [];
    let cluster: TestCluster;
    const proxies = new Map<CertificateKind, ProxyProcess>();

    const proxyAs = async (home: string, who: CertificateKind, identity: Identity): Promise<void> => {
      const dir = await mkdtemp(join(home, `${who}-`));
      const files = await writeFiles(dir, identity, cluster.serverCertPem);
      const env = environmentOf({ endpoints: cluster.endpoints, files });
      const proxy = await startProxy({ cwd: dir, env });
      undo.push(() => proxy.stop());
      proxies.set(who, proxy);
    };
    beforeAll(async () => {
      const home = await mkdtemp(join(tmpdir(), 'rollcall-numbers-'));
      undo.push(() => rm(home, { recursive: true, force: true }));
      cluster = await startReal(software);
      undo.push(() => cluster.close());
      const [first = '', second = ''] = cluster.memberNames;
      await cluster.createInstance({ name: 'web-1', member: first });
      await cluster.createInstance({ name: 'db-1', member: second });
      for (const who of ['admin', 'restricted', 'restrictedWithProjects'] as const) {
        await proxyAs(home, who, cluster[who]);
      }
    });
    afterAll(async () => {
      for (const step of undo.splice(0).toReversed()) await step();
    });

    const at = (who: CertificateKind, path = ''): string =>
      `${proxies.get(who)?.url}/api/clusters/${KEY}${path}`;
    const snapshot = async (who: CertificateKind): Promise<ClusterSnapshot> =>
      ClusterResponse.parse((await getJson(at(who))).body).snapshot;
    const statuses = async (who: CertificateKind): Promise<Record<string, string>> =>
      Object.fromEntries(
        Object.entries((await snapshot(who)).rings).map(([name, { status }]) => [name, status]),
      );
    const vitals = async (who: CertificateKind, name: string) =>
      (await snapshot(who)).members.find(({ server_name }) => server_name === name)?.vitals;
    const second = (): string => cluster.memberNames[1] ?? '';

    it.each([
      ['admin', 'unrestricted', []],
      ['restricted', 'restricted', []],
      ['restrictedWithProjects', 'restricted', ['default']],
    ] as const)(
      'are requested as %s, whose access the settings report as %s',
      async (who, kind, projects) => {
        const reported = async () =>
          SettingsResponse.parse((await getJson(`${proxies.get(who)?.url}/api/settings`)).body).clusters;
        await expect
          .poll(reported, POLL_OPTIONS)
          .toMatchObject([{ key: KEY, from: 'environment', grant: { kind, projects, groups: [] } }]);
      },
    );

    it('are all read with an unrestricted certificate, unless unsupported', async () => {
      await expect
        .poll(() => statuses('admin'), POLL_OPTIONS)
        .toEqual({
          state: product === 'LXD' ? 'unsupported' : 'ok',
          resources: 'ok',
          pools: 'ok',
          instances: 'ok',
          operations: 'ok',
          warnings: 'ok',
          events: 'ok',
        });
      for (const name of cluster.memberNames) {
        await expect
          .poll(async () => (await vitals('admin', name))?.fullestPool?.name, POLL_OPTIONS)
          .toBe('local');
        await expect
          .poll(async () => (await vitals('admin', name))?.cpuThreads, POLL_OPTIONS)
          .toBeGreaterThan(0);
        expect(await vitals('admin', name)).toMatchObject({
          memory: { totalBytes: expect.any(Number), usedBytes: expect.any(Number) },
          ...(product === 'LXD'
            ? { load: null, uptimeS: null }
            : {
                load: [expect.any(Number), expect.any(Number), expect.any(Number)],
                uptimeS: expect.any(Number),
              }),
        });
      }
    });

    it("count each member's stopped instances", async () => {
      const counted = async (who: CertificateKind) =>
        (await snapshot(who)).members.map(({ vitals: { instances } }) => instances?.stopped ?? null);
      await expect.poll(() => counted('admin'), POLL_OPTIONS).toEqual([1, 1, 0]);
      await expect.poll(() => counted('restrictedWithProjects'), POLL_OPTIONS).toEqual([1, 1, 0]);
      const { value } = InstancesResponse.parse(
        (await getJson(at('admin', `/members/${second()}/instances`))).body,
      );
      expect(value).toMatchObject([
        { name: 'db-1', status: 'Stopped', type: 'container', lastUsedAtMs: null },
      ]);
      expect(JSON.stringify(value)).not.toMatch(/config|devices/);
    });

    it('track instance creation and deletion through events', async () => {
      const names = async (): Promise<string[]> => {
        const { body } = await getJson(at('admin', `/members/${second()}/instances`));
        return (InstancesResponse.parse(body).value ?? []).map(({ name }) => name);
      };
      await cluster.createInstance({ name: 'late-1', member: second() });
      await expect.poll(names, POLL_OPTIONS).toEqual(['db-1', 'late-1']);
      await cluster.deleteInstance({ name: 'late-1' });
      await expect.poll(names, POLL_OPTIONS).toEqual(['db-1']);
      const reported = async () =>
        ClusterResponse.parse((await getJson(at('admin'))).body).events.map(({ action, subject }) => [
          action,
          subject,
        ]);
      await expect.poll(reported, POLL_OPTIONS).toContainEqual(['instance-deleted', 'late-1']);
    });

    it('report data denied to a restricted certificate as denied, not empty', async () => {
      await expect
        .poll(() => statuses('restricted'), POLL_OPTIONS)
        .toMatchObject({
          instances: 'refused',
          warnings: 'refused',
          resources: 'ok',
          pools: 'ok',
          ...(product === 'LXD' ? {} : { operations: 'refused', events: 'refused' }),
        });
      expect(await vitals('restricted', second())).toMatchObject({ instances: null });
      const instances = InstancesResponse.parse(
        (await getJson(at('restricted', `/members/${second()}/instances`))).body,
      );
      expect(instances).toMatchObject({ part: { status: 'refused' }, value: null });
    });

    it('match the values that the member reports', async () => {
      const client = connectTo(cluster.endpointOf(second()), cluster.admin);
      const metadataOf = async (path: string): Promise<unknown> => {
        const { body } = await client.ask(path);
        return typeof body === 'object' && body !== null && 'metadata' in body ? body.metadata : undefined;
      };
      try {
        const hardware = HardwareResponse.parse(
          (await getJson(at('admin', `/members/${second()}/hardware`))).body,
        );
        const reported = await metadataOf('/1.0/resources');
        expect(reported).toMatchObject({
          cpu: { total: hardware.value?.cpu?.total },
          memory: { total: hardware.value?.memory?.total },
        });
        const detail = MemberDetail.parse((await getJson(at('admin', `/members/${second()}`))).body);
        const { kernel_version, os_name, driver, certificate_fingerprint, server_pid } =
          detail.server.value ?? {};
        expect(await metadataOf('/1.0')).toMatchObject({
          environment: { kernel_version, os_name, driver, certificate_fingerprint, server_pid },
        });
        expect(certificate_fingerprint).toBe(cluster.serverFingerprint);
        expect(detail.pools.value).toMatchObject([
          {
            name: 'local',
            pool: { driver: 'dir', status: 'Created' },
            remote: false,
            space: { total: expect.any(Number) },
          },
        ]);
      } finally {
        await client.close();
      }
    });

    // The remaining behavior does not depend on the product.
    if (product === 'Incus') return;

    it('keep their timestamp while the member hangs, and refresh on recovery', async () => {
      const before = await vitals('admin', second());
      await cluster.freeze(second());
      const probe = async () =>
        (await snapshot('admin')).members.find(({ server_name }) => server_name === second())?.probe.state;
      await expect.poll(probe, POLL_OPTIONS).toBe('silent');
      expect(await vitals('admin', second())).toMatchObject({
        cpuThreads: before?.cpuThreads,
        memory: { totalBytes: before?.memory?.totalBytes },
      });
      const frozenAtMs = (await vitals('admin', second()))?.resourcesAtMs ?? 0;
      await cluster.thaw(second());
      await expect.poll(probe, POLL_OPTIONS).toBe('answering');
      await expect
        .poll(async () => (await vitals('admin', second()))?.resourcesAtMs ?? 0, POLL_OPTIONS)
        .toBeGreaterThan(frozenAtMs);
    });
  });
}
