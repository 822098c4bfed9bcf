/** Polls the daemons for what the process table lacks: the database roles and the end of a daemon's startup. */

import { setTimeout as sleep } from 'node:timers/promises';
import * as z from 'zod/mini';
import type { TestCluster } from '#e2e/clusters/cluster.ts';
import { leaderIn, votersIn } from '#e2e/clusters/database-roles.ts';
import { connectTo } from '#e2e/contract/https.ts';
import { processesOf, readProcessTable } from './process-table.ts';
import type { RealMember, RealState } from './state.ts';

const MemberList = z.object({
  metadata: z.array(z.object({ server_name: z.string(), roles: z.array(z.string()) })),
});

const POLL_INTERVAL_MS = 1000;
const DEADLINE_MS = 4000;

/** Returns the function that stops polling. */
export function followRoles(daemons: TestCluster, state: RealState): () => Promise<void> {
  const stopping = new AbortController();
  const follow = async (member: RealMember): Promise<void> => {
    const client = connectTo(daemons.endpointOf(member.name), daemons.admin);
    stopping.signal.addEventListener('abort', () => void client.close());
    while (!stopping.signal.aborted) {
      const response = await client
        .ask('/1.0/cluster/members?recursion=1', { deadlineMs: DEADLINE_MS })
        .catch(() => null);
      // There is no list while the member is down or has no leader.
      const list = MemberList.safeParse(response?.body).data?.metadata;
      if (list) member.startedPid = processesOf(readProcessTable(), member.dir).daemon?.pid ?? null;
      // A follower's copy of the roles can be one heartbeat old.
      if (list && leaderIn(list) === member.name) {
        for (const each of state.members) {
          each.isLeader = each === member;
          each.isVoter = votersIn(list.filter(({ server_name }) => server_name === each.name)) > 0;
        }
      }
      await sleep(POLL_INTERVAL_MS);
    }
  };
  const loops = Promise.all(state.members.map(follow));
  return async () => {
    stopping.abort();
    await loops;
  };
}
