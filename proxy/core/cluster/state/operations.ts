/** Tracks a cluster's operations by merging the polled list with events. */

import { MAX_OPERATIONS } from '#core/domain/activity/limits.ts';
import { compareOperations, isFinal } from '#core/domain/activity/operation.ts';
import { NO_LOCATION } from '#core/domain/members/standalone.ts';
import type { Operation } from '#core/wire/operation.ts';
import { createRepeatedOperations } from './repeated-operations.ts';

/** Finished operations stay listed briefly so that users can see the result. */
const FINISHED_RETENTION_MS = 30_000;
const FAILED_RETENTION_MS = 5 * 60_000;
/** Covers the next member list and probe, which show whether an operation vanished because its member is Offline. */
const VANISHED_RETENTION_MS = 15_000;

/**
 * An image token is listed as an operation for as long as it permits a download, but it does not represent
 * running work.
 */
const isImageToken = ({ class: kind, subjects }: Operation): boolean =>
  kind === 'token' && subjects.some((path) => path.startsWith('/1.0/images/'));

/** LXD 6 sends events for the children of a bulk state change, but before 6.10 its list does not count them. */
const BULK_PARENT = 'Updating the state of multiple instances';
const BULK_CHILD = /^(?:Stopping|Restarting) instance$/;

type TrackedOperation = { operation: Operation; receivedAtMs: number; isHidden?: boolean };

export type Operations = {
  /** Applies an operation from an event. */
  update(operation: Operation, nowMs: number): void;
  /** Applies a full list as of `requestedAtMs`. Running operations that are missing from it are removed. */
  replace(listed: readonly Operation[], requestedAtMs: number, nowMs: number): void;
  /**
   * Returns running operations, newest first, followed by finished ones. Returns the same array until one
   * changes. It omits those that the server repeats by itself, unless they fail or take long.
   */
  list(nowMs: number): Operation[];
  /** Adds the name of a user to the operations that they requested before it was known. */
  name(requestor: string, requestorName: string): void;
  /** Unlike `list`, it omits none and has no order. */
  all(): Operation[];
  /** Returns the running operations that a list has just omitted, although no event announced their end. */
  vanished(nowMs: number): Operation[];
};

export function createOperations(
  isMember: (name: string) => boolean = () => false,
  nameOf: (requestor: string) => string | undefined = () => undefined,
  repeats = createRepeatedOperations(),
  namesRequestors: () => boolean = () => false,
): Operations {
  const tracked = new Map<string, TrackedOperation>();
  /**
   * IDs of finished operations that are no longer shown. LXD 6 lists bulk operations for a day after they
   * end.
   */
  const expiredIds = new Set<string>();
  let listed: Operation[] = [];
  let vanished: TrackedOperation[] = [];

  const upsert = (reported: Operation, receivedAtMs: number): void => {
    if (expiredIds.has(reported.id) || isImageToken(reported)) return;
    const was = tracked.get(reported.id)?.operation;
    // An operation that started before the server was clustered has no location. A member can also have this name.
    const hasNoLocation = reported.location === NO_LOCATION && !isMember(NO_LOCATION);
    const requestorName = reported.requestor === null ? undefined : nameOf(reported.requestor);
    const operation = {
      ...reported,
      ...(requestorName !== undefined && { requestorName }),
      // On LXD 5.0, only events include the project.
      ...(was?.project !== undefined && { project: was.project }),
      location: hasNoLocation ? '' : reported.location,
      // Limit the timestamps to the time of receipt, because the member's clock may be ahead.
      createdAtMs: was?.createdAtMs ?? notAfter(receivedAtMs, reported.createdAtMs),
      updatedAtMs: notAfter(receivedAtMs, reported.updatedAtMs),
    };
    if (was !== undefined && !supersedes(was, operation)) return;
    const wasListed = listed.some(({ id }) => id === operation.id);
    const circumstances = { namesRequestors: namesRequestors(), nowMs: receivedAtMs, wasListed };
    const isHidden = isFinal(operation)
      ? repeats.count(operation, circumstances)
      : !wasListed && repeats.isRoutine(operation, circumstances);
    tracked.set(operation.id, { operation, receivedAtMs, isHidden });
  };
  const expired = ({ operation, receivedAtMs }: TrackedOperation, nowMs: number): boolean =>
    isFinal(operation) &&
    nowMs - receivedAtMs > (operation.status_code === 400 ? FAILED_RETENTION_MS : FINISHED_RETENTION_MS);

  return {
    update: upsert,
    name(requestor, requestorName) {
      for (const entry of tracked.values())
        if (entry.operation.requestor === requestor) entry.operation = { ...entry.operation, requestorName };
    },
    all: () => Array.from(tracked.values(), ({ operation }) => operation),
    vanished(nowMs) {
      vanished = vanished.filter(
        ({ operation, receivedAtMs }) =>
          nowMs - receivedAtMs < VANISHED_RETENTION_MS && !tracked.has(operation.id),
      );
      return vanished.map(({ operation }) => operation);
    },
    replace(list, requestedAtMs, nowMs) {
      const ids = new Set(list.map(({ id }) => id));
      const hidesChildren = list.some((each) => each.description === BULK_PARENT && !isFinal(each));
      for (const [id, { operation, receivedAtMs }] of tracked) {
        if (hidesChildren && BULK_CHILD.test(operation.description)) continue;
        if (ids.has(id) || isFinal(operation) || receivedAtMs > requestedAtMs) continue;
        tracked.delete(id);
        vanished.push({ operation, receivedAtMs: nowMs });
      }
      for (const id of expiredIds) if (!ids.has(id)) expiredIds.delete(id);
      for (const operation of list) {
        const endedLongAgo =
          isFinal(operation) && nowMs - (operation.updatedAtMs ?? nowMs) > FAILED_RETENTION_MS;
        if (endedLongAgo && !tracked.has(operation.id)) expiredIds.add(operation.id);
        upsert(operation, nowMs);
      }
    },
    list(nowMs) {
      for (const [id, entry] of tracked) {
        if (entry.isHidden && !isFinal(entry.operation))
          entry.isHidden = repeats.isRoutine(entry.operation, { namesRequestors: namesRequestors(), nowMs });
        if (!expired(entry, nowMs)) continue;
        tracked.delete(id);
        expiredIds.add(id);
      }
      const now = [...tracked.values()]
        .flatMap(({ operation, isHidden }) => (isHidden ? [] : operation))
        .toSorted(compareOperations)
        .slice(0, MAX_OPERATIONS);
      const same =
        now.length === listed.length && now.every((operation, index) => operation === listed[index]);
      if (!same) listed = now;
      return listed;
    },
  };
}

const notAfter = (nowMs: number, atMs: number | null): number | null =>
  atMs === null ? null : Math.min(atMs, nowMs);

/**
 * Returns true if `next` should replace `was`. Events of a short operation can arrive in any order, so a
 * final state is never replaced, and an older state never replaces a newer one.
 */
function supersedes(was: Operation, next: Operation): boolean {
  if (isFinal(was)) return false;
  if (isFinal(next)) return true;
  return (next.updatedAtMs ?? 0) >= (was.updatedAtMs ?? 0) && !alike(was, next);
}

const alike = (a: Operation, b: Operation): boolean => JSON.stringify(a) === JSON.stringify(b);
