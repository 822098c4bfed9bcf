/** Several sources log the same fact. Lists for people show it once, while the API and exports keep them all. */

import type { Change, ChangeKind } from '#core/wire/change.ts';
import { shapeOf } from '../members/member-status.ts';
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../time.ts';
import { INSTANCE_PROBLEM_PHASES, PROBLEM_CHANGES } from './problem-changes.ts';

const SAME_MOMENT_MS = 2 * SECOND_MS;
/** How long a poll or a heartbeat can take to confirm what an event or a probe has shown. */
const CONFIRMATION_MS = MINUTE_MS;

const HEALTH_CHANGES: ReadonlySet<ChangeKind> = new Set([
  'answering',
  'status',
  'healing',
  ...PROBLEM_CHANGES,
]);

const isMinorVerdict = ({ kind, before, after }: Change): boolean =>
  kind === 'verdict' && [before, after].every((level) => level === 'ok' || level === 'degraded');

/** Omits the state of Rollcall's own requests, and a cluster status that only repeats another change. */
export function distinctChanges<T extends Change>(changes: readonly T[]): T[] {
  const causes = changes.filter(({ kind }) => HEALTH_CHANGES.has(kind));
  const isRepetition = (change: T): boolean =>
    isMinorVerdict(change) && causes.some(({ atMs }) => Math.abs(change.atMs - atMs) <= SAME_MOMENT_MS);
  const verdicts = changes.filter(({ kind }) => kind === 'verdict').toSorted((a, b) => a.atMs - b.atMs);
  const repeated = new Set<T>();
  for (const [index, change] of verdicts.entries()) {
    const previous = verdicts[index - 1];
    // Otherwise, the last status in the list would be one that is over.
    const endsListed = change.after === 'ok' && previous !== undefined && !repeated.has(previous);
    if (isRepetition(change) && !endsListed) repeated.add(change);
  }
  return changes.filter((change) => change.kind !== 'part' && !repeated.has(change));
}

const isNear = (a: Change, b: Change): boolean => Math.abs(a.atMs - b.atMs) <= CONFIRMATION_MS;
const isFailure = ({ kind, after }: Change): boolean => kind === 'answering' && after !== 'answering';
const isReturn = ({ kind, after }: Change): boolean => kind === 'answering' && after === 'answering';

/** Whether another change of the member already reports the same event. `own` is sorted oldest first. */
function isExplained(status: Change, own: readonly Change[]): boolean {
  const states = own.filter(({ kind }) => kind === 'status' || kind === 'answering');
  const index = states.indexOf(status);
  const [previous, next] = [states[index - 1], states[index + 1]];
  const neighbors = [previous, next].filter((each) => each !== undefined && isNear(each, status));
  // The server's offline threshold can be long, but an entry must not depend on rows that a read leaves out.
  if (status.after === 'Offline')
    return [previous, ...neighbors].some(
      (each) => each && isFailure(each) && status.atMs - each.atMs <= HOUR_MS,
    );
  if (status.before === 'Offline' && status.after === 'Online')
    return neighbors.some((each) => each && isReturn(each));
  return (
    [status.before, status.after].some((each) => shapeOf(each ?? '') === 'evacuated') &&
    own.some((each) => (each.kind === 'maintenance' || each.kind === 'healing') && isNear(each, status))
  );
}

/** The reboot or restart says more than the return of its member. `own` is sorted oldest first. */
function findReturn(restart: Change, own: readonly Change[]): Change | undefined {
  // The uptime and the probe result are published in either order.
  const probe = own.findLast(
    ({ kind, atMs }) => kind === 'answering' && atMs <= restart.atMs + SAME_MOMENT_MS,
  );
  return probe && isReturn(probe) && isNear(probe, restart) ? probe : undefined;
}

/**
 * Returns the changes that only repeat another record. `changes` are sorted oldest first, and `startsMs` has the times
 * at which each instance started.
 */
export function findRepetitions(
  changes: readonly Change[],
  startsMs: (instance: string) => readonly number[],
): Set<Change> {
  const distinct = new Set(distinctChanges(changes));
  const endsWithStart = ({ kind, before, after, atMs }: Change): boolean =>
    kind === 'instance-problem' &&
    after === INSTANCE_PROBLEM_PHASES.ended &&
    startsMs(before ?? '').some((startMs) => startMs <= atMs && atMs - startMs <= CONFIRMATION_MS);
  const repeated = new Set(
    changes.filter((each) => !distinct.has(each) || each.kind === 'message' || endsWithStart(each)),
  );
  for (const own of Map.groupBy(changes, ({ member }) => member).values())
    for (const change of own) {
      const { kind, sinceMs } = change;
      if (kind === 'status' && isExplained(change, own)) repeated.add(change);
      const isRestart = (kind === 'reboot' || kind === 'daemon-restart') && sinceMs === null;
      const probe = isRestart && findReturn(change, own);
      if (probe) repeated.add(probe);
    }
  return repeated;
}
