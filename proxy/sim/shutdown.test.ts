import { setImmediate } from 'node:timers/promises';
import { describe, expect, it, onTestFinished } from 'vitest';
import { startSim } from './sim.ts';
import { sendRequest } from './testing/client.ts';
import { fakeClock } from './testing/fake-clock.ts';
import { named } from './testing/test-world.ts';
import type { VersionName } from './versions.ts';

/** Signals the leader, node-1. `web` stops at once, and `db` exceeds its timeout of 50 s. */
async function beginShutdown(version: VersionName) {
  const clock = fakeClock();
  const sim = await startSim({ members: 3, instances: 0, version, clock });
  onTestFinished(() => sim.close());
  const { control } = sim;
  const config = { 'boot.host_shutdown_timeout': '50' };
  for (const name of ['db', 'web'])
    await control.createInstance({ member: 'node-1', name, status: 'Running', config });
  await control.setStopTime({ name: 'db', seconds: 90 });
  const { events, world, instances } = control.state();
  const stops: unknown[] = [];
  events.subscribe(({ metadata, location }) => {
    if (!('action' in metadata)) return;
    const power = instances.list().find(({ name }) => metadata.source.endsWith(name))?.lastPower;
    stops.push({
      action: metadata.action,
      power,
      isRelayed: events.reaches(location, named(world, 'node-2')),
    });
  });
  void control.shutdown('node-1');
  return {
    control,
    stops,
    request: (index: number, path: string, method = 'GET') =>
      sendRequest(`${sim.endpoints[index]}/1.0/${path}`, { client: sim.admin, method }),
    async pass(seconds: number) {
      for (let count = 0; count < seconds; count++) {
        clock.advance(1000);
        await setImmediate();
      }
    },
  };
}

describe.each(['lxd-5.21', 'lxd-6', 'incus-7'] as const)('a member of %s that shuts down', (version) => {
  it('is the only source of true statuses once it is Offline', async () => {
    const { pass, request } = await beginShutdown(version);
    await pass(22);
    expect((await request(1, 'instances?recursion=1')).json).toMatchObject({
      metadata: [{ status: 'Error' }, { status: 'Error' }],
    });
    expect((await request(0, 'instances?recursion=1')).json).toMatchObject({
      metadata: [
        { status: 'Running' },
        { status: 'Stopped', config: { 'volatile.last_state.power': 'RUNNING' } },
      ],
    });
  });

  it('rejects changes', async () => {
    const { pass, request } = await beginShutdown(version);
    await pass(1);
    expect((await request(0, 'instances/web/state', 'PUT')).status).toBe(503);
  });

  it('has only its early stops relayed', async () => {
    const { pass, stops } = await beginShutdown(version);
    await pass(51);
    expect(stops).toEqual([
      { action: 'instance-shutdown', power: 'STOPPED', isRelayed: true },
      { action: 'instance-stopped', power: 'STOPPED', isRelayed: false },
    ]);
  });

  it('loses its vote while it is still Online, but only on LXD 6', async () => {
    const { pass, control } = await beginShutdown(version);
    await pass(11);
    const role = version === 'lxd-6' ? 'spare' : 'voter';
    expect((await control.members())[0]).toMatchObject({ status: 'Online', leader: false, role });
  });
});
