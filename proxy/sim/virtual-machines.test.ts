// The contract tests cannot start VMs. These expectations are from LXD 5.0.2, 5.21.7 and 6.9 with QEMU.

import { once } from 'node:events';
import { afterEach, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { z } from 'zod';
import { startSim } from './sim.ts';
import type { Sim } from './sim.ts';
import { sendRequest } from './testing/client.ts';
import { type FakeClock, fakeClock } from './testing/fake-clock.ts';
import type { VersionName } from './versions.ts';

let clock: FakeClock;
let sim: Sim;
/** Lifecycle events with the protocol of their requestor, and the results of operations. */
let events: string[];
afterEach(() => sim.close());

const vm = { name: 'vm' };
const List = z.object({ metadata: z.array(z.object({ status: z.string() })) });

async function start(version: VersionName = 'lxd-5.21'): Promise<void> {
  clock = fakeClock(Date.now());
  sim = await startSim({ members: 3, instances: 0, version, clock });
  const config = { 'migration.stateful': 'true' };
  await sim.control.createInstance({
    ...vm,
    member: 'node-2',
    type: 'virtual-machine',
    status: 'Running',
    config,
  });
  events = [];
  sim.control.state().events.subscribe(({ metadata }) => {
    if ('action' in metadata)
      events.push(`${metadata.action} by ${metadata.requestor?.protocol || 'nobody'}`);
    else if (metadata.status_code >= 200) events.push(metadata.status);
  });
}

const send = (path: string, options = {}, index = 0) =>
  sendRequest(`${sim.endpoints[index]}/1.0/instances${path}`, { client: sim.admin, ...options });
const statuses = async (index = 0) =>
  List.parse((await send('?recursion=1', {}, index)).json).metadata.map(({ status }) => status);
const whenWaiting = (index: number) => expect.poll(() => sim.unanswered(sim.endpoints[index] ?? '')).toBe(1);

async function change(action: string, force = false): Promise<string[]> {
  await send('/vm/state', { method: 'PUT', body: { action, force } });
  clock.advance(2000);
  return events.splice(0);
}

it.each([
  ['lxd-5.0', false, 'instance-shutdown by tls'],
  ['lxd-5.0', true, 'instance-stopped by tls'],
  ['lxd-5.21', true, 'instance-stopped by nobody'],
  ['lxd-6', false, 'instance-shutdown by nobody'],
] as const)('reports a stop on %s (force: %s) as %s', async (version, force, event) => {
  await start(version);
  expect(await change('stop', force)).toEqual([event, 'Success']);
});

it('ends a clean stop on LXD 5.21 before or after its event', async () => {
  await start();
  await sim.control.setDisorder(1);
  const firsts = new Set();
  for (let stop = 0; stop < 8; stop++) {
    firsts.add((await change('stop'))[0]);
    await change('start');
  }
  expect(firsts).toEqual(new Set(['Success', 'instance-shutdown by nobody']));
});

it.each([
  ['lxd-5.0', [], 'RUNNING'],
  ['lxd-5.21', ['instance-shutdown by nobody'], 'STOPPED'],
] as const)('reports a killed QEMU on %s with the events %j', async (version, expected, power) => {
  await start(version);
  await sim.control.killQemu(vm);
  expect(events).toEqual(expected);
  expect((await send('/vm')).json).toMatchObject({
    metadata: { status: 'Stopped', config: { 'volatile.last_state.power': power } },
  });
});

it('lists the whole member of a hung VM as Error after 30 s, and never responds on that member', async () => {
  await start();
  await sim.control.createInstance({ name: 'web', member: 'node-2', status: 'Running' });
  await sim.control.hangQemu({ ...vm, on: true });
  expect([(await send('')).status, (await send('/web')).status]).toEqual([200, 200]);
  const [other, own] = [statuses(0), statuses(1)];
  await whenWaiting(0);
  await whenWaiting(1);
  clock.advance(30_000);
  expect(await other).toEqual(['Error', 'Error']);
  await whenWaiting(1);
  await sim.control.hangQemu({ ...vm, on: false });
  clock.advance(1000);
  expect(await own).toEqual(['Running', 'Running']);
});

it('keeps a VM in Error after a full pool, until it is stopped by force', async () => {
  await start();
  await sim.control.fillPool('node-2', 'local', 1);
  await sim.control.fillPool('node-2', 'local', null);
  expect([await statuses(), events]).toEqual([['Error'], []]);
  expect([await change('start'), await change('stop')]).toEqual([['Failure'], ['Failure']]);
  await change('stop', true);
  await change('start');
  expect(await statuses()).toEqual(['Running']);
});

it('shows intermediate states during a live migration, without events for them', async () => {
  await start();
  await send('/vm?target=node-3', { method: 'POST', body: { migration: true } });
  const shown = [];
  for (let second = 0; second < 6; second++) {
    shown.push((await statuses())[0]);
    clock.advance(1000);
  }
  expect(shown).toEqual(['Running', 'Frozen', 'Stopped', undefined, 'Error', 'Running']);
  expect(events).toEqual(['instance-migrated by nobody', 'Success']);
});

it('delivers a slow list after the change that makes it outdated', async () => {
  await start();
  await sim.control.setInstanceLists('slow');
  const list = statuses();
  await whenWaiting(0);
  await sim.control.stopInstance(vm);
  clock.advance(20_000);
  expect(await list).toEqual(['Running']);
});

it('reorders events without losing any', async () => {
  await start();
  await sim.control.setDisorder(200);
  const { certPem: cert, keyPem: key } = sim.admin;
  const socket = new WebSocket(`${sim.endpoints[0]}/1.0/events`, { cert, key, rejectUnauthorized: false });
  await once(socket, 'open');
  const received: string[] = [];
  socket.on('message', (data: Buffer) => received.push(JSON.parse(String(data)).metadata.action));
  const sent = ['a', 'b', 'c', 'd', 'e', 'f'];
  for (const action of sent) await sim.control.sendLifecycle({ member: 'node-2', action, source: '/1.0' });
  clock.advance(200);
  await expect.poll(() => received.toSorted()).toEqual(sent);
  expect(received).not.toEqual(sent);
  socket.terminate();
});
