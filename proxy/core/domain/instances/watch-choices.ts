/** Keeps an operator's choice to watch or unwatch an instance with that instance, whatever its name. */

import type { Instance } from '#core/wire/instance.ts';
import { type Identity, indexByIdentity, isMovedTwin } from './identity.ts';
import { isMoveCopy } from './instance-events.ts';
import { instanceId } from './instance.ts';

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

/**
 * Neither the name nor the UUID alone tells whether an instance that was missing is back. A copy gets the UUID of its
 * deleted original when one of the copied snapshots is restored.
 */
function isRecognizable(target: WatchTarget, instance: Identity): boolean {
  if (target.missingSinceMs === undefined) return true;
  if (target.createdAtMs !== null && target.createdAtMs === instance.createdAtMs) return true;
  return target.name === instance.name && target.uuid !== undefined && instance.uuid !== undefined;
}

const appliesTo = (target: WatchTarget, instance: Identity): boolean =>
  isRecognizable(target, instance) && (!target.hasTwin || instanceId(target) === instanceId(instance));

export function indexChoices<T extends WatchChoice>(choices: readonly T[]): FindChoices<T> {
  const candidatesOf = indexByIdentity(choices, ({ target }) => target);
  return (instance) =>
    candidatesOf(instance)
      .filter(({ target }) => appliesTo(target, instance))
      .toSorted((a, b) => b.atMs - a.atMs);
}

type ListedIdentity = Identity & Pick<Instance, 'formerly'>;

const hadName = ({ formerly }: ListedIdentity, target: WatchTarget): boolean =>
  formerly !== undefined && instanceId(formerly) === instanceId(target);

/** Returns a function that brings a target up to date with a complete instance list. */
export function createTargetLocator(
  list: readonly ListedIdentity[],
  nowMs: number,
): (target: WatchTarget) => WatchTarget {
  const candidatesOf = indexByIdentity(
    list.filter(({ name }) => !isMoveCopy(name)),
    (instance) => instance,
  );
  return (target) => {
    const same = candidatesOf(target).filter(
      (instance) => isRecognizable(target, instance) || hadName(instance, target),
    );
    const heirs = target.hasTwin
      ? same.filter((twin) => isMovedTwin(target, twin) || hadName(twin, target))
      : same;
    const renamed = heirs.length === 1 ? heirs[0] : undefined;
    const found = same.find((instance) => instanceId(instance) === instanceId(target)) ?? renamed;
    // Without the flag, both twins would get the choice. The restore of a snapshot can make a new twin.
    const twin =
      (same.length > 1 || (found && candidatesOf(found).length > 1)) && ({ hasTwin: true } as const);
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
