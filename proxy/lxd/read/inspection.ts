/** Reads the addresses and snapshots of one instance. Listing them for all instances is too expensive. */
import { z } from 'zod';
import type { InstanceRef } from '../../wire/instance-problem.ts';
import type { GetOptions, LxdClient } from '../client.ts';
import { listShortener } from '../shorten-list.ts';
import { type ReadResult, instant, listOf, orNull, read, responseListOf, text } from './read.ts';

/** The guest controls its addresses, so their number and format are not trusted. */
const MAX_ADDRESSES = 16;
const IpAddress = z.union([z.ipv4(), z.ipv6()]);

const Interface = z.object({
  host_name: text(),
  addresses: listOf(z.object({ address: text(), scope: text() })),
});

const Addresses = z.object({ network: orNull(z.record(z.string(), Interface)) }).transform(({ network }) => {
  const addresses = Object.values(network ?? {})
    // Interfaces that exist only in the guest, such as docker0, go last.
    .toSorted((a, b) => Number(a.host_name === '') - Number(b.host_name === ''))
    .flatMap((each) => each.addresses)
    .filter(({ address, scope }) => scope === 'global' && IpAddress.safeParse(address).success)
    .map(({ address }) => address);
  return [...new Set(addresses)]
    .slice(0, MAX_ADDRESSES)
    .toSorted((a, b) => Number(a.includes(':')) - Number(b.includes(':')));
});

const NewestSnapshot = responseListOf(z.object({ created_at: instant })).transform(
  (list) => list.reduce((newestMs, { created_at }) => Math.max(newestMs, created_at ?? 0), 0) || null,
);

const pathOf = ({ project, name }: InstanceRef, part: string): string =>
  `/1.0/instances/${encodeURIComponent(name)}/${part}?project=${encodeURIComponent(project)}`;

export const fetchAddresses = (
  client: Pick<LxdClient, 'get'>,
  origin: string,
  instance: InstanceRef,
  options: GetOptions,
): ReadResult<string[]> => read(client, origin, pathOf(instance, 'state'), Addresses, options);

/** Resolves to the creation time of the newest snapshot, or null if there is none. */
export const fetchNewestSnapshot = (
  client: Pick<LxdClient, 'get'>,
  origin: string,
  instance: InstanceRef,
  options: GetOptions,
): ReadResult<number | null> =>
  read(client, origin, `${pathOf(instance, 'snapshots')}&recursion=1`, NewestSnapshot, {
    ...options,
    shortener: () => listShortener((snapshot) => ({ created_at: Object(snapshot).created_at })),
  });
