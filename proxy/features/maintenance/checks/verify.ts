/** Verifies that a restored member is as it was before its evacuation. */

import type { Cluster } from '#core/cluster/cluster.ts';
import { instanceKey } from '#core/domain/instances/instance-events.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { isRunningStatus } from '#core/domain/instances/instance.ts';
import { listNames } from '#features/actions/preview/findings.ts';
import { listInstances } from './instances.ts';
import { checkResources, failed, notResponding, readServer, readerOf } from './member-reads.ts';
import type { Baseline, StepCheck } from './types.ts';

export async function verifyMember(
  cluster: Cluster,
  member: string,
  { running }: Baseline,
): Promise<StepCheck> {
  const [server, members] = await Promise.all([readServer(cluster, member), readerOf(cluster).members()]);
  if (!server.ok)
    return failed(`${notResponding(member, server.error)} Check that its host and daemon are running.`);
  if (!members.ok) return failed(`The member list could not be read: ${members.error.message}`);
  const status = members.value.find(({ server_name }) => server_name === member)?.status ?? 'not listed';
  if (status !== 'Online') return failed(`${member} is ${status}, but should be Online after its restore.`);
  const resources = await checkResources(cluster, member);
  if (!resources.ok || running === null || running.length === 0) return resources;

  const listed = await listInstances(cluster);
  if (!listed.ok) return failed(`The instances could not be read: ${listed.error.message}`);
  const current = new Map(listed.value.map((instance) => [instanceKey(instance), instance]));
  const problems = running.flatMap((before) => {
    const instance = current.get(instanceKey(before));
    const name = qualifiedName(before);
    // The operator accepted the loss of an ephemeral instance by overriding the gate.
    if (instance === undefined)
      return before.isEphemeral || cluster.members.instances.isIdle(before) ? [] : `${name} no longer exists`;
    if (!isRunningStatus(instance.status))
      return cluster.members.instances.isIdle(before)
        ? []
        : `${name} is ${instance.status} on ${instance.location}`;
    return instance.location === member || before.isDisplaced
      ? []
      : `${name} is still on ${instance.location}`;
  });
  if (problems.length === 0) return { ok: true };
  return failed(
    `Not every instance is running on ${member} again: ${listNames(problems)}. Start or move the instances and resume, or skip ${member} to accept this.`,
  );
}
