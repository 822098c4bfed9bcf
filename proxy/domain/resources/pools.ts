import type { MemberPool } from '../../wire/detail.ts';
import type { PoolTotal } from '../../wire/snapshot.ts';
import type { MemberMetrics, PoolSpace } from '../../wire/member-metrics.ts';
import { share } from './usage.ts';

/** Sums the pools of all members. A remote pool is shared storage, so it is counted once. */
export function poolTotals(perMember: readonly (readonly MemberPool[] | null)[]): PoolTotal[] {
  const totals = new Map<string, PoolTotal>();
  for (const list of perMember)
    for (const { name, pool, remote, space } of list ?? []) {
      if (space === null) continue;
      const total = totals.get(name);
      const [usedBytes, totalBytes, members] = [space.used, space.total, (total?.members ?? 0) + 1];
      if (total === undefined || remote === true) {
        totals.set(name, { name, driver: pool?.driver ?? null, remote, usedBytes, totalBytes, members });
      } else {
        total.usedBytes += usedBytes;
        total.totalBytes += totalBytes;
        total.members = members;
      }
    }
  return [...totals.values()].toSorted((a, b) => a.name.localeCompare(b.name));
}

/** Splits a member's pools into the one with the highest usage ratio and the others. */
export function poolMetricsOf(
  spaces: readonly PoolSpace[],
): Pick<MemberMetrics, 'fullestPool' | 'otherPools'> {
  const [fullestPool = null, ...otherPools] = spaces.toSorted(
    (a, b) =>
      share(b.usedBytes, b.totalBytes) - share(a.usedBytes, a.totalBytes) || (a.name < b.name ? -1 : 1),
  );
  return otherPools.length === 0 ? { fullestPool } : { fullestPool, otherPools };
}

/** Returns all pools of a member, the fullest first. */
export const poolSpacesOf = ({ fullestPool, otherPools = [] }: MemberMetrics): PoolSpace[] =>
  fullestPool === null ? [] : [fullestPool, ...otherPools];
