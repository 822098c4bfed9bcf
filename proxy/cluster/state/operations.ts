/** The operations of a cluster, put together from the list that is read now and then and the events in between. */
import { MAX_OPERATIONS, type Operation } from '../../wire/operation.ts';
import { compareOperations, isFinal } from '../../domain/operation.ts';

/** An operation that has ended stays for people to see how. */
const ENDED_KEPT_MS = 30_000;
const FAILED_KEPT_MS = 5 * 60_000;

/** Whoever has the secret of such a token may download an image for as long as it is listed: nothing is being done. */
const isImageToken = ({ class: kind, subjects }: Operation): boolean =>
  kind === 'token' && subjects.some((path) => path.startsWith('/1.0/images/'));

type Known = { operation: Operation; heardAtMs: number };

export type Operations = {
  /** An event: one operation is as it says. */
  hear(operation: Operation, nowMs: number): void;
  /** The whole list, as it was when it was asked for: what it does not have any more has ended unseen. */
  replace(listed: readonly Operation[], askedAtMs: number, nowMs: number): void;
  /** Those under way, latest first, then those that have ended; the same array for as long as nothing changes. */
  list(nowMs: number): Operation[];
};

/** LXD's word for the place of an operation that was begun before there was a cluster; a member may be called so, too. */
const NOWHERE = 'none';

/** `isMember`: whether the cluster has a member of this name. */
export function createOperations(isMember: (name: string) => boolean = () => false): Operations {
  const known = new Map<string, Known>();
  /** Those that have ended and were shown for long enough. LXD 6 lists bulk operations for a day after their end. */
  const over = new Set<string>();
  let listed: Operation[] = [];

  const take = (told: Operation, heardAtMs: number): void => {
    if (over.has(told.id) || isImageToken(told)) return;
    const was = known.get(told.id)?.operation;
    const nowhere = told.location === NOWHERE && !isMember(NOWHERE);
    const operation = {
      ...told,
      // On LXD 5.0 only events name the project.
      ...(was?.project !== undefined && { project: was.project }),
      location: nowhere ? '' : told.location,
      // The clock of its member may be ahead.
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
 * Whether `next` is news after `was`. Events of a short operation come in any order, so what has ended stays ended, and
 * an older state does not replace a newer one.
 */
function follows(was: Operation, next: Operation): boolean {
  if (isFinal(was)) return false;
  if (isFinal(next)) return true;
  return (next.updatedAtMs ?? 0) >= (was.updatedAtMs ?? 0) && !alike(was, next);
}

const alike = (a: Operation, b: Operation): boolean => JSON.stringify(a) === JSON.stringify(b);
