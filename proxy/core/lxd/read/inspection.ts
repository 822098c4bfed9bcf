/** Reads the addresses and snapshots of one instance. Listing them for all instances is too expensive. */

import { z } from 'zod';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { GetOptions, LxdClient } from '../client.ts';
import { type ReadResult, instant, listOf, orNull, read, responseListOf, text } from './read.ts';

/** The guest controls its addresses, so their number and format are not trusted. */
const MAX_ADDRESSES = 16;
const IpAddress = z.union([z.ipv4(), z.ipv6()]);

const Interface = z.object({
  host_name: text(),
  addresses: listOf(z.object({ address: text(), scope: text() })),
});

/** `hasProcesses` is false for a VM whose agent does not respond. See `renderState` in driver_qemu.go. */
export type AddressReading = { values: string[]; hasProcesses: boolean };

const State = z.object({ network: orNull(z.record(z.string(), Interface)), processes: orNull(z.number()) });

const Addresses = State.transform(({ network, processes }): AddressReading => {
  const addresses = Object.values(network ?? {})
    // Interfaces that exist only in the guest, such as docker0, go last.
    .toSorted((a, b) => Number(a.host_name === '') - Number(b.host_name === ''))
    .flatMap((each) => each.addresses)
    .filter(({ address, scope }) => scope === 'global' && IpAddress.safeParse(address).success)
    .map(({ address }) => address);
  const values = [...new Set(addresses)]
    .slice(0, MAX_ADDRESSES)
    .toSorted((a, b) => Number(a.includes(':')) - Number(b.includes(':')));
  return { values, hasProcesses: processes !== -1 };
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
const NewestName = responseListOf(z.string()).transform((urls) => {
  const url = urls.at(-1);
  return url === undefined ? null : snapshotNameOf(url);
});

const CreationTime = z.object({ created_at: instant.pipe(z.number()) }).transform((each) => each.created_at);

const pathOf = ({ project, name }: InstanceRef, part: string): string =>
  `/1.0/instances/${encodeURIComponent(name)}/${part}?project=${encodeURIComponent(project)}`;

/** The server also measures the instance's disks for this request. */
export const fetchAddresses = (
  client: Pick<LxdClient, 'get'>,
  origin: string,
  instance: InstanceRef,
  options: GetOptions,
): ReadResult<AddressReading> => read(client, origin, pathOf(instance, 'state'), Addresses, options);

/**
 * Resolves to null if there is no snapshot. A recursive list would make the server measure every snapshot, which
 * it continues to do after the client has left.
 */
export const fetchNewestSnapshotName = (
  client: Pick<LxdClient, 'get'>,
  origin: string,
  instance: InstanceRef,
  options: GetOptions,
): ReadResult<string | null> => read(client, origin, pathOf(instance, 'snapshots'), NewestName, options);

/** Resolves to the creation time. The server measures the snapshot's size for this request. */
export const fetchSnapshotTime = (
  client: Pick<LxdClient, 'get'>,
  origin: string,
  instance: InstanceRef,
  snapshot: string,
  options: GetOptions,
): ReadResult<number> =>
  read(client, origin, pathOf(instance, `snapshots/${encodeURIComponent(snapshot)}`), CreationTime, options);
