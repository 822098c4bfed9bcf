/** The run of a replicator on LXD 6.10, for one container on `dir` that is on the member that runs it. */

import { type Instance, pathOfInstance } from './instances/instance.ts';
import type { Cluster } from './request.ts';

type ReplicatorRun = {
  instance: Instance;
  /** How long the snapshot takes. The transfer takes no time. */
  seconds: number;
  /** Leaves the instance frozen after the run. */
  staysFrozen: boolean;
};

/** Returns the ID of the parent operation. */
export function runReplicator(
  { instance, seconds, staysFrozen }: ReplicatorRun,
  { clock, world, operations, instances, events }: Cluster,
): string {
  const { project, name } = instance;
  const location = world.get(instance.memberId)?.name ?? '';
  const replicator = `/1.0/replicators/nightly?project=${project}`;
  const start = (description: string, entity: string, parent?: string): string =>
    operations.start({
      description,
      class: 'durable',
      location,
      project,
      metadata: { entity_url: entity },
      ...(parent !== undefined && { parent }),
    }).id;

  const run = start('Running replicator', replicator);
  const snapshot = start('Snapshotting instance for replication', pathOfInstance(instance), run);
  const freezes = instance.status === 'Running';
  if (freezes) instances.setStatus(instance, 'Frozen');
  clock.setTimeout(() => {
    if (!operations.isRunning(run)) return;
    const current = instances.find(project, name);
    if (freezes && !staysFrozen && current?.status === 'Frozen') instances.setStatus(current, 'Running');
    operations.finish(snapshot);
    operations.finish(start('Replicating instance', pathOfInstance(instance), run));
    const last = start('Finalizing replicator', replicator, run);
    events.lifecycle('replicator-run', replicator, location, { project });
    operations.finish(last);
    operations.finish(run);
  }, seconds * world.timings.secondMs);
  return run;
}
