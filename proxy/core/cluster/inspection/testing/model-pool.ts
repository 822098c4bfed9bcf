/** A pool whose true contents are known, which reports sizes as btrfs or ZFS does. */

import { instance } from '#core/domain/testing/snapshots.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';

export const CAPACITY = 1000 * 2 ** 30;

export type ModelDisk = {
  name: string;
  isVolume: boolean;
  isRunning: boolean;
  createdAtMs: number;
  /** What it has written, which all its snapshots and copies share unless it is also `fresh`. */
  bytes: number;
  /** The part of `bytes` that is newer than its last snapshot or copy. */
  fresh: number;
  snapshots: string[];
  /** Set for a copy. */
  origin?: ModelDisk;
};

export class ModelPool {
  readonly driver: 'btrfs' | 'zfs';
  disks: ModelDisk[] = [];
  hostBytes = 0;

  constructor(driver: ModelPool['driver']) {
    this.driver = driver;
  }

  get usedBytes(): number {
    return this.disks.reduce((sum, { bytes }) => sum + bytes, this.hostBytes);
  }

  add(disk: Pick<ModelDisk, 'name' | 'createdAtMs'> & Partial<ModelDisk>): ModelDisk {
    const added = {
      isVolume: false,
      isRunning: true,
      bytes: 2 ** 20,
      fresh: 2 ** 20,
      snapshots: [],
      ...disk,
    };
    this.disks.push(added);
    return added;
  }

  sizeOf(disk: ModelDisk): number {
    const isShared = disk.snapshots.length > 0 || this.disks.some(({ origin }) => origin === disk);
    return this.driver === 'btrfs' && isShared ? Math.max(4096, disk.fresh) : disk.bytes;
  }

  instances(): MonitoredInstance[] {
    return this.disks
      .filter(({ isVolume }) => !isVolume)
      .map(({ name, isRunning, createdAtMs }) => ({
        ...instance(name, 'node-1', {
          status: isRunning ? 'Running' : 'Stopped',
          createdAtMs,
          lastUsedAtMs: createdAtMs,
        }),
        placement: { rootPool: 'tank' },
      }));
  }

  /** Returns the metadata of the response. */
  respond(path: string): unknown {
    const base = '/1.0/storage-pools/tank/volumes/custom';
    if (path.startsWith(`${base}?`))
      return this.disks
        .filter(({ isVolume }) => isVolume)
        .flatMap(({ name, snapshots }) => [name, ...snapshots.map((each) => `${name}/snapshots/${each}`)])
        .map((name) => `${base}/${name}?target=node-1`);
    const [, name, part] = /([^/]+)\/(state|snapshots)\?/.exec(path) ?? [];
    const disk = this.disks.find((each) => each.name === name);
    if (disk === undefined) return [];
    if (part === 'snapshots') return disk.snapshots.map((each) => `/1.0/instances/${name}/snapshots/${each}`);
    const size = this.sizeOf(disk);
    return disk.isVolume ? { usage: { used: size } } : { disk: { root: { usage: size } } };
  }
}
