import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pino } from 'pino';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { ClusterConfig } from '../core/config/config.ts';
import { ClusterResponse, ClustersResponse } from '../core/wire/api.ts';
import { type Sim, startSim } from '../sim/sim.ts';
import { clusterOf, configOf, startService } from '../testing/service.ts';
import { openStream } from '../testing/stream-client.ts';
import type { Service } from './serve.ts';

let dataDir: string;
let sims: Sim[] = [];
let services: Service[] = [];
const logged: unknown[] = [];
beforeEach(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'rollcall-serve-'));
});
afterEach(async () => {
  await Promise.all(services.map((service) => service.close()));
  await Promise.all(sims.map((sim) => sim.close()));
  await rm(dataDir, { recursive: true });
  [sims, services, logged.length] = [[], [], 0];
});

async function startCluster(key: string): Promise<{ sim: Sim; cluster: ClusterConfig }> {
  const sim = await startSim({ members: 3 });
  sims.push(sim);
  return { sim, cluster: clusterOf(sim, key) };
}

const settingsFile = (): string => join(dataDir, 'rollcall.yaml');
/** `later` provides the clusters after a configuration reload. */
async function start(
  clusters: ClusterConfig[],
  port = 0,
  later: () => ClusterConfig[] = () => clusters,
): Promise<Service> {
  const settings = { dataDir, clusters, listen: { host: '127.0.0.1', port }, file: settingsFile() };
  const service = await startService(settings, {
    log: pino({ level: 'info' }, { write: (line: string) => logged.push(JSON.parse(line)) }),
    readSettings: () => ({ ok: true, config: configOf({ ...settings, clusters: later() }), warnings: [] }),
  });
  services.push(service);
  return service;
}

/** Triggers a reload by writing to the watched configuration file. */
const saveSettings = (): Promise<void> => writeFile(settingsFile(), 'as `later` has them');
const clusterAt = async ({ url }: Service, key: string): Promise<ClusterResponse> =>
  ClusterResponse.parse(await (await fetch(`${url}/api/clusters/${key}`)).json());
const isReady = async ({ url }: Service): Promise<number> => (await fetch(`${url}/readyz`)).status;
const portOf = ({ url }: Service): number => Number(new URL(url).port);

/**
 * Lists the servers and sockets opened since `before`. Timers are ignored because the test runner creates its
 * own.
 */
function openedSince(before: readonly string[]): string[] {
  const known = [...before];
  return process.getActiveResourcesInfo().filter((name) => {
    const index = known.indexOf(name);
    if (index >= 0) known.splice(index, 1);
    return index < 0 && name !== 'Timeout';
  });
}

describe('a service', () => {
  it('serves the demo and logs a notice when no cluster is configured', async () => {
    const service = await start([]);
    await expect.poll(() => isReady(service)).toBe(200);
    const list = ClustersResponse.parse(await (await fetch(`${service.url}/api/clusters`)).json());
    expect(list.clusters).toMatchObject([{ key: 'demo', demo: true, memberCount: 5, product: 'lxd' }]);
    expect((await fetch(`${service.url}/1.0/cluster`)).status).toBe(200);
    expect(logged).toContainEqual(expect.objectContaining({ msg: expect.stringMatching(/^DEMO: /) }));
  });

  it('is ready after the first poll and logs changes without secrets', async () => {
    const { sim, cluster } = await startCluster('prod');
    const service = await start([cluster]);
    await expect.poll(() => isReady(service)).toBe(200);
    await sim.control.setDescription('node-2', 'moved');
    await expect
      .poll(() => logged)
      .toContainEqual(
        expect.objectContaining({ cluster: 'prod', kind: 'description', member: 'node-2', after: 'moved' }),
      );
    expect(JSON.stringify(logged)).not.toMatch(/PRIVATE KEY|BEGIN CERTIFICATE/);
  });

  it('reports a changed cluster certificate and resumes once it is accepted', async () => {
    const { sim, cluster } = await startCluster('prod');
    let now = cluster;
    const service = await start([cluster], 0, () => [now]);
    await expect.poll(() => isReady(service)).toBe(200);
    // With the event stream connected, the change is detected immediately instead of within a minute.
    const events = async () => (await clusterAt(service, 'prod')).snapshot.rings.events.status;
    await expect.poll(events).not.toBe('pending');
    const { serverFingerprint: before } = cluster;
    const after = await sim.control.updateCertificate();
    const kinds = async () =>
      (await clusterAt(service, 'prod')).changes.map((change) => [change.kind, change.before, change.after]);
    await expect.poll(kinds).toContainEqual(['certificate', before, after]);
    now = { ...cluster, serverFingerprint: after };
    await saveSettings();
    await expect.poll(kinds).toContainEqual(['pin', before, after]);
    const { snapshot, verdict } = await clusterAt(service, 'prod');
    expect(snapshot.trust).toMatchObject({ pin: after, others: [] });
    expect(verdict.reasons.map(({ code }) => code)).not.toContain('certificate-mismatch');
  });

  it('switches to a new client certificate when the configuration changes', async () => {
    const { sim, cluster } = await startCluster('prod');
    let now = cluster;
    const service = await start([cluster], 0, () => [now]);
    await expect.poll(() => isReady(service)).toBe(200);
    now = {
      ...cluster,
      clientCertPem: sim.restrictedWithProjects.certPem,
      clientKeyPem: sim.restrictedWithProjects.keyPem,
    };
    await saveSettings();
    const grantOf = async () => (await clusterAt(service, 'prod')).snapshot.trust.grant;
    await expect.poll(grantOf).toMatchObject({ kind: 'restricted', projects: ['default'] });
    expect(logged).toContainEqual(expect.objectContaining({ msg: 'a new client certificate is in use' }));
  });

  it('remembers discovered members', { tags: 'slow' }, async () => {
    const { sim, cluster } = await startCluster('prod');
    const service = await start([{ ...cluster, endpoints: sim.endpoints.slice(0, 1) }]);
    await expect.poll(() => isReady(service)).toBe(200);
    const remembered = async (): Promise<unknown> =>
      JSON.parse(await readFile(join(dataDir, 'prod.endpoints.json'), 'utf8'));
    await expect.poll(remembered).toEqual({ endpoints: sim.endpoints.slice(1), routes: {}, shared: [] });
    await service.close();
    await sim.control.stop('node-1');
    const next = await start([{ ...cluster, endpoints: sim.endpoints.slice(0, 1) }]);
    await expect.poll(() => isReady(next)).toBe(200);
  });

  it('rejects when its port is in use, and leaves nothing running', { tags: 'slow' }, async () => {
    const other = createServer();
    await new Promise<void>((resolve) => other.listen(0, '127.0.0.1', resolve));
    const address = other.address();
    const port = typeof address === 'object' && address !== null ? address.port : 0;
    const { sim, cluster } = await startCluster('prod');
    const before = process.getActiveResourcesInfo();
    await sim.control.clearRequests();
    await expect(start([cluster], port)).rejects.toMatchObject({ code: 'EADDRINUSE' });
    await expect.poll(() => openedSince(before)).toEqual([]);
    expect(await sim.control.requests()).toEqual([]);
    await expect(start([], port)).rejects.toMatchObject({ code: 'EADDRINUSE' });
    await expect.poll(() => openedSince(before)).toEqual([]);
    await new Promise((resolve) => other.close(resolve));
  });
});

describe('closing', () => {
  it(
    'completes despite open streams, stuck readers, partial requests and frozen members',
    { tags: 'slow' },
    async () => {
      const { sim, cluster } = await startCluster('prod');
      const service = await start([cluster]);
      await expect.poll(() => isReady(service)).toBe(200);
      const clients = Array.from({ length: 5 }, () => openStream(portOf(service), '?cluster=prod'));
      await expect.poll(() => clients.every((client) => client.events().length > 2)).toBe(true);
      clients[0]?.socket.pause();
      const half = openStream(portOf(service));
      half.socket.write('GET /1.0 HTTP/1.1\r\n');
      await sim.control.clearRequests();
      for (const name of ['node-1', 'node-2', 'node-3']) await sim.control.freeze(name);
      const asked = fetch(`${service.url}/1.0/cluster/members?filter=frozen`).then(
        (answer) => answer.status,
        () => 'broken off',
      );
      await expect.poll(() => sim.control.requests()).not.toEqual([]);

      await service.close();
      expect([503, 'broken off']).toContain(await asked);
      await expect(fetch(`${service.url}/healthz`)).rejects.toThrow();
      await expect.poll(() => clients.slice(1).every((client) => client.ended())).toBe(true);
      for (const client of [...clients, half]) client.socket.destroy();
    },
  );

  it('can be called twice', async () => {
    const { cluster } = await startCluster('prod');
    const service = await start([cluster]);
    await expect(Promise.all([service.close(), service.close()])).resolves.toEqual([undefined, undefined]);
  });
});

it(
  'keeps one cluster live while another one hangs and a third presents another certificate',
  { tags: 'slow' },
  async () => {
    const [well, hung, foreign] = await Promise.all(['well', 'hung', 'foreign'].map(startCluster));
    if (well === undefined || hung === undefined || foreign === undefined)
      throw new Error('three were started');
    for (const name of ['node-1', 'node-2', 'node-3']) await hung.sim.control.freeze(name);
    const service = await start([
      hung.cluster,
      well.cluster,
      { ...foreign.cluster, serverFingerprint: 'ab'.repeat(32) },
    ]);
    const listAtMs = async (): Promise<number> =>
      (await clusterAt(service, 'well')).snapshot.parts.members.observedAtMs ?? 0;
    await expect.poll(listAtMs).toBeGreaterThan(0);
    // Keep polling until a request to the hung cluster has timed out.
    await expect
      .poll(async () => (await clusterAt(service, 'hung')).snapshot.parts.server.failure)
      .not.toBeNull();
    const thenMs = Date.now();
    await expect.poll(listAtMs).toBeGreaterThan(thenMs);
    const levelOf = async (key: string) => (await clusterAt(service, key)).verdict.level;
    expect([await levelOf('well'), await levelOf('hung')]).toEqual(['ok', expect.not.stringMatching(/^ok$/)]);
    const readiness = await fetch(`${service.url}/readyz`);
    expect([readiness.status, await readiness.text()]).toEqual([503, expect.stringMatching(/"hung: [^"]+"/)]);
    // A pending request to the hung cluster does not block requests to the other one.
    const abort = new AbortController();
    const waiting = fetch(`${service.url}/1.0/cluster`, { signal: abort.signal }).catch(() => null);
    expect((await fetch(`${service.url}/lxd/well/1.0/cluster`)).status).toBe(200);
    abort.abort();
    await waiting;

    // Each server of the third cluster is logged once, regardless of the number of polls.
    await expect.poll(async () => (await clusterAt(service, 'foreign')).seq).toBeGreaterThan(6);
    const refused = logged.filter((line) =>
      JSON.stringify(line).includes('certificate does not match the pin'),
    );
    expect(refused).toHaveLength(foreign.sim.endpoints.length);
    for (const origin of foreign.sim.endpoints) {
      expect(refused).toContainEqual(expect.objectContaining({ level: 50, cluster: 'foreign', origin }));
    }
  },
);
