/**
 * Remembers the measured reserves of a member's `dir` pools, because only a running container reports them. The reserve
 * of btrfs changes with its metadata, so it is not kept.
 */

import { isClose } from '#core/domain/resources/file-systems.ts';
import type { StoragePool } from '#core/wire/detail.ts';
import type { PoolSpace } from '#core/wire/member-metrics.ts';

export type PoolReserve = { name: string; totalBytes: number; reservedBytes: number };

/** Another size can mean another file system. */
const hasSameSize = ({ totalBytes }: PoolReserve, space: PoolSpace): boolean =>
  isClose(totalBytes, space.totalBytes, totalBytes);

export function withKnownReserve(space: PoolSpace, known: readonly PoolReserve[] = []): PoolSpace {
  const reserve = known.find(({ name }) => name === space.name);
  return reserve && hasSameSize(reserve, space) ? { ...space, reservedBytes: reserve.reservedBytes } : space;
}

/** `spaces` are the member's readings, which lack a pool that cannot be read. `pools` is null if it is unknown. */
export function nextReserves(
  known: readonly PoolReserve[],
  spaces: readonly PoolSpace[],
  pools: readonly StoragePool[] | null,
): PoolReserve[] {
  const names = (pools?.filter(({ driver }) => driver === 'dir') ?? known).map(({ name }) => name);
  return names.flatMap((name) => {
    const space = spaces.find((each) => each.name === name);
    if (space === undefined) return known.filter((each) => each.name === name);
    const { totalBytes, reservedBytes } = space;
    if (reservedBytes === undefined) return [];
    // Keep the size at the time of the measurement, so that small changes add up.
    const same = known.find((each) => each.name === name && each.reservedBytes === reservedBytes);
    return same && hasSameSize(same, space) ? same : { name, totalBytes, reservedBytes };
  });
}
