/** Several sources log the same fact. Lists for people show it once, while the API and exports keep them all. */

import type { Change, ChangeKind } from '#core/wire/change.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import { withoutEchoes } from '../edits/echoes.ts';
import { STOP_EVENTS, instanceOf } from '../instances/instance-events.ts';
import { qualifiedName } from '../instances/instance-name.ts';
import { hasRequestor } from '../instances/instance-requests.ts';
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

/** Leaves one change for the start of each outage and one for its end, which also names a restart. */
function foldOutages<T extends Change>(changes: readonly T[], waiting: readonly string[]): T[] {
  const replacements = new Map<T, T[]>();
  const oldestFirst = changes.toReversed().toSorted((a, b) => a.atMs - b.atMs);
  for (const [name, own] of Map.groupBy(oldestFirst, ({ member }) => member)) {
    const latest = own.findLast(({ kind }) => kind === 'answering');
    if (latest !== undefined && isFailure(latest) && name !== null && waiting.includes(name))
      replacements.set(latest, [{ ...latest, after: 'waiting' }]);
    for (const change of own) {
      const { kind, sinceMs } = change;
      if (kind === 'status' && isExplained(change, own)) replacements.set(change, []);
      if ((kind !== 'reboot' && kind !== 'daemon-restart') || sinceMs !== null) continue;
      // The uptime and the probe result are published in either order.
      const probe = own.findLast(
        (each) => each.kind === 'answering' && each.atMs <= change.atMs + SAME_MOMENT_MS,
      );
      if (probe !== undefined && isReturn(probe) && isNear(probe, change) && !replacements.has(probe))
        replacements.set(probe, [{ ...probe, kind }]).set(change, []);
    }
  }
  return changes.flatMap((change) => replacements.get(change) ?? change);
}

/** Returns one entry for each stop or start of an instance or a member. `waiting` names the members that wait for an upgrade. */
export function distinctActivity<C extends Change, E extends LifecycleEvent>(
  changes: readonly C[],
  events: readonly E[],
  waiting: readonly string[] = [],
): { changes: C[]; events: E[] } {
  const repeated = new Set<Change | LifecycleEvent>();
  const byInstance = Map.groupBy(
    events
      .filter(({ action }) => STOP_EVENTS.has(action) || action === 'instance-started')
      .toSorted((a, b) => a.atMs - b.atMs),
    (event) => {
      const instance = instanceOf(event);
      return instance && qualifiedName(instance);
    },
  );
  for (const own of byInstance.values()) {
    for (const [index, event] of own.entries()) {
      const next = own[index + 1];
      if (next === undefined || next.atMs - event.atMs > SAME_MOMENT_MS) continue;
      // One stop can send two events, of which only one has the requestor.
      if (STOP_EVENTS.has(event.action) && STOP_EVENTS.has(next.action))
        repeated.add(hasRequestor(event) ? next : event);
    }
  }
  for (const change of changes.filter(({ kind }) => kind === 'instance-problem')) {
    const event = byInstance
      .get(change.before)
      ?.findLast((each) => each.atMs <= change.atMs && !repeated.has(each));
    if (event === undefined || change.atMs - event.atMs > CONFIRMATION_MS) continue;
    const isStop = STOP_EVENTS.has(event.action);
    if (!isStop && change.after === INSTANCE_PROBLEM_PHASES.ended) repeated.add(change);
    if (isStop && change.after === INSTANCE_PROBLEM_PHASES.stopped) {
      if (!hasRequestor(event) && event.maintenanceOf === undefined) repeated.add(event);
    }
  }
  return {
    changes: foldOutages(
      distinctChanges(changes).filter((change) => change.kind !== 'message' && !repeated.has(change)),
      waiting,
    ),
    events: withoutEchoes(events).filter((event) => !repeated.has(event)),
  };
}
