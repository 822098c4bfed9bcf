import { readFile } from 'node:fs/promises';
import { describe, expect, it } from 'vitest';
import * as z from 'zod/mini';
import { ClusterResponse, ClustersResponse } from '#core/wire/api.ts';
import { LxdMember } from '#core/wire/snapshot.ts';
import { connectTo } from '#e2e/contract/https.ts';
import { KEY, type ClusterFixture } from '../cluster-fixture.ts';
import { getJson, getText } from '../http.ts';

const Server = z.object({ metadata: z.looseObject({ environment: z.looseObject({}) }) });
const Total = z.looseObject({ total: z.number() });
const Resources = z.object({ metadata: z.looseObject({ cpu: Total, memory: Total }) });

export function healthyScenario(fixture: () => ClusterFixture): void {
  /** Queries LXD directly with the proxy's certificate. */
  const queryLxd = async (path: string): Promise<{ status: number; body: unknown }> => {
    const { cluster } = fixture();
    const client = connectTo(cluster.endpoints[0] ?? '', cluster.restricted);
    try {
      const { status, body } = await client.ask(path);
      return { status, body };
    } finally {
      await client.close();
    }
  };

  describe('a healthy cluster', () => {
    it("shows LXD's members, each reachable and with its version", async () => {
      const { proxy, settled, cluster } = fixture();
      await settled();
      const read = async () =>
        ClusterResponse.parse((await getJson(`${proxy.url}/api/clusters/${KEY}`)).body);
      // The instances are read after the members.
      await expect
        .poll(async () => (await read()).snapshot.rings.instances.status, { timeout: 60_000 })
        .toBe('refused');
      const response = await read();
      const listed = await queryLxd('/1.0/cluster/members?recursion=1');
      const { cluster: identity, members, parts, leadership } = response.snapshot;
      expect(listed.body).toMatchObject({
        metadata: members.map((member) => LxdMember.parse(member)),
      });
      expect(members.map(({ server_name }) => server_name)).toEqual(cluster.memberNames);
      expect(leadership?.member).toBe(await cluster.leader());
      expect(identity).toMatchObject({ product: 'lxd', clustered: true, demo: false });
      expect(identity.serverVersion).toBe(cluster.label.replace('LXD ', ''));
      for (const { probe } of members) {
        expect(probe.version).toBe(identity.serverVersion);
        expect(probe.latencyMs).toBeGreaterThan(0);
      }
      expect(parts).toMatchObject({ server: OK, cluster: OK, members: OK, groups: OK });
      expect(response.verdict).toMatchObject({
        level: 'ok',
        sentence: expect.stringContaining('Instances are not monitored'),
        quorum: { state: 'holds', voters: 3, present: 3, needed: 2, headroom: 1 },
      });
    });

    it('is ready, and listed with its verdict', async () => {
      const { proxy } = fixture();
      expect(await getJson(`${proxy.url}/readyz`)).toEqual({ status: 200, body: { status: 'ok' } });
      expect(await getJson(`${proxy.url}/healthz`)).toEqual({ status: 200, body: { status: 'ok' } });
      const { clusters } = ClustersResponse.parse((await getJson(`${proxy.url}/api/clusters`)).body);
      expect(clusters).toMatchObject([{ key: KEY, level: 'ok', memberCount: 3, statuses: { Online: 3 } }]);
    });

    it("returns LXD's responses to forwarded reads, including errors", async () => {
      const { proxy, cluster } = fixture();
      const [name] = cluster.memberNames;
      for (const path of [
        '/1.0/cluster/members',
        '/1.0/cluster/members?recursion=1',
        `/1.0/cluster/members/${name}`,
        // Clients with a configured project add it to every request.
        `/1.0/cluster/members/${name}?project=default`,
        '/1.0/cluster/members/nobody',
        '/1.0/cluster/groups',
        '/1.0/cluster/groups?recursion=1',
        '/1.0/cluster/groups/default',
        // LXD 5.0 returns 501.
        `/1.0/cluster/members/${name}/state`,
        // A restricted certificate gets 403.
        '/1.0/warnings?recursion=1',
        '/1.0/resources?target=nobody',
        '/1.0/operations/31ad97bf-92b0-432f-b5cb-88faada719fb',
      ]) {
        const forwarded = await getJson(proxy.url + path);
        expect(forwarded, path).toEqual(await queryLxd(path));
        expect(await getJson(`${proxy.url}/lxd/${KEY}${path}`), path).toEqual(forwarded);
      }
      // The response names the member that the proxy chose, so it cannot be compared in full.
      const { body } = await getJson(`${proxy.url}/1.0/cluster`);
      expect(body).toMatchObject({ type: 'sync', metadata: { enabled: true } });
    });

    it('forwards the hardware that each member reports', async () => {
      const { proxy, cluster } = fixture();
      for (const name of cluster.memberNames) {
        const path = `/1.0/resources?target=${name}`;
        const forwarded = Resources.parse((await getJson(proxy.url + path)).body).metadata;
        const { cpu, memory, ...rest } = Resources.parse((await queryLxd(path)).body).metadata;
        // Usage figures change between requests.
        expect(forwarded).toMatchObject({
          ...rest,
          cpu: { total: cpu.total },
          memory: { total: memory.total },
        });
      }
    });

    it('forwards /1.0 without sensitive fields', async () => {
      const { proxy } = fixture();
      const forwarded = Server.parse((await getJson(`${proxy.url}/1.0`)).body).metadata;
      const { config, environment, ...rest } = Server.parse((await queryLxd('/1.0')).body).metadata;
      expect(forwarded).toMatchObject(rest);
      expect(Object.keys(forwarded.environment)).toEqual(Object.keys(environment));
      expect(forwarded['config'], `instead of ${JSON.stringify(config)}`).toEqual({});
    });

    it('leaks no key material through the API or log', async () => {
      const { proxy, cluster } = fixture();
      const key = await readFile(cluster.files.clientKey, 'utf8');
      const secrets = key.split('\n').filter((line) => line !== '' && !line.startsWith('-----'));
      const paths = ['/api/clusters', `/api/clusters/${KEY}`, '/api/openapi.json', '/readyz', '/1.0/cluster'];
      const responses = await Promise.all(paths.map((path) => getText(proxy.url + path)));
      for (const text of [...responses, proxy.output()]) {
        expect(text.length).toBeGreaterThan(0);
        expect(text).not.toMatch(/-----BEGIN|PRIVATE KEY/);
        for (const secret of secrets) expect(text).not.toContain(secret);
      }
      // LXD's public certificate is the only PEM block that may be forwarded.
      const server = await getText(`${proxy.url}/1.0`);
      expect(server.match(/-----BEGIN [A-Z ]+-----/g)).toEqual(['-----BEGIN CERTIFICATE-----']);
      for (const secret of secrets) expect(server).not.toContain(secret);
    });
  });
}

const OK = { status: 'ok', failure: null };
