import { seededRandom, seededUuid } from './random.ts';
import type { Cluster } from './request.ts';

/** From LXD 6.10, each member synchronizes its operations with the database once a minute. */
export function scheduleSynchronization({ clock, world, operations, seed }: Cluster): void {
  if (!world.version.extensions.includes('durable_operations')) return;
  // A separate sequence keeps elections and heartbeats independent of how long the cluster has run.
  const random = seededRandom(seed + 610);
  const schedule = (): void => {
    clock.setTimeout(() => {
      schedule();
      // Creating an operation needs the database.
      if (!world.leader()) return;
      for (const { name } of world.members().filter((each) => each.responsive && !each.isShuttingDown)) {
        const id = seededUuid(random);
        operations.start({ id, description: 'Synchronizing operations', location: name });
        operations.finish(id);
      }
    }, 60 * world.timings.secondMs);
  };
  schedule();
}
