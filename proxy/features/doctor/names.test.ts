import { beforeEach, expect, test } from 'vitest';
import { createEndpointCache } from '#core/cluster/endpoint-cache.ts';
import { NO_ADDRESSES } from '#core/lxd/endpoints.ts';
import { type Sim, startSim } from '#sim/sim.ts';
import {
  type TestInstallation,
  configureCluster,
  createInstallation,
  messagesOf,
} from './testing/installation.ts';

const CHANNEL = `alerts:
  channels:
    - { name: ops, type: webhook, url: 'http://127.0.0.1:9/', members: [node-1, node-4, node-9] }
`;

let sim: Sim;
let installation: TestInstallation;
let [first, last] = ['', ''];
beforeEach(async () => {
  [sim, installation] = await Promise.all([
    startSim({ members: 4, instances: 0, speed: 10 }),
    createInstallation(),
  ]);
  [first = '', , , last = ''] = sim.endpoints;
  await configureCluster(installation, { ...sim, endpoints: [last] }, CHANNEL);
  return () => Promise.all([sim.close(), installation.dispose()]);
});

const discover = (endpoints: string[]): Promise<void> =>
  createEndpointCache(installation.path('data'), () => {}).save('prod', { ...NO_ADDRESSES, endpoints });

const unmatchedMembers = async (): Promise<(string | undefined)[]> =>
  messagesOf(await installation.examine(), 'names').map((message) => /node-\d/.exec(message)?.[0]);

test('warns about a member in a filter that does not exist', async () => {
  expect(await unmatchedMembers()).toEqual(['node-9']);
});

test('reads the names from a discovered member if the configured one has left', async () => {
  await discover([first]);
  await sim.control.remove('node-4');
  expect(await unmatchedMembers()).toEqual(['node-4', 'node-9']);
});

test('reads the names from another member if the fastest one is cut off from the cluster', async () => {
  const [, second = '', third = ''] = sim.endpoints;
  await discover([third, second]);
  await sim.control.remove('node-4');
  await sim.control.partition('node-3', true);
  await sim.control.slow('node-2', 300);
  expect(await unmatchedMembers()).toEqual(['node-4', 'node-9']);
});

test('does not call a name wrong if no server responds', async () => {
  await sim.control.stop('node-4');
  expect(await unmatchedMembers()).toEqual([]);
});
