import { once } from 'node:events';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { startSim } from './sim.ts';
import type { Sim } from './sim.ts';
import { sendRequest } from './testing/client.ts';

let sim: Sim;
beforeEach(async () => {
  sim = await startSim({ members: 3, version: 'incus-7', speed: 200, instances: 0 });
});
afterEach(() => sim.close());

const statusAt = async (index: number, path: string): Promise<number> =>
  (await sendRequest(`${sim.endpoints[index]}${path}`, { client: sim.admin })).status;

it('replaces a partitioned leader, which responds only without the database', async () => {
  await sim.control.partition('node-1', true);
  expect(await statusAt(0, '/1.0')).toBe(200);
  expect(await statusAt(0, '/1.0/cluster/members')).toBe(500);
  await expect
    .poll(async () => (await sim.control.members()).map(({ status }) => status))
    .toEqual(['Offline', 'Online', 'Online']);
  await sim.control.partition('node-1', false);
  expect(await statusAt(0, '/1.0/cluster/members')).toBe(200);
});

it('cannot look up clients on a partitioned LXD 6 member', async () => {
  await sim.close();
  sim = await startSim({ members: 3, version: 'lxd-6', speed: 200, instances: 0 });
  await sim.control.partition('node-2', true);
  expect(await statusAt(1, '/1.0')).toBe(500);
});

it('blocks only the path from clients, even after a reboot', async () => {
  await sim.control.blockPath('node-2', true);
  await sim.control.reboot({ member: 'node-2' });
  await expect(sendRequest(`${sim.endpoints[1]}/1.0`, { timeoutMs: 100 })).rejects.toMatchObject({
    code: 'ETIMEDOUT',
  });
  expect(await statusAt(0, '/1.0?target=node-2')).toBe(200);
  await sim.control.mend();
  expect(await statusAt(1, '/1.0')).toBe(200);
});

it.each([
  ['a partition', () => sim.control.partition('node-2', true)],
  ['event loss', () => sim.control.loseEvents(true)],
])('drops events during %s', async (_name, inject) => {
  const { certPem: cert, keyPem: key } = sim.admin;
  const socket = new WebSocket(`${sim.endpoints[0]}/1.0/events`, { cert, key, rejectUnauthorized: false });
  await once(socket, 'open');
  const first = once(socket, 'message');
  await inject();
  await sim.control.sendLifecycle({ member: 'node-2', action: 'dropped', source: '/1.0' });
  await sim.control.mend();
  await sim.control.sendLifecycle({ member: 'node-2', action: 'delivered', source: '/1.0' });
  expect(String(await first)).toContain('delivered');
  socket.terminate();
});
