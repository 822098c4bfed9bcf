/** What a size counts, and the names under which the sizes of volumes are recorded. */

import type { InstanceRef } from '#core/wire/instance-problem.ts';

/** The values of `InstanceUsage.sizeMeasure`. Each set of snapshots on btrfs has its own, from `unshared` on. */
export const MEASURES = { withSnapshots: 1, unshared: 2 } as const;

export const isUnshared = ({ sizeMeasure = 0 }: { sizeMeasure?: number }): boolean =>
  sizeMeasure >= MEASURES.unshared;

/** For one size, and `UNSHARED_NOTE` for a table of them. */
export const UNSHARED_LABEL = 'Only the data that no snapshot, copy or image shares';
export const UNSHARED_NOTE = 'On btrfs, a size is only the data that no snapshot, copy or image shares.';

/** The other figures of a reading that has only a size. */
export const NOT_RUNNING = { cpuCores: null, memoryBytes: null, memoryTotalBytes: null };

/** An instance's name has no slash. `Instance.volumes` uses the same form. */
export const volumeRefOf = (volume: InstanceRef & { pool: string }): InstanceRef => ({
  project: volume.project,
  name: `${volume.pool}/${volume.name}`,
});

/** Returns undefined for an instance. */
export function volumeOf({ project, name }: InstanceRef): InstanceRef | undefined {
  const slash = name.indexOf('/');
  return slash === -1 ? undefined : { project, name: name.slice(slash + 1) };
}
