/** Keeps silences with their member or instance through a rename. */

import type { NamedCluster } from '#core/cluster/cluster-names.ts';
import { instanceId } from '#core/domain/instances/instance.ts';
import { isSameList, predecessorsOf } from '#core/domain/members/predecessors.ts';
import type { Silence } from '#core/wire/alerts.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { Member } from '#core/wire/snapshot.ts';

type SubjectLists = {
  members: readonly Member[];
  instances: readonly Instance[] | null;
  renamedAtMs: number;
};

/**
 * Returns a function that lists the silences whose subject was renamed since its previous call, with the new names.
 * Each rename applies once, because another instance can take the old name.
 */
export function followRenames(
  startedAtMs: number,
): (cluster: NamedCluster, silences: readonly Silence[]) => Silence[] {
  const seen = new Map<string, SubjectLists>();

  return (cluster, silences) => {
    const { members } = cluster.view().snapshot;
    const instances = cluster.members.instances.annotated();
    const before = seen.get(cluster.key) ?? { members, instances: null, renamedAtMs: startedAtMs };

    const memberNames = new Map<string | null, string>();
    if (!isSameList(before.members, members)) {
      const predecessorOf = predecessorsOf(before.members, members);
      for (const member of members) {
        const name = predecessorOf(member)?.server_name ?? member.server_name;
        if (name !== member.server_name) memberNames.set(name, member.server_name);
      }
    }
    const instanceNames = new Map<string, InstanceRef>();
    let { renamedAtMs } = before;
    for (const { project, name, formerly } of (instances !== before.instances && instances) || []) {
      if (formerly === undefined || formerly.atMs <= before.renamedAtMs) continue;
      instanceNames.set(instanceId(formerly), { project, name });
      renamedAtMs = Math.max(renamedAtMs, formerly.atMs);
    }
    seen.set(cluster.key, { members, instances, renamedAtMs });

    return silences.flatMap((silence) => {
      const member = memberNames.get(silence.member);
      const instance = silence.instance && instanceNames.get(instanceId(silence.instance));
      if (silence.cluster !== cluster.key || (member ?? instance) === undefined) return [];
      return { ...silence, ...(member !== undefined && { member }), ...(instance && { instance }) };
    });
  };
}
