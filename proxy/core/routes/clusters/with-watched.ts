import type { Cluster } from '#core/cluster/cluster.ts';
import { isWatched } from '#core/domain/instances/instance-watch.ts';
import type { InstancesResponse } from '#core/wire/detail.ts';

/** Adds `watched` to each instance of a live list. */
export function withWatched({ members, monitoring }: Cluster, list: InstancesResponse): InstancesResponse {
  const rules = monitoring()?.watch;
  const value = list.value?.map((instance) => ({
    ...instance,
    // The listed instance lacks the UUID, by which an operator's choice is found.
    watched: isWatched(members.instances.lastReading(instance) ?? instance, rules),
  }));
  return { ...list, value: value ?? null };
}
