import https from 'node:https';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { startSim } from './sim.ts';
import type { PemPair, Sim, SimOptions } from './sim.ts';
import { sendRequest, error, success } from './testing/client.ts';
import { versionNames } from './versions.ts';

let sim: Sim;
const start = async (options: SimOptions = {}): Promise<void> => {
  sim = await startSim({ members: 3, speed: 20, ...options });
};
const at = (path: string, member = 1): string => `${sim.endpoints[member - 1]}${path}`;
const membersPath = '/1.0/cluster/members?recursion=1';

afterEach(() => sim.close());

describe('a client', () => {
  beforeEach(() => start({ version: 'lxd-5.0' }));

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
    const saysMore = version === 'lxd-5.21' || version.startsWith('lxd-6');
    for (const field of ['server_lts', 'instance_types', 'backup_metadata_version_range']) {
      expect(server.text.includes(`"${field}":`)).toBe(saysMore);
    }
    const targeted = await sendRequest(at('/1.0?target=node-2', 3), { client });
    expect(targeted.json).toEqual(server.json);
    const list = await sendRequest(at(membersPath), { client });
    const [leader, voter] = version.startsWith('lxd-6')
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

  it.each([
    ['lxd-5.0', 'node-1'],
    ['lxd-5.21', 'first'],
    ['lxd-6', 'first'],
  ] as const)('on %s calls itself %s after its rename', async (version, name) => {
    await start({ version });
    await sim.control.rename('node-1', 'first');
    const { json } = await sendRequest(at('/1.0'), { client: sim.admin });
    expect(json).toMatchObject({ metadata: { environment: { server_name: name } } });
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
