import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';

/** Says why instances may still run on evacuated members. Empty if there is no such doubt. */
export function evacuationDoubt(
  members: readonly Member[],
  { rings, watchedSinceMs }: Pick<ClusterSnapshot, 'rings' | 'watchedSinceMs'>,
): string {
  if (
    rings.instances.status === 'refused' &&
    members.some(({ maintenance }) => maintenance?.state !== 'done')
  )
    return 'Rollcall cannot see whether instances still run there';
  // A restore that fails at its first instance leaves no trace except its operation.
  const hasGap = members.some(({ disruption }) => (disruption?.work?.end?.atMs ?? Infinity) < watchedSinceMs);
  return hasGap ? 'Rollcall has restarted since, and would have missed a failed restore' : '';
}
