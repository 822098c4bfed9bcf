import { afterEach, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { startSim } from './sim.ts';
import type { PemPair, Sim, SimOptions } from './sim.ts';
import { error, sendRequest } from './testing/client.ts';

let sim: Sim;
afterEach(() => sim.close());

const db = { name: 'db-1' };

/** Starts a cluster whose only instance is `db-1`, running on the last member. */
async function start(options: SimOptions = {}, config: Record<string, string> = {}): Promise<void> {
  sim = await startSim({ members: options.standalone ? 1 : 3, speed: 200, instances: 0, ...options });
  const member = options.standalone ? 'node-1' : 'node-3';
  await sim.control.createInstance({ ...db, member, status: 'Running', config });
}

const get = (path: string, client: PemPair = sim.admin) =>
  sendRequest(`${sim.endpoints[0]}${path}`, { client });
const read = async (path: string): Promise<unknown> =>
  z.object({ metadata: z.unknown() }).parse((await get(path)).json).metadata;
const status = async () => (await sim.control.instances())[0]?.status;

describe('a host', () => {
  it('restarts with a new kernel, no uptime and its instances', async () => {
    await start();
    await sim.control.reboot({ member: 'node-3', kernel: '7.0.0' });
    expect(await status()).toBe('Running');
    expect(await read('/1.0?target=node-3')).toMatchObject({ environment: { kernel_version: '7.0.0' } });
    const State = z.object({ sysinfo: z.object({ uptime: z.number() }) });
    expect(State.parse(await read('/1.0/cluster/members/node-3/state')).sysinfo.uptime).toBeLessThan(3600);
  });

  it('does not respond without power', async () => {
    await start();
    await sim.control.cutPower('node-3');
    expect(await status()).toBe('Stopped');
    await expect(sendRequest(`${sim.endpoints[2]}/1.0`, { timeoutMs: 100 })).rejects.toMatchObject({
      code: 'ETIMEDOUT',
    });
  });

  it('refuses connections between its boot and the start of its daemon', async () => {
    await start();
    await sim.control.cutPower('node-3');
    await sim.control.boot('node-3');
    await expect(sendRequest(`${sim.endpoints[2]}/1.0`)).rejects.toMatchObject({ code: 'ECONNREFUSED' });
    expect(await status()).toBe('Stopped');
  });

  it('leaves an instance that fails to start stopped, with RUNNING as its last power state', async () => {
    await start();
    await sim.control.setStartError({ ...db, error: 'no disk' });
    await sim.control.reboot({ member: 'node-3', clean: false });
    expect(await read('/1.0/instances/db-1')).toMatchObject({
      status: 'Stopped',
      config: { 'volatile.last_state.power': 'RUNNING' },
    });
    expect(await read('/1.0/warnings?recursion=1')).toContainEqual(
      expect.objectContaining({ type: 'Failed to autostart instance', last_message: 'no disk' }),
    );
  });

  it.each([
    ['incus-7', 'Evacuated'],
    ['incus-6', 'Online'],
  ] as const)('with core.shutdown_action=evacuate on %s comes back %s', async (version, expected) => {
    await start({ version });
    await sim.control.setServerConfig({ 'core.shutdown_action': 'evacuate' });
    await sim.control.reboot({ member: 'node-3' });
    await expect.poll(async () => (await sim.control.members())[2]?.status).toBe(expected);
  });
});

it.each([
  ['/1.0/storage-pools/local', (on: boolean) => sim.control.setPoolAvailable('node-3', 'local', on)],
  ['/1.0/networks/br0', (on: boolean) => sim.control.setNetworkAvailable('node-3', 'br0', on)],
])('an instance waits for %s', async (path, setAvailable) => {
  await start();
  await setAvailable(false);
  await sim.control.reboot({ member: 'node-3' });
  expect(await read(path)).toMatchObject({
    status: 'Created',
    used_by: expect.arrayContaining(['/1.0/instances/db-1']),
  });
  expect(await read(`${path}?target=node-3`)).toMatchObject({ status: 'Unavailable' });
  await expect(sim.control.startInstance(db)).rejects.toThrow('unavailable on this server');
  await setAvailable(true);
  expect(await status()).toBe('Running');
});

it('Incus restarts an instance with boot.autorestart ten times a minute', async () => {
  await start({ version: 'incus-7' }, { 'boot.autorestart': 'true' });
  for (let count = 0; count < 10; count += 1) await sim.control.exitInstance(db);
  expect(await status()).toBe('Running');
  await sim.control.exitInstance(db);
  expect(await status()).toBe('Stopped');
});

describe('/1.0/metrics', () => {
  const metrics = async () => (await get('/1.0/metrics?target=node-3', sim.metrics)).text;
  const labels = '{name="db-1",project="default",type="container"}';

  it('reports memory and OOM kills until the instance stops', async () => {
    await start({}, { 'limits.memory': '2GiB' });
    await sim.control.setInstanceUsage({ ...db, memoryBytes: 2 ** 31 - 4096 });
    await sim.control.oomKill(db);
    expect((await metrics()).split('\n')).toEqual(
      expect.arrayContaining([
        `lxd_memory_MemTotal_bytes${labels} 2.147483648e+09`,
        `lxd_memory_MemFree_bytes${labels} 4096`,
        `lxd_memory_Shmem_bytes${labels} 5.36869888e+08`,
        `lxd_memory_MemAvailable_bytes${labels} 5.36873984e+08`,
        `lxd_memory_OOM_kills_total${labels} 1`,
      ]),
    );
    await sim.control.exitInstance(db);
    await expect.poll(metrics).toBe('lxd_warnings_total 0\n# EOF\n');
  });

  it('has no OOM counter on LXD 5.0', async () => {
    await start({ version: 'lxd-5.0' });
    expect(await metrics()).toContain('lxd_cpu_seconds_total');
    expect(await metrics()).not.toContain('OOM');
  });
});

it('a standalone server becomes a cluster with a new certificate', async () => {
  await start({ standalone: true });
  const { serverFingerprint } = sim;
  expect(await read('/1.0/cluster')).toMatchObject({ enabled: false, server_name: '' });
  expect((await get('/1.0/cluster/members')).json).toEqual(error(500, 'Server is not clustered'));
  expect(await read('/1.0/instances/db-1')).toMatchObject({ location: 'none' });
  await sim.control.enableClustering({ name: 'first' });
  expect(await read('/1.0/cluster/members')).toEqual(['/1.0/cluster/members/first']);
  expect(await read('/1.0/instances/db-1')).toMatchObject({ location: 'first' });
  expect(sim.serverFingerprint).not.toBe(serverFingerprint);
});
