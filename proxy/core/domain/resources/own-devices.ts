/** Adds up the counters of an instance's devices, so that each byte counts once. */

import type { MonitoredInstance } from '#core/wire/placement.ts';

/** A figure of each device, by the name that the metrics give it. */
export type ByDevice = ReadonlyMap<string, number>;

/** The names of the interfaces that share one NIC. A guest's bridge, bond or VLAN has the address of its NIC. */
export type Nic = readonly string[];

export type GuestInterface = { name: string; mac: string; hasHostSide: boolean };

/** Docker and other runtimes in the guest give such a name to the end of each container's link. */
export const isNestedLink = (name: string): boolean => /^veth[0-9a-f]{7,}$/.test(name);

const nicDevicesOf = ({ placement }: MonitoredInstance): string[] =>
  (placement?.devices ?? []).filter(({ type }) => type === 'nic').map(({ name }) => name);

/**
 * Finds the instance's NICs among the guest's interfaces. The host's side is only a fallback, because the server
 * derives it from an interface index, which a link inside the guest can match by chance.
 */
export function nicsAmong(interfaces: readonly GuestInterface[], instance: MonitoredInstance): Nic[] {
  const { own = [], others = [] } = Object.groupBy(interfaces, ({ mac }) =>
    instance.macs?.includes(mac) ? 'own' : 'others',
  );
  const byMac = [...Map.groupBy(own, ({ mac }) => mac).values()].map((same) => same.map(({ name }) => name));
  const devices = nicDevicesOf(instance);
  const byHostSide = others
    .filter(({ name, hasHostSide }) => hasHostSide && !isNestedLink(name))
    .toSorted((a, b) => Number(devices.includes(b.name)) - Number(devices.includes(a.name)))
    .slice(0, Math.max(0, devices.length - byMac.length))
    .map(({ name }) => [name]);
  return [...byMac, ...byHostSide];
}

/**
 * Returns the NICs among the `reported` interfaces, which exclude `lo`, or none if they cannot be told. `inspected` is
 * from the instance's state, which is read less often and can predate a rename.
 */
export function currentNics(
  reported: ByDevice,
  inspected: readonly Nic[] | undefined,
  instance: MonitoredInstance | undefined,
): readonly Nic[] {
  const devices = instance?.placement && nicDevicesOf(instance);
  const isReported = (nic: Nic): boolean => nic.some((name) => reported.has(name));
  const named = (devices ?? []).map((name) => [name]);
  if (inspected?.length === devices?.length && inspected?.every(isReported)) return inspected;
  if (named.length > 0 && named.every(isReported)) return named;
  if (reported.size === (devices?.length ?? 1)) return [...reported.keys()].map((name) => [name]);
  // The guest may have moved a NIC into another namespace, where the server does not see it.
  return inspected?.every(isReported) ? inspected : [];
}

const sumOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);

/** Returns undefined unless every NIC has a figure. */
export function totalOfNics(figures: ByDevice, nics: readonly Nic[]): number | undefined {
  const each = nics.map((names) => Math.max(...names.flatMap((name) => figures.get(name) ?? [])));
  return each.length > 0 && each.every(Number.isFinite) ? sumOf(each) : undefined;
}

/** These are backed by memory, or by a file on another disk. */
export const isVirtualDisk = (name: string): boolean => /^(?:loop|z?ram)\d/.test(name);

/** LVM, encryption, RAID and caches pass their I/O on to other disks, which count it again. So can an unnamed device. */
const isStacked = (name: string): boolean => /^(?:(?:dm-|md|bcache|drbd)\d|$)/.test(name);

/** A partition of `sda` is `sda1`, and one of `nvme0n1` is `nvme0n1p1`. */
const diskOfPartition = (name: string): string | undefined =>
  (/^(.*\d)p\d+$/.exec(name) ?? /^([a-z]+)\d+$/.exec(name))?.[1];

/**
 * The metrics do not say which disks are layers of one another, so the busiest one stands for a stack. `mayMirror` is
 * set for a file system that can write to several disks by itself.
 */
export function totalOfDisks(figures: ByDevice, mayMirror: boolean): number | undefined {
  const disks = [...figures].filter(([name]) => {
    const disk = diskOfPartition(name);
    return disk === undefined || !figures.has(disk);
  });
  if (disks.length === 0) return undefined;
  const values = disks.map(([, value]) => value);
  const isLayered = mayMirror || disks.some(([name, value]) => value > 0 && isStacked(name));
  return isLayered ? Math.max(...values) : sumOf(values);
}
