import type { MaintenanceCheck } from '../../../config/config.ts';
import type { PoolTotal } from '../../../wire/snapshot.ts';
import { listNames } from '../../../actions/preview/findings.ts';

/** Rollcall cannot tell what a check tests, so any check of the whole cluster counts. */
export function storageWarnings(
  pools: readonly Pick<PoolTotal, 'name' | 'driver'>[],
  checks: readonly Pick<MaintenanceCheck, 'member'>[] = [],
): string[] {
  const names = pools.filter(({ driver }) => driver?.startsWith('ceph')).map(({ name }) => name);
  if (names.length === 0 || checks.some(({ member }) => member === undefined)) return [];
  return [
    `No check covers the Ceph ${names.length === 1 ? 'pool' : 'pools'} ${listNames(names)}, so the run does not wait for Ceph to recover between members. Add one to maintenance.checks.`,
  ];
}
