/** Checks whether an evacuated member can be restored. */

import type { Cluster } from '#core/cluster/cluster.ts';
import { isLeader } from '#core/domain/database/roles.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { isRunning, isStartProtected } from '#core/domain/placement/instance.ts';
import { listNames } from '#features/actions/preview/findings.ts';
import { readBackups } from '#features/actions/preview/read-backups.ts';
import {
  checkResources,
  failed,
  notResponding,
  readServer,
  readerOf,
  restartForNewName,
} from './member-reads.ts';
import type { StepCheck } from './types.ts';

export async function checkReadiness(
  cluster: Cluster,
  member: string,
  formerNames: readonly string[] = [],
): Promise<StepCheck> {
  const server = await readServer(cluster, member);
  if (!server.ok)
    return failed(`${notResponding(member, server.error)} Check that its host and daemon are running.`);
  // Up to LXD 5.0.2, a restore under the old name stops an instance and then fails to move it.
  const { serverName } = server.value;
  if (serverName !== member)
    return {
      ok: false,
      message: `${restartForNewName(member, serverName)} Then resume.`,
      needsOperator: true,
    };
  const members = await readerOf(cluster, member).members();
  if (!members.ok) return failed(`${member} cannot read the cluster database yet: ${members.error.message}`);
  // The status Evacuated hides missing heartbeats, and instances cannot move to a member that the others
  // consider offline. A forwarded request shows that they have reconnected.
  const leader = members.value.find(({ roles }) => isLeader(roles))?.server_name ?? member;
  if (leader !== member && !(await readServer(cluster, member, leader)).ok)
    return failed(
      `${member} is running, but ${leader} cannot reach it yet. If this lasts, check the cluster network.`,
    );
  const resources = await checkResources(cluster, member);
  return resources.ok ? checkDisplaced(cluster, member, [member, ...formerNames]) : resources;
}

/**
 * An obstacle can appear after the gates have passed: `lxc export` stores a backup, or the evacuation fills a
 * target's pool. Only one that was seen delays the restore, because this check cannot be overridden.
 */
async function checkDisplaced(
  cluster: Cluster,
  member: string,
  origins: readonly string[],
): Promise<StepCheck> {
  const reader = readerOf(cluster);
  const instances = await reader.instances();
  const displaced = (instances.ok ? instances.value : []).filter(
    ({ location, config }) =>
      location !== member && origins.includes(config['volatile.evacuate.origin'] ?? ''),
  );
  const inError = displaced.filter(({ status }) => status === 'Error').map(qualifiedName);
  if (inError.length > 0)
    return failed(
      `The restore of ${member} would move ${listNames(inError)} in status Error, and leave the old process behind. Force a stop first.`,
    );
  const locked = displaced.filter((each) => isRunning(each) && isStartProtected(each)).map(qualifiedName);
  if (locked.length > 0)
    return failed(
      `The restore of ${member} could not start ${listNames(locked)} again. Unset security.protection.start first.`,
    );
  const owners = [...(await readBackups(reader, displaced))].flatMap(([instance, backups]) =>
    backups === 'unreadable' || backups.length === 0
      ? []
      : `${qualifiedName(instance)} (${listNames(backups)})`,
  );
  if (owners.length === 0) return { ok: true };
  return failed(
    `The restore of ${member} would fail because of the stored backups of ${listNames(owners)}. Download and delete the backups (docs/actions.md).`,
  );
}
