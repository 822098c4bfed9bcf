/** Tracks a cluster's operations by merging the polled list with events. */
import { MAX_OPERATIONS, type Operation } from '../../wire/operation.ts';
import { compareOperations, isFinal } from '../../domain/operation.ts';

/** Finished operations stay listed briefly so that users can see the result. */
const ENDED_KEPT_MS = 30_000;
const FAILED_KEPT_MS = 5 * 60_000;

/** An image token only permits a download while it is listed. It does not represent running work. */
const isImageToken = ({ class: kind, subjects }: Operation): boolean =>
  kind === 'token' && subjects.some((path) => path.startsWith('/1.0/images/'));

type Known = { operation: Operation; heardAtMs: number };

export type Operations = {
  /** Applies an operation from an event. */
  hear(operation: Operation, nowMs: number): void;
  /** Applies a full list as of `requestedAtMs`. Running operations that are missing from it are removed. */
  replace(listed: readonly Operation[], askedAtMs: number, nowMs: number): void;
  /**
   * Returns running operations, newest first, followed by finished ones. Returns the same array until one
   * changes.
   */
  list(nowMs: number): Operation[];
};

/**
 * LXD's location for an operation that started before the server was clustered. It is also a valid member
 * name.
 */
const NOWHERE = 'none';

export function createOperations(isMember: (name: string) => boolean = () => false): Operations {
  const known = new Map<string, Known>();
  /**
   * IDs of finished operations that are no longer shown. LXD 6 lists bulk operations for a day after they
   * end.
   */
  const over = new Set<string>();
  let listed: Operation[] = [];

  const take = (told: Operation, heardAtMs: number): void => {
    if (over.has(told.id) || isImageToken(told)) return;
    const was = known.get(told.id)?.operation;
    const nowhere = told.location === NOWHERE && !isMember(NOWHERE);
    const operation = {
      ...told,
      // On LXD 5.0, only events include the project.
      ...(was?.project !== undefined && { project: was.project }),
      location: nowhere ? '' : told.location,
      // The member's clock may be ahead.
      createdAtMs: was?.createdAtMs ?? notAfter(heardAtMs, told.createdAtMs),
      updatedAtMs: notAfter(heardAtMs, told.updatedAtMs),
    };
    if (was !== undefined && !follows(was, operation)) return;
    known.set(operation.id, { operation, heardAtMs });
  };
  const expired = ({ operation, heardAtMs }: Known, nowMs: number): boolean =>
    isFinal(operation) &&
    nowMs - heardAtMs > (operation.status_code === 400 ? FAILED_KEPT_MS : ENDED_KEPT_MS);

  return {
    hear: take,
    replace(list, askedAtMs, nowMs) {
      const ids = new Set(list.map(({ id }) => id));
      for (const [id, { operation, heardAtMs }] of known) {
        if (!ids.has(id) && !isFinal(operation) && heardAtMs <= askedAtMs) known.delete(id);
      }
      for (const id of over) if (!ids.has(id)) over.delete(id);
      for (const operation of list) {
        const endedLongAgo = isFinal(operation) && nowMs - (operation.updatedAtMs ?? nowMs) > FAILED_KEPT_MS;
        if (endedLongAgo && !known.has(operation.id)) over.add(operation.id);
        take(operation, nowMs);
      }
    },
    list(nowMs) {
      for (const [id, entry] of known) {
        if (!expired(entry, nowMs)) continue;
        known.delete(id);
        over.add(id);
      }
      const now = [...known.values()]
        .map(({ operation }) => operation)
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
function follows(was: Operation, next: Operation): boolean {
  if (isFinal(was)) return false;
  if (isFinal(next)) return true;
  return (next.updatedAtMs ?? 0) >= (was.updatedAtMs ?? 0) && !alike(was, next);
}

const alike = (a: Operation, b: Operation): boolean => JSON.stringify(a) === JSON.stringify(b);
