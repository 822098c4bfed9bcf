/** Checks whether an evacuated member can be restored. */
import type { Cluster } from '../../../../cluster/cluster.ts';
import { isLeader } from '../../../../domain/roles.ts';
import { checkResources, failed, notResponding, readServer, readerOf } from './member-reads.ts';
import type { Outcome } from './types.ts';

export async function checkReadiness(cluster: Cluster, member: string): Promise<Outcome> {
  const server = await readServer(cluster, member);
  if (!server.ok)
    return failed(`${notResponding(member, server.error)} Check that its host and daemon are running.`);
  const members = await readerOf(cluster, member).members();
  if (!members.ok) return failed(`${member} cannot read the cluster database yet: ${members.error.message}`);
  // The status Evacuated hides missing heartbeats, and instances cannot move to a member that the others
  // consider offline. A forwarded request shows that they have reconnected.
  const leader = members.value.find(({ roles }) => isLeader(roles))?.server_name ?? member;
  if (leader !== member && !(await readServer(cluster, member, leader)).ok)
    return failed(
      `${member} is running, but ${leader} cannot reach it yet. If this lasts, check the cluster network.`,
    );
  return checkResources(cluster, member);
}
