/** Keeps an operator's choice to watch or unwatch an instance with that instance, whatever its name. */
import type { InstanceRef } from '../../wire/instance-problem.ts';
import type { MonitoredInstance } from '../../wire/placement.ts';
import { isMoveCopy } from './instance-events.ts';
import { instanceId } from './instance.ts';

type Identity = InstanceRef & Pick<MonitoredInstance, 'uuid' | 'createdAtMs'>;

export type WatchTarget = Identity & {
  /**
   * Another instance has the same identity, as after the import of a backup next to its original. Only the
   * name then tells them apart.
   */
  hasTwin?: true;
  /** Set while the instance is not in the list. */
  missingSinceMs?: number;
};

export type WatchChoice = { target: WatchTarget; watched: boolean; by: string | null; atMs: number };

/** Returns the choices that apply to an instance, newest first. */
export type FindChoices<T extends WatchChoice = WatchChoice> = (instance: Identity) => T[];

/** Returns the items that have any of the UUID, the creation time and the name of an instance. */
function indexBy<T>(items: readonly T[], identityOf: (item: T) => Identity): (instance: Identity) => T[] {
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
    return [...new Set(found)];
  };
}

/**
 * A move can change the creation time, so it is compared only without a UUID. The server lists the instances
 * of an unreachable member with neither.
 */
function isSameInstance(target: WatchTarget, instance: Identity): boolean {
  if (target.uuid !== undefined && instance.uuid !== undefined) return target.uuid === instance.uuid;
  if (target.createdAtMs !== null && instance.createdAtMs !== null)
    return target.createdAtMs === instance.createdAtMs;
  return target.missingSinceMs === undefined && instanceId(target) === instanceId(instance);
}

const appliesTo = (target: WatchTarget, instance: Identity): boolean =>
  isSameInstance(target, instance) && (!target.hasTwin || instanceId(target) === instanceId(instance));

export function indexChoices<T extends WatchChoice>(choices: readonly T[]): FindChoices<T> {
  const candidatesOf = indexBy(choices, ({ target }) => target);
  return (instance) =>
    candidatesOf(instance)
      .filter(({ target }) => appliesTo(target, instance))
      .toSorted((a, b) => b.atMs - a.atMs);
}

/** Returns a function that brings a target up to date with a complete instance list. */
export function createTargetLocator(
  list: readonly Identity[],
  nowMs: number,
): (target: WatchTarget) => WatchTarget {
  const candidatesOf = indexBy(
    list.filter(({ name }) => !isMoveCopy(name)),
    (instance) => instance,
  );
  return (target) => {
    const same = candidatesOf(target).filter((instance) => isSameInstance(target, instance));
    const renamed = same.length === 1 && !target.hasTwin ? same[0] : undefined;
    const found = same.find((instance) => instanceId(instance) === instanceId(target)) ?? renamed;
    // Without the flag, a renamed instance and its new twin would both get the choice.
    const twin = same.length > 1 && ({ hasTwin: true } as const);
    if (found === undefined) return { missingSinceMs: nowMs, ...target, ...twin };
    const uuid = found.uuid ?? target.uuid;
    return {
      project: found.project,
      name: found.name,
      createdAtMs: found.createdAtMs ?? target.createdAtMs,
      ...(uuid !== undefined && { uuid }),
      ...twin,
    };
  };
}
