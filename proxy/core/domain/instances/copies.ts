/** The copies from which an instance could be restored, as far as its server shows them. */

import type { Instance } from '#core/wire/instance.ts';

export type Copy = { kind: 'snapshot' | 'backup' | 'export' | 'replica'; atMs: number };

/** Returns null if no copy is known, and undefined while the snapshots or the backups have not been read. */
export function findNewestCopy(instance: Instance): Copy | null | undefined {
  const { newestSnapshot, newestBackup, exportedAtMs, replica } = instance;
  if (newestSnapshot === undefined || newestBackup === undefined) return undefined;
  const snapshotAtMs = newestSnapshot.value?.createdAtMs;
  // A run begins with a snapshot, which is then on both clusters.
  const isReplicated = replica !== undefined && (snapshotAtMs ?? 0) <= replica.finishedAtMs;
  const times = [
    ['replica', replica?.atMs],
    ['export', exportedAtMs],
    ['backup', newestBackup.value?.createdAtMs],
    ['snapshot', isReplicated ? undefined : snapshotAtMs],
  ] as const;
  const copies = times.flatMap(([kind, atMs]) => (atMs === undefined ? [] : { kind, atMs }));
  return copies.toSorted((a, b) => b.atMs - a.atMs)[0] ?? null;
}
