import { sleep } from '../core/util/clock.ts';
import type { SimRequest } from './request.ts';

/** Only LXD's identities need a lookup of their permissions, which a slow server ends early. */
export const isCutShort = ({ cluster, client }: SimRequest): boolean =>
  cluster.delays.omittedShare > 0 && client.trust === 'viewer' && cluster.world.version.product === 'lxd';

/** Waits for the deadline of that lookup, and returns the items that it has found. */
export async function cutShort<T>({ cluster }: SimRequest, list: () => readonly T[]): Promise<T[]> {
  const { omittedShare } = cluster.delays;
  await sleep(cluster.clock, cluster.world.timings.incompleteListMs);
  const items = list();
  return items.slice(Math.ceil(items.length * omittedShare));
}
