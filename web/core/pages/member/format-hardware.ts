/** Formatting helpers shared by the hardware panels. */

import type { Hardware } from '~wire/hardware.ts';

export type Cpu = NonNullable<Hardware['cpu']>;
export type Socket = Cpu['sockets'][number];
export type Disk = NonNullable<Hardware['storage']>['disks'][number];

/** Placeholder values that vendors leave in unused hardware fields. */
const PLACEHOLDER_VALUES: ReadonlySet<string> = new Set([
  'to be filled by o.e.m.',
  'not specified',
  'not applicable',
  'not available',
  'default string',
  'none',
  'n/a',
  'unknown',
  'o.e.m.',
  'system manufacturer',
  'system product name',
  'system version',
  'system serial number',
  'chassis serial number',
  '0123456789',
  '123456789',
]);

/** Joins the parts with spaces, skipping empty and placeholder values. Returns null if none remain. */
export function joinParts(...parts: readonly (string | number | null | undefined)[]): string | null {
  const values = parts
    .map((part) => String(part ?? '').trim())
    .filter((part) => part !== '' && !PLACEHOLDER_VALUES.has(part.toLowerCase()));
  return values.length === 0 ? null : values.join(' ');
}

/** Prefixes the product with the vendor, unless it already starts with the vendor name. */
export function productOf({ vendor, product }: { vendor: string; product: string }): string | null {
  return product.toLowerCase().startsWith(vendor.toLowerCase())
    ? joinParts(product)
    : joinParts(vendor, product);
}

/** Formats the vendor and product IDs, such as `8086:1572`. Returns null if both are empty. */
export const idsOf = ({ vendor_id, product_id }: { vendor_id: string; product_id: string }): string | null =>
  vendor_id === '' && product_id === '' ? null : `${vendor_id}:${product_id}`;

/** Returns the device's PCI or USB address. */
export const busAddressOf = (device: { pci_address: string; usb_address: string }): string | null =>
  joinParts(device.pci_address) ?? joinParts(device.usb_address && `USB ${device.usb_address}`);

export type SocketCounts = {
  cores: number;
  threads: number;
  online: number;
  isolated: number;
  /** Sorted by NUMA node. `cpus` lists the thread IDs in `limits.cpu` syntax, such as `0-7,16-23`. */
  nodes: { node: number; cpus: string }[];
};

/** Counts a socket's cores and threads. A thread with no reported state counts as online. */
export function countSocket({ cores }: Pick<Socket, 'cores'>): SocketCounts {
  const threads = cores.flatMap((core) => core.threads);
  const byNode = Map.groupBy(threads, ({ numa_node }) => numa_node);
  const nodes = [...byNode].flatMap(([node, nodeThreads]) =>
    node === null
      ? []
      : [{ node, cpus: rangesOf(nodeThreads.flatMap(({ id }) => (id === null ? [] : [id]))) }],
  );
  return {
    cores: cores.length,
    threads: threads.length,
    online: threads.filter(({ online }) => online !== false).length,
    isolated: threads.filter(({ isolated }) => isolated === true).length,
    nodes: nodes.toSorted((a, b) => a.node - b.node),
  };
}

/** Formats integers as sorted ranges without duplicates, such as `0-3,8`. */
function rangesOf(numbers: readonly number[]): string {
  const ranges: { from: number; to: number }[] = [];
  for (const number of [...new Set(numbers)].toSorted((a, b) => a - b)) {
    const last = ranges.at(-1);
    if (last !== undefined && number === last.to + 1) last.to = number;
    else ranges.push({ from: number, to: number });
  }
  return ranges.map(({ from, to }) => (from === to ? `${from}` : `${from}-${to}`)).join(',');
}

/** Returns the sorted union of the flags of all cores. */
export const flagsOf = ({ sockets }: Pick<Cpu, 'sockets'>): string[] =>
  [...new Set(sockets.flatMap(({ cores }) => cores.flatMap(({ flags }) => flags)))].toSorted();

/** Returns the lowest and highest current core frequency in MHz, or null if no core reports one. */
export function frequencyRangeOf({ cores }: Pick<Socket, 'cores'>): { min: number; max: number } | null {
  const clocks = cores.flatMap(({ frequency }) => (frequency === null || frequency === 0 ? [] : [frequency]));
  return clocks.length === 0 ? null : { min: Math.min(...clocks), max: Math.max(...clocks) };
}

/**
 * Formats the disk type and speed. `rpm` is 0 for solid-state disks and 1 for virtual disks, so both are
 * omitted.
 */
export function diskKind({ type, rpm }: Pick<Disk, 'type' | 'rpm'>): string | null {
  const speed = rpm !== null && rpm > 1 ? `${rpm.toLocaleString('en')}\u00a0rpm` : null;
  return joinParts(type, speed);
}
