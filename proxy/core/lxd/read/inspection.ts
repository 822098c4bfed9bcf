/** Reads the state, the snapshots and the backups of one instance. Listing them for all instances is too expensive. */

import { z } from 'zod';
import type { GuestInterface } from '#core/domain/resources/own-devices.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { GetOptions, LxdClient } from '../client.ts';
import { type ReadResult, instant, listOf, orNull, read, responseListOf, text } from './read.ts';

/** The guest controls its addresses, so their number and format are not trusted. */
const MAX_ADDRESSES = 16;
const IpAddress = z.union([z.ipv4(), z.ipv6()]);

const Interface = z.object({
  host_name: text(),
  hwaddr: text(),
  addresses: listOf(z.object({ address: text(), scope: text() })),
});

/** `hasProcesses` is false for a VM whose agent does not respond. See `renderState` in driver_qemu.go. */
export type AddressReading = { values: string[]; hasProcesses: boolean };

/** `diskBytes` is by device. A pool that does not measure a disk omits it, or reports 0 or -1. */
export type StateReading = AddressReading & { interfaces: GuestInterface[]; diskBytes: Map<string, number> };

const State = z.object({
  network: orNull(z.record(z.string(), Interface)),
  processes: orNull(z.number()),
  disk: z.record(z.string(), z.object({ usage: z.number() })).catch({}),
});

const Reading = State.transform(({ network, processes, disk }): StateReading => {
  const addresses = Object.values(network ?? {})
    // Interfaces that exist only in the guest, such as docker0, go last.
    .toSorted((a, b) => Number(a.host_name === '') - Number(b.host_name === ''))
    .flatMap((each) => each.addresses)
    .filter(({ address, scope }) => scope === 'global' && IpAddress.safeParse(address).success)
    .map(({ address }) => address);
  const values = [...new Set(addresses)]
    .slice(0, MAX_ADDRESSES)
    .toSorted((a, b) => Number(a.includes(':')) - Number(b.includes(':')));
  const interfaces = Object.entries(network ?? {}).map(([name, { hwaddr, host_name }]) => ({
    name,
    mac: hwaddr.toLowerCase(),
    hasHostSide: host_name !== '',
  }));
  const measured = Object.entries(disk).flatMap(([name, { usage }]) =>
    usage > 0 ? [[name, usage] as const] : [],
  );
  return { values, hasProcesses: processes !== -1, interfaces, diskBytes: new Map(measured) };
});

/** Later LXD escapes the name in a snapshot's URL. LXD 5.0 and Incus do not. */
function snapshotNameOf(url: string): string {
  const name = url.replace(/^.*\/snapshots\//, '').replace(/\?project=[^?]*$/, '');
  try {
    return decodeURIComponent(name);
  } catch {
    return name;
  }
}

/** The server sorts the list by creation time. See `GetInstanceSnapshotsNames` in db/instances.go. */
const SnapshotNames = responseListOf(z.string()).transform((urls) => urls.map(snapshotNameOf));

const CreationTime = z.object({ created_at: instant.pipe(z.number()) }).transform((each) => each.created_at);

const Backups = responseListOf(
  z
    .object({ name: z.string(), created_at: instant.pipe(z.number()) })
    .transform(({ name, created_at }) => ({ name, createdAtMs: created_at })),
);

export const pathOf = ({ project, name }: InstanceRef, part: string): string =>
  `/1.0/instances/${encodeURIComponent(name)}/${part}?project=${encodeURIComponent(project)}`;

/** The server measures the instance's disks for this request. */
export const fetchInstanceState = (
  client: Pick<LxdClient, 'get'>,
  origin: string,
  instance: InstanceRef,
  options: GetOptions,
): ReadResult<StateReading> => read(client, origin, pathOf(instance, 'state'), Reading, options);

/**
 * Resolves to the names, oldest first. A recursive list would make the server measure every snapshot, which
 * it continues to do after the client has left.
 */
export const fetchSnapshotNames = (
  client: Pick<LxdClient, 'get'>,
  origin: string,
  instance: InstanceRef,
  options: GetOptions,
): ReadResult<string[]> => read(client, origin, pathOf(instance, 'snapshots'), SnapshotNames, options);

/** Resolves to the creation time. The server measures the snapshot's size for this request. */
export const fetchSnapshotTime = (
  client: Pick<LxdClient, 'get'>,
  origin: string,
  instance: InstanceRef,
  snapshot: string,
  options: GetOptions,
): ReadResult<number> =>
  read(client, origin, pathOf(instance, `snapshots/${encodeURIComponent(snapshot)}`), CreationTime, options);

/** Resolves to the backups that the server stores, including one that it is still writing. */
export const fetchBackups = (
  client: Pick<LxdClient, 'get'>,
  origin: string,
  instance: InstanceRef,
  options: GetOptions,
): ReadResult<{ name: string; createdAtMs: number }[]> =>
  read(client, origin, `${pathOf(instance, 'backups')}&recursion=1`, Backups, options);
