/** Follows the backups that the server stores, and the exports that clients request. */

import { isBackup, isFinal } from '#core/domain/activity/operation.ts';
import { hasSucceeded, instanceNamesOf } from '#core/domain/instances/instance-requests.ts';
import { instanceId } from '#core/domain/instances/instance.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Operation } from '#core/wire/operation.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { Instances } from '../state/instances.ts';
import { type NewestSnapshot, RETRY_MS, SETTLE_MS, type Target, UNSCHEDULED } from './target.ts';

const BACKUP_SOURCE = /^\/1\.0\/instances\/([^/]+)\/backups\/([^/?]+)/;

const instanceIdOf = (backup: Operation): string =>
  instanceId({ project: backup.project ?? 'default', name: instanceNamesOf(backup)[0] ?? '' });

/** Incus 7 streams an export to the client without storing a backup. */
export const isStreamed = ({ subjects }: Operation, { cluster }: ClusterSnapshot): boolean =>
  cluster.product === 'incus' && !subjects.some((path) => path.includes('/backups/'));

/** `backups` is null if the request failed. */
export function applyBackups(
  target: Target,
  backups: readonly NewestSnapshot[] | null,
  { operations }: ClusterSnapshot,
  nowMs: number,
): void {
  const id = instanceId(target.instance);
  // The server lists a backup while it writes it, and discards it if that fails.
  const isBusy = operations.some((each) => isBackup(each) && !isFinal(each) && instanceIdOf(each) === id);
  const pauseMs = backups === null ? UNSCHEDULED.retryMs : UNSCHEDULED.everyMs;
  target.backupsDueMs = Math.min(target.backupsDueMs, nowMs + (isBusy ? RETRY_MS : pauseMs));
  if (isBusy) return;
  const [value = null] = backups?.toSorted((a, b) => b.createdAtMs - a.createdAtMs) ?? [];
  target.newestBackup = backups === null ? undefined : { value, observedAtMs: nowMs };
}

/** Records the exports, and schedules a read of the backups that an event may have changed. */
export function followBackups(
  targets: ReadonlyMap<string, Target>,
  instances: Pick<Instances, 'noteCopies'>,
  snapshot: ClusterSnapshot,
  events: readonly LifecycleEvent[],
): void {
  const nowMs = snapshot.observedAtMs;
  for (const { action, source, project } of events) {
    const [, name, backup = ''] = BACKUP_SOURCE.exec(source) ?? [];
    const target = name && targets.get(instanceId({ project: project ?? 'default', name }));
    if (!target) continue;
    if (action === 'instance-backup-created') target.announcedBackup = { name: backup, createdAtMs: nowMs };
    // A download is only as recent as its backup.
    const known = [target.announcedBackup, target.newestBackup?.value].find((each) => each?.name === backup);
    if (action === 'instance-backup-retrieved')
      instances.noteCopies(target.instance, { exportedAtMs: known?.createdAtMs ?? 0 });
    // A busy poll reads the backups only together with the snapshots.
    else
      for (const due of ['backupsDueMs', 'snapshotsDueMs'] as const)
        target[due] = Math.min(target[due], nowMs + SETTLE_MS);
  }
  for (const operation of snapshot.operations) {
    const isExport = isBackup(operation) && hasSucceeded(operation) && isStreamed(operation, snapshot);
    const target = isExport && targets.get(instanceIdOf(operation));
    const { createdAtMs } = operation;
    // The operation stays listed for a while, and another instance can take the name.
    if (target && createdAtMs !== null && createdAtMs > (target.instance.createdAtMs ?? 0))
      instances.noteCopies(target.instance, { exportedAtMs: createdAtMs });
  }
}
