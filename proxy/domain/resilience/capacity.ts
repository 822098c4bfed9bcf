/** Compares each member's memory with the memory that its running instances may use. */
import type { MemberCapacity } from '../../wire/resilience.ts';
import { UNKNOWN } from '../instances/instance.ts';
import { isRunning } from '../placement/instance.ts';
import { memoryNeedOf } from '../placement/memory.ts';
import type { IndexedCluster } from './cluster.ts';
import type { ResilienceMember } from './types.ts';

export function capacityOf(
  { server_name: member, memory, isDown }: ResilienceMember,
  cluster: IndexedCluster,
): MemberCapacity {
  const totalBytes = memory?.totalBytes ?? null;
  if (isDown) return { member, totalBytes, usedBytes: null, committedBytes: null, instances: [] };
  const instances = cluster
    .instancesOn(member)
    .filter(isRunning)
    .map((instance): MemberCapacity['instances'][number] => {
      const need = instance.status === UNKNOWN ? null : memoryNeedOf(instance, totalBytes);
      const { project, name } = instance;
      return { project, name, bytes: need?.bytes ?? null, basis: need?.basis ?? 'unknown' };
    })
    .toSorted((a, b) => (b.bytes ?? -1) - (a.bytes ?? -1));
  // A partial sum is a useful lower bound, but a sum of nothing would read as an idle member.
  const isKnown = cluster.instancesReadable && instances[0]?.bytes !== null;
  const committedBytes = isKnown ? instances.reduce((total, { bytes }) => total + (bytes ?? 0), 0) : null;
  return { member, totalBytes, usedBytes: memory?.usedBytes ?? null, committedBytes, instances };
}
