import { X509Certificate } from 'node:crypto';
import https from 'node:https';
import tls from 'node:tls';

import { afterEach, beforeEach, describe, expect, it } from 'vitest';

import { fingerprintOf } from '../util/self-signed.ts';
import { versionNames } from './versions.ts';
import { startSim } from './sim.ts';
import type { PemPair, Sim, SimOptions } from './sim.ts';
import { sendRequest, error, success } from './testing/client.ts';

let sim: Sim;
const start = async (options: SimOptions = {}): Promise<void> => {
  sim = await startSim({ members: 3, speed: 20, ...options });
};
const at = (path: string, member = 1): string => `${sim.endpoints[member - 1]}${path}`;
const membersPath = '/1.0/cluster/members?recursion=1';

afterEach(() => sim.close());

describe('a client', () => {
  beforeEach(() => start({ version: 'lxd-5.0' }));

  it('without a certificate is untrusted at /1.0 and gets 403 elsewhere', async () => {
    const { status, json } = await sendRequest(at('/1.0'));
    expect(status).toBe(200);
    expect(json).toMatchObject({ metadata: { auth: 'untrusted', api_version: '1.0' } });
    expect(json).not.toHaveProperty('metadata.environment');
    const refused = await sendRequest(at(membersPath));
    expect([refused.status, refused.json]).toEqual([403, error(403, 'not authorized')]);
    expect((await sendRequest(at('/1.0/nosuch'))).json).toEqual(error(404, 'not found'));
  });

  it('with a restricted certificate can read but not write', async () => {
    const client = sim.restricted;
    expect((await sendRequest(at('/1.0'), { client })).json).toMatchObject({
      metadata: { auth: 'trusted', config: null },
    });
    expect((await sendRequest(at(membersPath), { client })).status).toBe(200);
    const body = { action: 'evacuate' };
    const refused = await sendRequest(at('/1.0/cluster/members/node-2/state'), {
      client,
      method: 'POST',
      body,
    });
    expect([refused.status, refused.json]).toEqual([403, error(403, 'not authorized')]);
  });

  it('with an admin certificate sees the configuration', async () => {
    const { json } = await sendRequest(at('/1.0'), { client: sim.admin });
    expect(json).toMatchObject({ metadata: { config: { 'core.https_address': new URL(at('/')).host } } });
  });

  it('gets 403 while certificates are rejected', async () => {
    await sim.control.refuseCertificate(true);
    expect((await sendRequest(at(membersPath), { client: sim.admin })).status).toBe(403);
    await sim.control.refuseCertificate(false);
    expect((await sendRequest(at(membersPath), { client: sim.admin })).status).toBe(200);
  });

  it('stays trusted on a resumed TLS session', async () => {
    const agent = new https.Agent({ keepAlive: false, maxCachedSessions: 10 });
    for (let round = 0; round < 3; round++) {
      expect((await sendRequest(at(membersPath), { client: sim.restricted, agent })).status).toBe(200);
    }
    agent.destroy();
  });

  it('receives the same certificate from every member', async () => {
    expect(fingerprintOf(new X509Certificate(sim.serverCertPem))).toBe(sim.serverFingerprint);
    for (const endpoint of sim.endpoints) {
      const socket = tls.connect({
        host: '127.0.0.1',
        port: Number(new URL(endpoint).port),
        rejectUnauthorized: false,
      });
      await new Promise((resolve) => socket.once('secureConnect', resolve));
      expect(socket.getPeerX509Certificate()?.fingerprint256).toBe(
        new X509Certificate(sim.serverCertPem).fingerprint256,
      );
      expect(socket.alpnProtocol).not.toBe('h2');
      socket.destroy();
    }
  });
});

describe('the simulated API', () => {
  it.each([...versionNames])('returns the fields and values of %s', async (version) => {
    await start({ version });
    const client = sim.restricted;
    const product = version.startsWith('lxd') ? 'lxd' : 'incus';
    const server = await sendRequest(at('/1.0', 2), { client });
    expect(server.json).toMatchObject(
      success({
        environment: {
          server: product,
          server_name: 'node-2',
          server_clustered: true,
          storage: 'dir | ceph',
          storage_version: '1 | 19.2.0',
        },
      }),
    );
    const saysMore = version === 'lxd-5.21' || version === 'lxd-6';
    for (const field of ['server_lts', 'instance_types', 'backup_metadata_version_range']) {
      expect(server.text.includes(`"${field}":`)).toBe(saysMore);
    }
    const targeted = await sendRequest(at('/1.0?target=node-2', 3), { client });
    expect(targeted.json).toEqual(server.json);
    const list = await sendRequest(at(membersPath), { client });
    const [leader, voter] =
      version === 'lxd-6'
        ? [['database-leader'], ['database-voter']]
        : [['database-leader', 'database'], ['database']];
    expect(list.json).toMatchObject(
      success([
        {
          server_name: 'node-1',
          roles: leader,
          url: sim.endpoints[0],
          database: true,
          status: 'Online',
          groups: ['default'],
        },
        {
          server_name: 'node-2',
          roles: voter,
          failure_domain: 'default',
          message: 'Fully operational',
          config: {},
        },
        { server_name: 'node-3', roles: voter, architecture: 'x86_64', description: '' },
      ]),
    );
    const state = await sendRequest(at('/1.0/cluster/members/node-2/state'), { client });
    if (version === 'lxd-5.0') expect(state.json).toEqual(error(501, 'not implemented'));
    else
      expect(state.json).toMatchObject(success({ sysinfo: { total_swap: 0 }, storage_pools: { local: {} } }));
  });

  it('serves the cluster, single members, groups and URL lists', async () => {
    await start({ version: 'lxd-5.0' });
    await sim.control.setGroups('node-3', ['gpu']);
    const client = sim.restricted;
    const json = async (path: string) => (await sendRequest(at(path), { client })).json;
    expect(await json('/1.0/cluster')).toMatchObject(success({ server_name: 'node-1', enabled: true }));
    expect(await json('/1.0/cluster/members')).toEqual(
      success(['node-1', 'node-2', 'node-3'].map((name) => `/1.0/cluster/members/${name}`)),
    );
    expect(await json('/1.0/cluster/members/node-3')).toMatchObject(
      success({ server_name: 'node-3', groups: ['default', 'gpu'] }),
    );
    expect(await json('/1.0/cluster/members/nobody')).toEqual(error(404, 'Cluster member not found'));
    expect(await json('/1.0/cluster/groups')).toEqual(
      success(['/1.0/cluster/groups/default', '/1.0/cluster/groups/gpu']),
    );
    expect(await json('/1.0/cluster/groups/gpu')).toEqual(
      success({ description: '', members: ['node-3'], name: 'gpu' }),
    );
    expect(await json('/1.0/cluster/certificate')).toEqual(error(501, 'not implemented'));
    expect((await sendRequest(at('/1.0/cluster'), { client, method: 'PUT' })).json).toEqual(
      error(501, 'not implemented'),
    );
  });

  it('returns an operation when an admin evacuates a member', async () => {
    await start({ version: 'lxd-5.0' });
    const client = sim.admin;
    const body = { action: 'evacuate' };
    const accepted = await sendRequest(at('/1.0/cluster/members/node-2/state'), {
      client,
      method: 'POST',
      body,
    });
    expect([accepted.status, accepted.json]).toEqual([
      202,
      expect.objectContaining({ type: 'async', status_code: 100 }),
    ]);
    const operation = accepted.headers.location ?? '';
    const waited = await sendRequest(at(`${operation}/wait?timeout=5`), { client });
    expect(waited.json).toMatchObject(success({ status: 'Success', location: 'node-2' }));
    expect((await sendRequest(at('/1.0/cluster/members/node-2'), { client })).json).toMatchObject({
      metadata: { status: 'Evacuated' },
    });
  });

  it('rejects the evacuation of a member that is down', async () => {
    await start({ version: 'lxd-5.0' });
    await sim.control.kill('node-3');
    const [client, body] = [sim.admin, { action: 'evacuate' }];
    const refused = await sendRequest(at('/1.0/cluster/members/node-3/state'), {
      client,
      method: 'POST',
      body,
    });
    expect(refused.json).toMatchObject({
      type: 'error',
      error: 'Missing event connection with target cluster member',
    });
  });

  it.each([
    ['lxd-5.0', 'Cluster group not found'],
    ['lxd-5.21', 'Cluster group not found'],
    ['incus-6', 'Cluster_group not found'],
  ] as const)('on %s reports an unknown group as: %s', async (version, text) => {
    await start({ version });
    const { json } = await sendRequest(at('/1.0/cluster/groups/nothing'), { client: sim.restricted });
    expect(json).toEqual(error(404, text));
  });

  it.each([
    ['lxd-5.0', 'h%25C3%25B6st%25201', 'r%25C3%25A4ck%25253%253F%2523'],
    ['lxd-5.21', 'h%C3%B6st%201', 'r%C3%A4ck%253%3F%23'],
    ['incus-6', 'h%C3%B6st%201', 'r%C3%A4ck%253%3F%23'],
  ] as const)('on %s encodes names in URL lists as %s and %s', async (version, memberPath, groupPath) => {
    await start({ version });
    await sim.control.rename('node-3', 'höst 1');
    await sim.control.setGroups('node-2', ['räck%3?#']);
    const client = sim.restricted;
    const list = async (path: string) => (await sendRequest(at(path), { client })).json;
    expect(await list('/1.0/cluster/members')).toEqual(
      success(['node-1', 'node-2', memberPath].map((path) => `/1.0/cluster/members/${path}`)),
    );
    expect(await list('/1.0/cluster/groups')).toEqual(
      success(['/1.0/cluster/groups/default', `/1.0/cluster/groups/${groupPath}`]),
    );
  });

  it.each(['lxd-5.0', 'incus-6'] as const)('on %s returns 501 for HEAD', async (version) => {
    await start({ version });
    const head = async (path: string, client?: PemPair) => {
      const { status, text } = await sendRequest(at(path), { client, method: 'HEAD' });
      return [status, text];
    };
    for (const path of ['/1.0', '/1.0/cluster', '/1.0/events']) {
      expect([path, ...(await head(path, sim.restricted))]).toEqual([path, 501, '']);
      expect([path, ...(await head(path))]).toEqual([path, 403, '']);
    }
    expect(await head('/1.0/nothing-here', sim.restricted)).toEqual([404, '']);
  });

  it.each(['//1.0/cluster', '/1.0//cluster', '//', '/1.0/../1.0/cluster', '/1.0/./cluster'])(
    'returns 404 for the unnormalized path %s',
    async (path) => {
      await start();
      const { status, json } = await sendRequest(at('/'), { client: sim.restricted, path });
      expect([status, json]).toEqual([404, error(404, 'Not Found')]);
    },
  );

  it('refuses connections to a member that is down', async () => {
    await start();
    await sim.control.kill('node-2');
    await expect(sendRequest(at('/1.0', 2))).rejects.toMatchObject({ code: 'ECONNREFUSED' });
    await sim.control.start('node-2');
    expect((await sendRequest(at('/1.0', 2))).status).toBe(200);
  });

  it('logs incoming requests', async () => {
    await start();
    await sendRequest(at('/1.0/cluster/members?recursion=1', 2));
    expect(await sim.control.requests()).toEqual([
      {
        atMs: expect.any(Number),
        member: 'node-2',
        trust: 'untrusted',
        method: 'GET',
        path: '/1.0/cluster/members?recursion=1',
      },
    ]);
    await sim.control.clearRequests();
    expect(await sim.control.requests()).toEqual([]);
  });
});
