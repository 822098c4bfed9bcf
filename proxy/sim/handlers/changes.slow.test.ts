import { describe, expect, it, onTestFinished } from 'vitest';
import { startSim } from '../sim.ts';
import type { Sim } from '../sim.ts';
import { sendRequest } from '../testing/client.ts';
import type { Reply } from '../testing/client.ts';
import { perVersion } from '../testing/evacuation.ts';
import { fakeClock } from '../testing/fake-clock.ts';
import type { VersionName } from '../versions.ts';

type Api = {
  control: Sim['control'];
  /** Sends `METHOD /path` below `/1.0` as an administrator, and lets an operation that it starts finish. */
  send: (request: string, body?: unknown, ifMatch?: string) => Promise<Reply>;
  read: (path: string) => Promise<unknown>;
};

async function start(version: VersionName, members = 3): Promise<Api> {
  const clock = fakeClock();
  const sim = await startSim({ version, members, instances: 0, clock });
  onTestFinished(() => sim.close());
  const send: Api['send'] = async (request, body, ifMatch) => {
    const [method = '', path] = request.split(' ');
    const headers = ifMatch === undefined ? {} : { 'if-match': ifMatch };
    const reply = await sendRequest(`${sim.endpoints[0]}/1.0${path}`, {
      client: sim.admin,
      method,
      body,
      headers,
    });
    if (reply.status === 202) clock.advance(3000);
    return reply;
  };
  return {
    control: sim.control,
    send,
    read: async (path) => Object((await send(`GET ${path}`)).json).metadata,
  };
}

describe('cluster groups', () => {
  it.each(perVersion(500, { 'lxd-5.0': 200, 'lxd-6': 200 }))(
    '%s responds to a PATCH of a group of two with %i, and accepts a PUT',
    async (version, status) => {
      const { send, read } = await start(version);
      await send('POST /cluster/groups', { name: 'gpu', members: ['node-1'] });
      expect((await send('PATCH /cluster/groups/gpu', { members: ['node-1', 'node-2'] })).status).toBe(200);
      expect((await send('PATCH /cluster/groups/gpu', { description: 'patched' })).status).toBe(status);
      const group = { description: 'put', members: ['node-2', 'node-3'] };
      expect((await send('PUT /cluster/groups/gpu', group)).status).toBe(200);
      expect(await read('/cluster/groups/gpu')).toMatchObject(group);
    },
  );

  it('lets a member leave the default group only if it has another', async () => {
    const { control, send, read } = await start('lxd-5.21');
    const withoutThird = { members: ['node-1', 'node-2'] };
    expect((await send('PUT /cluster/groups/default', withoutThird)).status).toBe(500);
    await control.setGroups('node-3', ['gpu']);
    expect((await send('PUT /cluster/groups/default', withoutThird)).status).toBe(200);
    expect(await read('/cluster/members/node-3')).toMatchObject({ groups: ['gpu'] });
  });
});

it.each(['/cluster/groups/default', '/cluster/members/node-2'])(
  'PUT %s rejects an outdated ETag',
  async (path) => {
    const { send, read } = await start('lxd-5.21');
    const { etag } = (await send(`GET ${path}`)).headers;
    const current = Object(await read(path));
    expect((await send(`PUT ${path}`, { ...current, description: 'first' }, etag)).status).toBe(200);
    expect((await send(`PUT ${path}`, { ...current, description: 'second' }, etag)).status).toBe(412);
    expect(await read(path)).toMatchObject({ description: 'first' });
  },
);

describe('roles', () => {
  const assign = async ({ send, read }: Api, member: string, role: string): Promise<number> => {
    const current = Object(await read(`/cluster/members/${member}`));
    return (await send(`PUT /cluster/members/${member}`, { ...current, roles: [...current.roles, role] }))
      .status;
  };

  it.each([
    ['lxd-5.21', 400, 200],
    ['lxd-6', 200, 400],
  ] as const)(
    '%s responds to control-plane with %i and to event-hub with %i',
    async (version, ...expected) => {
      const api = await start(version);
      expect([
        await assign(api, 'node-2', 'control-plane'),
        await assign(api, 'node-3', 'event-hub'),
      ]).toEqual(expected);
    },
  );

  it('leaves database roles to control-plane members once there are three', async () => {
    const api = await start('lxd-6', 5);
    for (const member of ['node-1', 'node-4', 'node-5']) await assign(api, member, 'control-plane');
    // Lets a heartbeat round pass.
    await api.send('POST /cluster/members', { server_name: 'node-6' });
    expect((await api.control.members()).map(({ role }) => role)).toEqual([
      'voter',
      'spare',
      'spare',
      'voter',
      'voter',
    ]);
  });
});

describe('instances', () => {
  it.each(perVersion([202, 403], { 'lxd-5.21': [400, 202], 'lxd-6': [400, 202] }))(
    '%s responds to a move to an evacuated member and to a start with %j',
    async (version, expected) => {
      const { control, send } = await start(version);
      await control.createInstance({ name: 'app', member: 'node-1' });
      await send('POST /cluster/members/node-2/state', { action: 'evacuate' });
      const moved = await send('POST /instances/app?target=node-2', { migration: true });
      const started = await send('PUT /instances/app/state', { action: 'start' });
      expect([moved.status, started.status]).toEqual(expected);
    },
  );

  it('keeps an ephemeral instance over a restart, and deletes it on a stop', async () => {
    const { control, send } = await start('lxd-6');
    await control.createInstance({ name: 'job', member: 'node-1', status: 'Running', ephemeral: true });
    await send('PUT /instances/job/state', { action: 'restart' });
    expect(await control.instances()).toMatchObject([{ status: 'Running' }]);
    await send('PUT /instances/job/state', { action: 'stop' });
    expect(await control.instances()).toEqual([]);
  });

  it('keeps the evacuation origin over a manual move, until a PATCH clears it', async () => {
    const { control, send, read } = await start('lxd-5.21');
    const origin = async (): Promise<unknown> =>
      Object(await read('/instances/app')).config['volatile.evacuate.origin'];
    await control.createInstance({ name: 'app', member: 'node-2' });
    await send('POST /cluster/members/node-2/state', { action: 'evacuate' });
    await send('POST /instances/app?target=node-3', { migration: true });
    expect([await origin(), await control.instances()]).toMatchObject(['node-2', [{ member: 'node-3' }]]);
    await send('PATCH /instances/app', { config: { 'volatile.evacuate.origin': '' } });
    expect(await origin()).toBeUndefined();
  });

  it.each([
    ['remote', 'node-1'],
    ['local', 'node-3'],
  ])('an instance in the pool %s is on %s after a move off the offline node-3', async (pool, member) => {
    const { control, send } = await start('lxd-5.21');
    await control.createInstance({ name: 'app', member: 'node-3', status: 'Running', pool });
    await control.kill('node-3');
    await send('POST /instances/app?target=node-1', { migration: true });
    expect(await control.instances()).toMatchObject([{ member }]);
  });
});

it('drops the instances and local custom volumes of a member only in a forced removal', async () => {
  const { control, send, read } = await start('lxd-5.21');
  const volumes = (pool: string): Promise<unknown> =>
    read(`/storage-pools/${pool}/volumes/custom?recursion=1&all-projects=true`);
  for (const pool of ['local', 'remote'])
    await control.createVolume({ member: 'node-3', pool, name: 'data', project: 'web' });
  expect((await send('DELETE /cluster/members/node-3')).status).toBe(500);
  await control.createInstance({ name: 'app', member: 'node-3' });
  expect(await volumes('local')).toMatchObject([{ name: 'data', project: 'web', location: 'node-3' }]);
  await control.kill('node-3');
  expect((await send('DELETE /cluster/members/node-3?force=1')).status).toBe(200);
  expect([await control.instances(), await volumes('local'), await volumes('remote')]).toMatchObject([
    [],
    [],
    [{ location: '' }],
  ]);
});

it('shows the placement settings that the controls set', async () => {
  const { control, read } = await start('lxd-6');
  await control.setPoolAvailable('node-2', 'local', false);
  await control.setNetwork({ name: 'uplink', type: 'physical' });
  await control.setProjectConfig('web', { restricted: 'true' });
  await control.setServerConfig({ 'instances.placement.scriptlet': 'pass' });
  await control.setPlacementGroup({ name: 'apart', policy: 'spread', rigor: 'strict' });
  const config = { 'placement.group': 'apart' };
  await control.createInstance({
    name: 'app',
    member: 'node-1',
    status: 'Running',
    config,
    memoryUsage: 4096,
  });
  const expected = {
    '/storage-pools/local': { status: 'Created' },
    '/storage-pools/local?target=node-1': { status: 'Created' },
    '/storage-pools/local?target=node-2': { status: 'Unavailable' },
    '/storage-pools/local/volumes?recursion=1': [{ name: 'app', type: 'container', location: 'node-1' }],
    '/networks?recursion=1&project=web': [
      { name: 'br0', managed: true },
      { managed: false },
      { type: 'physical' },
    ],
    '/projects/web': { config: { restricted: 'true' } },
    '/placement-groups?recursion=1&all-projects=true': [{ name: 'apart', used_by: ['/1.0/instances/app'] }],
    '/instances/app/state': { memory: { usage: 4096 } },
    '': { config: { 'instances.placement.scriptlet': 'pass' } },
  };
  const responses = await Promise.all(Object.keys(expected).map(async (path) => [path, await read(path)]));
  expect(Object.fromEntries(responses)).toMatchObject(expected);
});
