/** Records the state of a member before its evacuation, for reboot detection and verification. */

import type { Cluster } from '#core/cluster/cluster.ts';
import { instanceKey } from '#core/domain/instances/instance-events.ts';
import { isRunningStatus } from '#core/domain/instances/instance.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import { listInstances } from './instances.ts';
import { notResponding, readServer, readUptime } from './member-reads.ts';
import type { Baseline } from './types.ts';

/**
 * Pass `previous` when a failed evacuation is repeated. Its instances are retained, because the first attempt
 * may have stopped them. Its host identity is replaced, because a crash during that attempt is not the
 * maintenance reboot.
 */
export async function takeBaseline(
  cluster: Cluster,
  member: string,
  now: () => number,
  previous: Baseline | null = null,
): Promise<Result<Baseline, string>> {
  const [server, instances] = await Promise.all([readServer(cluster, member), listInstances(cluster)]);
  if (!server.ok) return err(`${notResponding(member, server.error)} Start its daemon, then resume.`);
  if (!instances.ok && instances.error.kind !== 'forbidden')
    return err(`The instances of ${member} could not be read: ${instances.error.message}`);
  const uptime = await readUptime(cluster, server.value);
  if (!uptime.ok) return err(`The uptime of ${member} could not be read: ${uptime.error.message}`);

  const earlier = previous?.running ?? null;
  const known = new Set(earlier?.map(instanceKey));
  const added = (instances.ok ? instances.value : []).filter(
    (each) => each.location === member && isRunningStatus(each.status) && !known.has(instanceKey(each)),
  );
  const { kernel_version: kernel, server_pid: pid } = server.value.facts;
  const running = instances.ok ? [...(earlier ?? []), ...added] : earlier;
  return ok({ takenAtMs: now(), kernel, pid, uptimeS: uptime.value, running });
}
