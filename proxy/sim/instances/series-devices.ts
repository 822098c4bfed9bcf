import type { Pools } from '../storage/pools.ts';
import type { Instance } from './instance.ts';
import { nicsOf } from './interfaces.ts';
import { SERIES, seriesValue } from './series.ts';
import type { SeriesName } from './series.ts';

/** Returns the value of each line that a series has in the metrics, by device. The name is empty if it has no devices. */
export function seriesByDevice(
  instance: Instance,
  name: SeriesName,
  { pools, seed }: { pools: Pools; seed: number },
  atMs: number,
): [device: string, value: number][] {
  const series = SERIES[name];
  const value = seriesValue(instance, seed, name, atMs);
  if (!('per' in series)) return [['', value]];
  if (series.per === 'nic') {
    const interfaces = nicsOf(instance, seed).map((nic) => nic.name);
    return [...interfaces, 'lo'].map((device, index) => [device, index === 0 && device !== 'lo' ? value : 0]);
  }
  // A VM's agent lists the guest's disk and its partition. A container lists the host's device.
  const hostDisk = pools.find(instance.pool)?.isShared ? `rbd${instance.id}` : 'nvme0n1';
  const disks = instance.type === 'virtual-machine' ? ['sda', 'sda1'] : [hostDisk];
  return disks.map((disk) => [disk, value]);
}
