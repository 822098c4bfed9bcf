import { beforeEach, expect, test } from 'vitest';
import { createEndpointCache } from '#core/cluster/endpoint-cache.ts';
import { type KnownAddresses, NO_ADDRESSES } from '#core/lxd/endpoints.ts';
import { type Sim, startSim } from '#sim/sim.ts';
import {
  type TestInstallation,
  configureCluster,
  createInstallation,
  findingsAtLevel,
} from './testing/installation.ts';

let sim: Sim;
let installation: TestInstallation;
let [first, last] = ['', ''];
beforeEach(async () => {
  [sim, installation] = await Promise.all([
    startSim({ members: 4, instances: 0, speed: 10 }),
    createInstallation(),
  ]);
  [first = '', , , last = ''] = sim.endpoints;
  return () => Promise.all([sim.close(), installation.dispose()]);
});

/** Only node-4 is configured. */
async function faults(known: Partial<KnownAddresses> = { endpoints: [first] }): Promise<string[]> {
  await configureCluster(installation, { ...sim, endpoints: [last] });
  await createEndpointCache(installation.path('data'), () => {}).save('prod', { ...NO_ADDRESSES, ...known });
  const findings = (await installation.examine()).filter(({ cluster }) => cluster !== null);
  return findingsAtLevel(findings, 'problem', 'warning');
}

test('warns about a former member that is switched off', async () => {
  await sim.control.stop('node-4');
  await sim.control.remove('node-4');
  expect(await faults()).toEqual([`warning tcp prod ${last}`]);
});

test('warns about a former member that runs with its own certificate', async () => {
  await sim.control.remove('node-4');
  expect(await faults()).toEqual([`warning pin prod ${last}`]);
});

test('omits a former member that is only remembered', async () => {
  const endpoints = [...sim.endpoints];
  for (const name of ['node-3', 'node-4']) await sim.control.remove(name);
  expect(await faults({ endpoints })).toEqual([`warning pin prod ${last}`]);
});

test('recognizes a former member although another one is cut off from the cluster', async () => {
  const [, second = '', third = ''] = sim.endpoints;
  await sim.control.remove('node-4');
  await sim.control.partition('node-3', true);
  await sim.control.slow('node-2', 300);
  expect(await faults({ endpoints: [third, second] })).toEqual([`warning pin prod ${last}`]);
});

test('reports a member that is down as a problem', async () => {
  await sim.control.stop('node-4');
  expect(await faults()).toEqual([`problem tcp prod ${last}`]);
});

test('reports a failed endpoint as a problem if no member list shows that it has left', async () => {
  await sim.control.remove('node-4');
  expect(await faults({})).toEqual([`problem pin prod ${last}`]);
});

test('reports a known load balancer or gateway as a problem', async () => {
  await sim.control.remove('node-4');
  const expected = [`problem pin prod ${last}`];
  expect(await faults({ endpoints: [first], shared: [last] })).toEqual(expected);
  expect(
    await faults({ endpoints: [first], routes: { [first]: { via: 'endpoint', origin: last } } }),
  ).toEqual(expected);
});
