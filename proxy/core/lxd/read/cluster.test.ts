import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { ok } from '#core/util/result.ts';
import { type CertifiedKey, selfSigned } from '#core/util/self-signed.ts';
import { type Sim, startSim } from '#sim/sim.ts';
import type { VersionName } from '#sim/versions.ts';
import type { LxdClient } from '../client.ts';
import { connectAs, identityFor } from '../testing/connect.ts';
import { httpResponse, startTlsServer } from '../testing/servers.ts';
import { fetchCluster, fetchGroups, fetchMembers, fetchServer } from './cluster.ts';

const DEADLINE = { deadlineMs: 60_000 };

let certificate: CertifiedKey;
beforeAll(async () => {
  certificate = await selfSigned({ commonName: 'root@test', usage: 'server', fromMs: Date.now(), years: 1 });
});

/** Starts a server that always returns this `metadata`, and creates a client for it. */
async function serverSaying(metadata: unknown): Promise<{ client: LxdClient; origin: string }> {
  const body = JSON.stringify({ type: 'sync', status: 'Success', status_code: 200, metadata });
  const { origin } = await startTlsServer(certificate, (socket) => void socket.write(httpResponse(body)));
  const { certPem: clientCertPem, keyPem: clientKeyPem, fingerprint: serverFingerprint } = certificate;
  return { client: connectAs({ clientCertPem, clientKeyPem, serverFingerprint }), origin };
}

async function simulated(version: VersionName): Promise<{ sim: Sim; client: LxdClient; origin: string }> {
  const sim = await startSim({ members: 3, speed: 10, version });
  onTestFinished(() => sim.close());
  return { sim, client: connectAs(identityFor(sim)), origin: sim.endpoints[0] ?? '' };
}

describe.each([
  ['lxd-5.0', 'lxd', '5.0.2', ['database-leader', 'database']],
  ['lxd-5.21', 'lxd', '5.21.7', ['database-leader', 'database']],
  ['lxd-6', 'lxd', '6.9', ['database-leader']],
  ['incus-6', 'incus', '6.0.4', ['database-leader', 'database']],
  ['incus-7', 'incus', '7.3', ['database-leader', 'database']],
] as const)('a cluster of %s', (versionName, product, version, leaderRoles) => {
  it('can be read with a read-only certificate', async () => {
    const { sim, client, origin } = await simulated(versionName);
    const [server, cluster, members, groups] = await Promise.all([
      fetchServer(client, origin, DEADLINE),
      fetchCluster(client, origin, DEADLINE),
      fetchMembers(client, origin, DEADLINE),
      fetchGroups(client, origin, DEADLINE),
    ]);
    expect(server).toMatchObject({
      ok: true,
      value: { origin, value: { product, version, serverName: 'node-1', clustered: true } },
    });
    expect(server.ok && server.value.value.apiExtensions.has('clustering_groups')).toBe(true);
    expect(cluster).toMatchObject({ ok: true, value: { value: { server_name: 'node-1', enabled: true } } });
    const listed = members.ok ? members.value.value : [];
    expect(listed.map(({ server_name, url, status }) => [server_name, url, status])).toEqual(
      sim.endpoints.map((url, index) => [`node-${index + 1}`, url, 'Online']),
    );
    const leader = listed.find(({ server_name }) => server_name === 'node-1');
    expect(leader?.roles.toSorted()).toEqual(leaderRoles.toSorted((a, b) => a.localeCompare(b)));
    expect(groups).toMatchObject({
      ok: true,
      value: { value: [{ name: 'default', members: ['node-1', 'node-2', 'node-3'] }] },
    });
  });

  it('reports an unknown client certificate as untrusted', async () => {
    const { sim, client, origin } = await simulated(versionName);
    await sim.control.refuseCertificate(true);
    expect(await fetchServer(client, origin, DEADLINE)).toEqual({
      ok: false,
      error: { kind: 'untrusted', message: 'GET /1.0: auth is "untrusted"' },
    });
    expect(await fetchMembers(client, origin, DEADLINE)).toMatchObject({ error: { kind: 'forbidden' } });
  });
});

describe('a server response', () => {
  it('may describe a standalone server', async () => {
    const alone = await serverSaying({ auth: 'trusted', environment: { server_clustered: false } });
    expect(await fetchServer(alone.client, alone.origin, DEADLINE)).toMatchObject({
      value: { value: { clustered: false } },
    });
    const { client, origin } = await serverSaying({ server_name: '', enabled: false, member_config: [] });
    expect(await fetchCluster(client, origin, DEADLINE)).toMatchObject({
      value: { value: { enabled: false } },
    });
  });

  it.each([
    ['auth trusted but no environment', { auth: 'trusted', api_extensions: [] }, 'environment is missing'],
    ['environment null', { auth: 'trusted', environment: null }, 'environment is missing'],
    ['no auth', { environment: {} }, 'metadata.auth'],
    ['a list', [], 'metadata.'],
  ])('is rejected if it has %s', async (_what, metadata, says) => {
    const { client, origin } = await serverSaying(metadata);
    const answer = await fetchServer(client, origin, DEADLINE);
    expect(answer).toMatchObject({ ok: false, error: { kind: 'garbage' } });
    expect(answer.ok ? '' : answer.error.message).toContain(says);
  });

  it('may omit optional fields', async () => {
    const { client, origin } = await serverSaying({ auth: 'trusted', api_extensions: null, environment: {} });
    expect(await fetchServer(client, origin, DEADLINE)).toMatchObject({
      value: {
        value: { product: 'lxd', serverName: '', version: '', clustered: false, apiExtensions: new Set() },
      },
    });
  });
});

describe('a member', () => {
  const oldest = {
    server_name: 'lxd-1',
    url: 'https://10.0.0.1:8443',
    database: true,
    status: 'Online',
    message: 'Fully operational',
  };

  it('gets defaults for missing roles, groups and failure domain', async () => {
    const { client, origin } = await serverSaying([oldest]);
    const members = await fetchMembers(client, origin, DEADLINE);
    expect(members.ok && members.value.value).toEqual([
      {
        ...oldest,
        architecture: '',
        roles: [],
        failure_domain: 'default',
        description: '',
        config: {},
        groups: [],
      },
    ]);
  });

  it('may have null lists and maps, and an unknown status or field', async () => {
    const { client, origin } = await serverSaying([
      {
        ...oldest,
        status: 'Hibernating',
        message: null,
        roles: null,
        groups: null,
        config: null,
        failure_domain: '',
        mood: 5,
      },
    ]);
    const members = await fetchMembers(client, origin, DEADLINE);
    expect(members.ok && members.value.value[0]).toMatchObject({
      status: 'Hibernating',
      message: '',
      roles: [],
      groups: [],
      config: {},
      failure_domain: 'default',
    });
    expect(members.ok && members.value.value[0]).not.toHaveProperty('mood');
  });

  it.each([
    ['without a name', { ...oldest, server_name: '' }],
    ['that is not an object', null],
  ])('%s invalidates the list, and the error names the endpoint', async (_what, nameless) => {
    const { client, origin } = await serverSaying([oldest, nameless]);
    const members = await fetchMembers(client, origin, DEADLINE);
    expect(members).toMatchObject({ ok: false, error: { kind: 'garbage' } });
    const message = members.ok ? '' : members.error.message;
    expect(message).toContain('GET /1.0/cluster/members?recursion=1');
    expect(message).toContain('a member without server_name');
  });

  it.each([
    ['a status', { status: undefined }, { status: 'Unknown' }, null],
    ['a url', { url: 42 }, { url: '' }, 'metadata.1.url'],
    ['valid roles', { roles: ['database', 1] }, { roles: ['database'] }, 'metadata.1.roles.1'],
  ])('is still listed, with the others, if it lacks %s', async (_what, odd, read, where) => {
    const { client, origin } = await serverSaying([oldest, { ...oldest, server_name: 'odd', ...odd }]);
    const members = await fetchMembers(client, origin, DEADLINE);
    expect(members).toMatchObject({
      ok: true,
      value: { value: [{ server_name: oldest.server_name }, { server_name: 'odd', ...read }] },
    });
    const leftOut = members.ok ? members.value.leftOut?.message : undefined;
    expect(leftOut).toEqual(where === null ? undefined : expect.stringContaining(where));
  });
});

describe('groups', () => {
  it('are empty if the server returns null', async () => {
    const { client, origin } = await serverSaying(null);
    const groups = await fetchGroups(client, origin, DEADLINE);
    expect(groups.ok && groups.value.value).toEqual([]);
  });

  it('may have null members and unknown fields', async () => {
    const { client, origin } = await serverSaying([{ name: 'gpu', members: null, used_by: [], config: {} }]);
    const groups = await fetchGroups(client, origin, DEADLINE);
    expect(groups.ok ? ok(groups.value.value) : groups).toEqual(
      ok([{ name: 'gpu', description: '', members: [] }]),
    );
  });
});
