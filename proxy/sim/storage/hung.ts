/** A request that needs the usage of a hung pool starts a program, which keeps waiting after the client has left. */

import { sleep } from '#core/util/clock.ts';
import { type SimResponse, failure } from '../envelope.ts';
import type { Member } from '../member.ts';
import type { Cluster } from '../request.ts';
import type { Pool } from './pools.ts';

/** The `client_mount_timeout` of a Ceph client. */
const GIVES_UP_AFTER_S = 300;

/** Responds once none of the pools hangs on the member. */
export async function whenPoolsRespond(
  needed: readonly Pool[],
  member: Member,
  { pools, clock, world }: Cluster,
  respond: () => SimResponse,
): Promise<SimResponse> {
  const isHung = (): boolean => needed.some((pool) => pools.isHung(pool, member));
  if (!isHung()) return respond();
  const end = pools.beginWork(member);
  for (let waitedS = 0; waitedS < GIVES_UP_AFTER_S && isHung() && member.power !== 'down'; waitedS += 1)
    await sleep(clock, world.timings.secondMs);
  end();
  return isHung() ? failure(500, 'Failed to run: ceph df -f json: exit status 1 (timed out)') : respond();
}
