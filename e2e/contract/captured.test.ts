/**
 * Compares the simulated LXD 5.21 and 6 with the response schemas, and the latter with `seen/lxd-6.9.json`, which
 * has one recorded item per endpoint. Unlike the contract tests, this needs no daemon of those versions.
 */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import * as z from 'zod/mini';
import { type Sim, startSim } from '#sim/sim.ts';
import { withoutLaterFields } from './differences.ts';
import { connectTo } from './https.ts';
import { Success } from './shapes/envelope.ts';
import { SHAPES } from './shapes/registry.ts';

const Item = z.record(z.string(), z.unknown());
const seen = z
  .record(z.string(), Item)
  .parse(JSON.parse(readFileSync(join(import.meta.dirname, 'seen/lxd-6.9.json'), 'utf8')));

/** Where the simulated cluster is asked for the same. */
const PATHS = {
  '/1.0': '/1.0',
  '/1.0/cluster': '/1.0/cluster',
  '/1.0/cluster/members': '/1.0/cluster/members?recursion=1',
  '/1.0/cluster/members/{name}/state': '/1.0/cluster/members/node-2/state',
  '/1.0/cluster/groups': '/1.0/cluster/groups?recursion=1',
  '/1.0/storage-pools': '/1.0/storage-pools?recursion=1',
  '/1.0/storage-pools/{pool}/resources': '/1.0/storage-pools/local/resources',
  '/1.0/projects': '/1.0/projects?recursion=1',
  '/1.0/instances': '/1.0/instances?recursion=1&all-projects=true',
  '/1.0/warnings': '/1.0/warnings?recursion=1',
  '/1.0/operations': '/1.0/operations?recursion=1',
} as const;
type Endpoint = keyof typeof PATHS;
const ENDPOINTS = Object.keys(PATHS).filter((path): path is Endpoint => path in PATHS);

const fitting = (endpoint: Endpoint, item: unknown): unknown =>
  SHAPES[endpoint].parse(endpoint === '/1.0/cluster/groups' ? withoutLaterFields(item, 'group') : item);

it.each(ENDPOINTS)('the LXD 6.9 response matches the schema: %s', (endpoint) => {
  expect(fitting(endpoint, seen[endpoint])).toBeTruthy();
});

describe.each(['lxd-5.21', 'lxd-6'] as const)('the simulated %s', (version) => {
  let sim: Sim;
  beforeAll(async () => {
    sim = await startSim({ version, members: 3 });
    await sim.control.startOperation({
      member: 'node-1',
      description: 'Creating instance',
      seconds: 1000,
      instances: ['c1'],
    });
  });
  afterAll(() => sim.close());

  it.each(ENDPOINTS)('matches the response schema: %s', async (endpoint) => {
    const client = connectTo(sim.endpoints[0] ?? '', sim.admin);
    const { body } = await client.ask(PATHS[endpoint]);
    await client.close();
    const { metadata } = Success.parse(body);
    const [first] =
      endpoint === '/1.0/operations' ? Object.values(Object(metadata)).flat() : [metadata].flat();
    const item = Item.parse(first);
    expect(fitting(endpoint, item)).toBeTruthy();
    if (version !== 'lxd-6') return;
    const real = seen[endpoint] ?? {};
    expect(Object.keys(item).toSorted()).toEqual(Object.keys(real).toSorted());
    const [simulatedKeys, realKeys] = [item, real].map((each) =>
      Object.keys(Object(each['environment'])).toSorted(),
    );
    expect(simulatedKeys).toEqual(realKeys);
  });
});
