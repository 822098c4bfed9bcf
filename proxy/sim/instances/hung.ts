/** A request that needs the state of a hung VM waits for its QEMU process, without a timeout. */

import { sleep } from '#core/util/clock.ts';
import type { Cluster } from '../request.ts';
import type { Instance } from './instance.ts';

/** Resolves once none of the instances that pass `isNeeded` is hung. */
export async function whenNotHung(
  { instances, clock, world }: Cluster,
  isNeeded: (instance: Instance) => boolean,
): Promise<void> {
  while (instances.list().some((each) => each.isHung === true && isNeeded(each)))
    await sleep(clock, world.timings.secondMs);
}
