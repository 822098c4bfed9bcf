/** Lists instances with the actions certificate, because the monitoring certificate may not see them. */

import { z } from 'zod';
import type { Cluster } from '#core/cluster/cluster.ts';
import { instanceKey } from '#core/domain/instances/instance-events.ts';
import { responseListOf, stringMap, text } from '#core/lxd/read/read.ts';
import type { Result } from '#core/util/result.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import { ORIGIN_KEY, at } from '#features/actions/requests.ts';
import { readerOf } from './member-reads.ts';
import type { Baseline, SeenInstance, InstanceReading } from './types.ts';

type ListedInstance = SeenInstance & { isEphemeral: boolean; isDisplaced: boolean };

const Instances = responseListOf(
  z
    .object({
      name: z.string(),
      project: text('default'),
      status: text(),
      location: text(),
      last_used_at: text(),
      ephemeral: z.boolean().catch(false),
      config: stringMap,
    })
    .transform(({ last_used_at, ephemeral, config, ...instance }): ListedInstance => ({
      ...instance,
      lastStart: last_used_at,
      isEphemeral: ephemeral,
      isDisplaced: !['', instance.location].includes(config[ORIGIN_KEY] ?? ''),
    })),
);

export const listInstances = (cluster: Cluster): Promise<Result<ListedInstance[], Failure>> =>
  readerOf(cluster).read(at`instances?recursion=1&all-projects=true`, Instances);

/** Returns the current state of the baseline's instances, or null if they could not be read. */
export async function takeInstanceReading(
  cluster: Cluster,
  { running }: Baseline,
  now: () => number,
): Promise<InstanceReading | null> {
  if (running === null || running.length === 0) return null;
  const listed = await listInstances(cluster);
  if (!listed.ok) return null;
  const keys = new Set(running.map(instanceKey));
  const instances = listed.value
    .filter((instance) => keys.has(instanceKey(instance)))
    .map(({ project, name, status, location, lastStart }) => ({
      project,
      name,
      status,
      location,
      lastStart,
    }));
  return { atMs: now(), instances };
}
