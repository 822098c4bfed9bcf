/** Decides whether two readings are of the same instance. Neither its name, UUID nor creation time is enough. */

import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import { instanceId } from './instance.ts';

export type Identity = InstanceRef & Pick<MonitoredInstance, 'uuid' | 'createdAtMs'>;

/**
 * A rename keeps the UUID and the creation time. A move can change the creation time, and the restore of a copied
 * snapshot the UUID. The server lists the instances of an unreachable member with neither, so only the name is left.
 */
export function isSameInstance(a: Identity, b: Identity): boolean {
  const hasSameName = instanceId(a) === instanceId(b);
  const hasUuids = a.uuid !== undefined && b.uuid !== undefined;
  if (hasUuids && a.uuid === b.uuid) return true;
  if (a.createdAtMs === null || b.createdAtMs === null) return hasSameName && !hasUuids;
  return a.createdAtMs === b.createdAtMs && (hasSameName || !hasUuids);
}

/**
 * A move to another project copies the instance with its UUID, possibly under a new name, and deletes the original
 * afterward. Any other twin is an instance of its own, such as an imported backup, which keeps its creation time.
 */
export function isMovedTwin(original: Identity, twin: Identity): boolean {
  const laterByMs = (twin.createdAtMs ?? 0) - (original.createdAtMs ?? Infinity);
  return twin.name === original.name ? laterByMs >= 0 : twin.project !== original.project && laterByMs > 0;
}

/** Returns a function that finds the items which may be the same instance, without comparing all of them. */
export function indexByIdentity<T>(
  items: readonly T[],
  identityOf: (item: T) => Identity,
): (instance: Identity) => T[] {
  const indexes = [
    ({ uuid }: Identity) => uuid ?? null,
    ({ createdAtMs }: Identity) => createdAtMs,
    instanceId,
  ].map((keyOf) => ({ keyOf, byKey: Map.groupBy(items, (item) => keyOf(identityOf(item))) }));
  return (instance) => {
    const found = indexes.flatMap(({ keyOf, byKey }) => {
      const key = keyOf(instance);
      return key === null ? [] : (byKey.get(key) ?? []);
    });
    return [...new Set(found)].filter((item) => isSameInstance(identityOf(item), instance));
  };
}
