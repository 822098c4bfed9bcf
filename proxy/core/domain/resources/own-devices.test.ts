import { expect, it } from 'vitest';
import { instance } from '../testing/snapshots.ts';
import { currentNics, nicsAmong, totalOfDisks, totalOfNics } from './own-devices.ts';

const byDevice = (figures: Record<string, number>) => new Map(Object.entries(figures));
const withNics = (...names: string[]) => ({
  ...instance('web', 'node-1'),
  macs: ['00:16:3e:00:00:01'],
  placement: { rootPool: 'local', devices: names.map((name) => ({ name, type: 'nic' })) },
});

it.each<[string, Record<string, number>, number | undefined]>([
  ['no disk', {}, undefined],
  ['two independent disks', { sda: 30, sdb: 10 }, 40],
  ['partitions', { sda: 40, sda1: 30, sda2: 10, nvme0n1: 5, nvme0n1p1: 5 }, 45],
  ['namespaces that only look like partitions', { nvme0n1: 5, nvme0n10: 5, rbd1: 1, rbd10: 1 }, 12],
  ['a partition without its disk', { sda1: 30 }, 30],
  ['two logical volumes', { 'dm-0': 30, 'dm-1': 10, sda: 40, sda3: 40 }, 40],
  ['a mirror', { md0: 40, sda: 40, sdb: 40 }, 40],
  ['a stripe below LVM', { 'dm-0': 40, md127: 40, sda: 20, sdb: 20 }, 40],
  ['an idle unnamed device', { '': 0, sda: 30, sdb: 10 }, 40],
  ['a busy unnamed device', { '': 40, sda: 40 }, 40],
  ['an idle logical volume', { 'dm-0': 0, sdb: 30, sdc: 10 }, 40],
])('counts each byte once with %s', (_case, figures, total) => {
  expect(totalOfDisks(byDevice(figures), false)).toBe(total);
});

it('counts the disks of a file system that can mirror once', () => {
  expect(totalOfDisks(byDevice({ sda: 40, sdb: 40 }), true)).toBe(40);
});

it("counts a renamed NIC once, and not the guest's bridges", () => {
  const interfaces = [
    { name: 'docker0', mac: '02:42:00:00:00:01', hasHostSide: false },
    { name: 'cali1', mac: 'ee:ee:ee:ee:ee:ee', hasHostSide: true },
    { name: 'wan', mac: '00:16:3e:00:00:01', hasHostSide: true },
    { name: 'br0', mac: '00:16:3e:00:00:01', hasHostSide: false },
  ];
  const nics = nicsAmong(interfaces, withNics('eth0'));
  expect(totalOfNics(byDevice({ docker0: 500, cali1: 500, wan: 70, br0: 60 }), nics)).toBe(70);
});

it('finds a NIC by its host side if the guest has changed its address', () => {
  const interfaces = ['veth1a2b3c4', 'eth0'].map((name) => ({ name, mac: 'aa', hasHostSide: true }));
  expect(nicsAmong(interfaces, withNics('eth0'))).toEqual([['eth0']]);
});

it.each<[string, string[], string[][] | undefined, string[], string[][]]>([
  ['the inspected names', ['wan', 'docker0'], [['wan']], ['eth0'], [['wan']]],
  ['the names of the devices', ['eth0', 'docker0'], undefined, ['eth0'], [['eth0']]],
  ['the only interface after a rename', ['wan'], [['eth0']], ['eth0'], [['wan']]],
  ['a NIC that was just added', ['eth0', 'eth1'], [['eth0']], ['eth0', 'eth1'], [['eth0'], ['eth1']]],
  ['none if a renamed NIC cannot be told from a bridge', ['wan', 'docker0'], undefined, ['eth0'], []],
  ['none for an instance without a NIC', ['docker0'], undefined, [], []],
])('uses %s', (_case, reported, inspected, devices, nics) => {
  const figures = new Map(reported.map((name) => [name, 1]));
  expect(currentNics(figures, inspected, withNics(...devices))).toEqual(nics);
});

it('has no total while one NIC has no figure', () => {
  expect(totalOfNics(byDevice({ eth0: 5 }), [['eth0'], ['eth1']])).toBeUndefined();
});
