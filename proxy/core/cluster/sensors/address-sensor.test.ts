import { expect, test } from 'vitest';
import { instanceId } from '#core/domain/instances/instance.ts';
import { trackProblems } from '#core/domain/problems/tracker.ts';
import { MINUTE, NOW_MS, instance, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { applyAddresses, applyInstance, createTarget } from '../inspection/target.ts';
import { createInstances } from '../state/instances.ts';
import { createAddressSensor } from './address-sensor.ts';
import { readSensors } from './sensor.ts';

const SHOP = instance('shop', 'node-1', {
  watch: true,
  networks: ['br0'],
  lastUsedAtMs: NOW_MS - 60 * MINUTE,
});
const [MAIN, DOCKER] = ['192.0.2.20', '172.17.0.1'];

function setUp(listed = SHOP) {
  const target = createTarget(listed, null, NOW_MS);
  const instances = createInstances();
  let version = 0;
  const create = () =>
    createAddressSensor(
      { targets: new Map([[instanceId(listed), target]]), version: () => version },
      instances,
    );
  let sensor = create();
  let snapshot = snapshotOf({ problems: [] });
  /** Returns the state of each problem after a reading of these addresses. */
  const read = (addresses: string[], changes = {}, hasProcesses = true): string[] => {
    applyInstance(target, { ...target.instance, ...changes }, null, NOW_MS);
    applyAddresses(target, { values: addresses, hasProcesses }, NOW_MS);
    version += 1;
    const readings = readSensors({ 'address-lost': sensor }, snapshot);
    snapshot = trackProblems(snapshot, { ...snapshot, readings });
    const problems = snapshot.problems?.filter(({ code }) => code === 'address-lost') ?? [];
    return problems.map(({ end, level, params }) => end?.outcome ?? `${level} ${params.address}`);
  };
  return { read, restart: () => void (sensor = create()) };
}

test('reports a lost address as a notice until it is back, also across a restart of Rollcall', () => {
  const { read, restart } = setUp();
  expect(read([MAIN, DOCKER])).toEqual([]);
  expect(read([DOCKER, '2001:db8::20'])).toEqual([`notice ${MAIN}`]);
  restart();
  expect(read([DOCKER])).toEqual([`notice ${MAIN}`]);
  expect(read([MAIN, DOCKER])).toEqual(['recovered']);
});

test.each([
  ['has another address', ['192.0.2.21'], {}],
  ['is still booting', [], { lastUsedAtMs: NOW_MS - MINUTE }],
  ['was removed from its network', [], { networks: [] }],
  ['has replaced another of the same name', [], { createdAtMs: NOW_MS }],
  ['is not watched', [], { watch: false }],
])('does not report an instance that %s', (_title, addresses, changes) => {
  const { read } = setUp();
  read([MAIN]);
  expect(read(addresses, changes)).toEqual([]);
});

test('does not report an instance that never had an address', () => {
  expect(setUp().read([])).toEqual([]);
});

test('reports an address that was lost while Rollcall was stopped', () => {
  const { read, restart } = setUp();
  read([MAIN]);
  restart();
  expect(read(['2001:db8::20'])).toEqual([`notice ${MAIN}`]);
});

test("reports a VM's lost address only once its agent responds", () => {
  const { read } = setUp({ ...SHOP, type: 'virtual-machine' });
  read([MAIN]);
  expect([read([], {}, false), read([])]).toEqual([[], [`notice ${MAIN}`]]);
  expect(read([MAIN], {}, false)).toEqual([`notice ${MAIN}`]);
});
