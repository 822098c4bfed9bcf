import { expect, it } from 'vitest';
import { instance } from '#core/domain/testing/snapshots.ts';
import { applyDevices, createTarget } from './target.ts';

function sizesOnCeph(...readings: [status: string, bytes: number][]) {
  const listed = (status: string) => ({
    ...instance('db', 'node-1', { status }),
    placement: { rootPool: 'ceph' },
  });
  const target = createTarget(listed('Running'), null, 0);
  return readings.map(([status, bytes]) => {
    target.instance = listed(status);
    const reading = { values: [], hasProcesses: true, interfaces: [], diskBytes: new Map([['root', bytes]]) };
    applyDevices(target, reading, { driver: 'ceph', poolUsedBytes: 1000, snapshots: null }, 0);
    return [target.size?.bytes, target.size?.measure];
  });
}

it('keeps the size of the files when a container on Ceph stops', () => {
  expect(sizesOnCeph(['Running', 20], ['Stopped', 520]).at(-1)).toEqual([20, undefined]);
});

it('marks the size of a container on Ceph that was not seen running as another measure', () => {
  expect(sizesOnCeph(['Stopped', 520], ['Running', 20])).toEqual([
    [520, 1],
    [20, undefined],
  ]);
});
