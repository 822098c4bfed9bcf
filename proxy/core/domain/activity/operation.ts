import type { Operation } from '#core/wire/operation.ts';
import { formatDuration } from '../text/duration.ts';
import { formatCount } from '../text/quantities.ts';

export const isFinal = ({ status_code }: Operation): boolean => status_code >= 200;

export const hasFailed = ({ status_code }: Operation): boolean => status_code === 400;

/** An export is a backup too. The description is the same on LXD 5.21, LXD 6 and Incus. */
export const isBackup = ({ description }: Operation): boolean => description === 'Backing up instance';

/**
 * LXD represents an unused join or trust token as an operation. It does no work, so it does not count as
 * running.
 */
export const isRunning = (operation: Operation): boolean =>
  !isFinal(operation) && operation.class !== 'token';

export const countRunningOperations = (operations: readonly Operation[]): number =>
  operations.filter(isRunning).length;

/** Sorts running operations first, then tokens, then finished operations. Each group is newest first. */
export const compareOperations = (a: Operation, b: Operation): number =>
  Number(isFinal(a)) - Number(isFinal(b)) ||
  Number(isRunning(b)) - Number(isRunning(a)) ||
  (b.createdAtMs ?? 0) - (a.createdAtMs ?? 0) ||
  a.id.localeCompare(b.id);

/** Returns text such as `4,319 times in 23 h 59 min` for a stored operation that stands for several, or else null. */
export const describeRepeats = ({ repeats, updatedAtMs }: Operation): string | null =>
  repeats === undefined || repeats.count === 1
    ? null
    : `${formatCount(repeats.count)} times in ${formatDuration((updatedAtMs ?? repeats.sinceMs) - repeats.sinceMs)}`;

export type MaintenanceKind = 'evacuate' | 'restore';

/**
 * Operations have no type field, so they are identified by their description, which is the same in every
 * version of LXD and Incus.
 */
const MAINTENANCE_KINDS: ReadonlyMap<string, MaintenanceKind> = new Map([
  ['Evacuating cluster member', 'evacuate'],
  ['Restoring cluster member', 'restore'],
]);

/**
 * Detects whether an operation is an evacuation or a restore. The operation's `location` is the affected
 * member.
 */
export function maintenanceOf({
  description,
  location,
}: Pick<Operation, 'description' | 'location'>): { kind: MaintenanceKind; member: string } | null {
  const kind = MAINTENANCE_KINDS.get(description);
  return kind === undefined || location === '' ? null : { kind, member: location };
}

const startMsOf = ({ createdAtMs }: Operation): number => createdAtMs ?? 0;
const endMsOf = (operation: Operation): number =>
  isFinal(operation) ? (operation.updatedAtMs ?? Infinity) : Infinity;

/** Matches the progress text of an evacuation or restore in Incus and in LXD before version 6. */
const MOVE = /^Migrating "([^"]+)" in project "([^"]+)" (?:to "([^"]+)"|from "[^"]+")$/;

/**
 * Returns the instance that an evacuation or restore is currently moving and its target member, or null if
 * the server reports none.
 */
export function currentMove(
  operation: Operation,
  all: readonly Operation[],
): { instance: string; project: string; to: string } | null {
  const [, instance, project = 'default', to = operation.location] =
    MOVE.exec(operation.progress ?? '') ?? [];
  if (instance !== undefined) return { instance, project, to };
  const [subject = ''] = operation.subjects;
  const target = moveTarget(operation, all);
  if (target === null) return null;
  const name = subject.slice(subject.lastIndexOf('/') + 1);
  return { instance: name, project: operation.project ?? 'default', to: target };
}

/**
 * Returns the target member of the instance that the operation moves, or null if there is none or it is
 * unknown. LXD runs a websocket operation on the source and a concurrent task on the target, so the task's
 * location is the target.
 */
export function moveTarget(operation: Operation, all: readonly Operation[]): string | null {
  const [instance, ...others] = operation.subjects;
  if (instance === undefined || others.length > 0 || !instance.startsWith('/1.0/instances/')) return null;
  const ofInstance = all.filter(
    (each) => each.subjects.includes(instance) && startMsOf(each) >= startMsOf(operation),
  );
  // Ignore transfers that started after this operation ended, because the instance may have been moved again.
  const sending = ofInstance.findLast(
    (each) =>
      each.class === 'websocket' &&
      each.location === operation.location &&
      startMsOf(each) <= endMsOf(operation),
  );
  if (sending === undefined) return null;
  const receiving = ofInstance.find(
    (each) =>
      each.class === 'task' &&
      each.location !== operation.location &&
      startMsOf(each) >= startMsOf(sending) &&
      startMsOf(each) <= endMsOf(sending),
  );
  return receiving?.location ?? null;
}
