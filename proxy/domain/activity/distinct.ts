/** Several sources log the same fact. Lists for people show it once, while the API and exports keep them all. */
import type { Change, ChangeKind } from '../../wire/change.ts';
import type { LifecycleEvent } from '../../wire/event.ts';
import { STOP_EVENTS, instanceOf } from '../instances/instance-events.ts';
import { qualifiedName } from '../instances/instance-name.ts';
import { hasRequestor } from '../instances/instance-requests.ts';
import { formatDuration } from '../text/duration.ts';
import { MINUTE_MS, SECOND_MS } from '../time.ts';
import { INSTANCE_PROBLEM_PHASES, PROBLEM_CHANGES } from './problem-changes.ts';

const SAME_MOMENT_MS = 2 * SECOND_MS;
/** How long a poll or a heartbeat can take to confirm what an event or a probe has shown. */
const CONFIRMATION_MS = MINUTE_MS;

const HEALTH_CHANGES: ReadonlySet<ChangeKind> = new Set(['answering', 'status', ...PROBLEM_CHANGES]);

const isMinorVerdict = ({ kind, before, after }: Change): boolean =>
  kind === 'verdict' && [before, after].every((level) => level === 'ok' || level === 'degraded');

/** Omits the state of Rollcall's own requests, and a cluster status that only repeats another change. */
export function distinctChanges<T extends Change>(changes: readonly T[]): T[] {
  const causes = changes.filter(({ kind }) => HEALTH_CHANGES.has(kind));
  const isRepetition = (change: T): boolean =>
    isMinorVerdict(change) && causes.some(({ atMs }) => Math.abs(change.atMs - atMs) <= SAME_MOMENT_MS);
  return changes.filter((change) => change.kind !== 'part' && !isRepetition(change));
}

const confirms = (status: Change, probe: Change): boolean =>
  probe.kind === 'answering' &&
  (probe.after === 'answering' ? status.before : status.after) === 'Offline' &&
  (probe.sinceMs ?? status.sinceMs) === null &&
  status.atMs - probe.atMs <= CONFIRMATION_MS;

/** Turns the server's status into a note on the probe result that it confirms. */
function foldStatuses<T extends Change>(changes: readonly T[]): T[] {
  const replacements = new Map<T, T[]>();
  const latest = new Map<string | null, T>();
  for (const change of changes.toSorted((a, b) => a.atMs - b.atMs)) {
    if (change.kind !== 'status' && change.kind !== 'answering') continue;
    const probe = latest.get(change.member);
    latest.set(change.member, change);
    if (probe === undefined || !confirms(change, probe)) continue;
    const reported = `reported ${change.after} after ${formatDuration(change.atMs - probe.atMs)}`;
    const note = probe.note === null ? reported : `${reported}; ${probe.note}`;
    replacements.set(probe, [{ ...probe, note }]).set(change, []);
  }
  return changes.flatMap((change) => replacements.get(change) ?? change);
}

/** Returns one entry for each stop or start of an instance or a member. */
export function distinctActivity<C extends Change, E extends LifecycleEvent>(
  changes: readonly C[],
  events: readonly E[],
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
    changes: foldStatuses(distinctChanges(changes).filter((change) => !repeated.has(change))),
    events: events.filter((event) => !repeated.has(event)),
  };
}
