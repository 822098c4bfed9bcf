/** Compares the instance lists of two times. */

import { describeGrant } from '~domain/access/grant.ts';
import { SHORT_LIFE_MS } from '~domain/activity/limits.ts';
import { storedSettingsOf, netDifferences, differencesOf } from '~domain/edits/differences.ts';
import { areInstancesLive, isFresh } from '~domain/freshness.ts';
import { isWatched } from '~domain/instances/instance-watch.ts';
import { UNKNOWN, instanceId, isRunningStatus } from '~domain/instances/instance.ts';
import type { InstancesResponse } from '~wire/detail.ts';
import type { Difference, LifecycleEvent } from '~wire/event.ts';
import type { Instance } from '~wire/instance.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { findingsOf } from '#web/core/components/instances/findings.ts';
import { shownStatus, toRows } from '#web/core/components/instances/instance-rows.ts';
import { compareNatural } from '#web/lib/text/natural.ts';
import type { SnapshotAtTime } from './compare.ts';

export type InstancesAtTime = SnapshotAtTime & { list: InstancesResponse };

/** In display order, with the losses first. */
export const CHANGE_KINDS = [
  'stopped',
  'disappeared',
  'status',
  'moved',
  'restarted',
  'started',
  'appeared',
  'renamed',
  'short-lived',
] as const;
export type InstanceChangeKind = (typeof CHANGE_KINDS)[number];

/** `before` or `after` is null if the instance did not exist then. `latest` is the later one that exists. */
export type InstanceChange = {
  kind: InstanceChangeKind;
  before: Instance | null;
  after: Instance | null;
  latest: Instance;
};

export type InstanceEdit = { instance: Instance; differences: Difference[] };

export type InstanceComparison =
  | { state: 'unreadable'; side: 'before' | 'after' | 'both' }
  /** `partial`: one list may lack instances that existed, so their absence is not reported. */
  | { state: 'complete' | 'partial'; changes: InstanceChange[]; edits: InstanceEdit[] };

/** `events` are the edits between the two times, oldest first. */
export function compareInstanceLists(
  before: InstancesAtTime,
  after: InstancesAtTime,
  events: readonly LifecycleEvent[] = [],
): InstanceComparison {
  // A data gap starts at the last successful poll, which can precede the fault. Accept that data as the baseline
  // while it is fresh. Reject it for the later time, because it would hide changes during the gap.
  const hasBaseline =
    !isInGap(before) || isFresh(before.snapshot.parts.members, before.snapshot, timeOf(before));
  const earlier = hasBaseline ? currentList(before) : null;
  const later = isInGap(after) ? null : currentList(after);
  if (earlier === null) return { state: 'unreadable', side: later === null ? 'both' : 'before' };
  if (later === null) return { state: 'unreadable', side: 'after' };

  const hasSameAccess = !grantsDiffer(before.snapshot, after.snapshot);
  const isComplete = ({ list }: InstancesAtTime): boolean => hasSameAccess && list.part.failure === null;
  const { pairs, gone } = pairUp(earlier, later, timeOf(before));
  const renamedMembers = memberRenames(before.snapshot, after.snapshot);
  const changes: InstanceChange[] = [];
  for (const latest of later) {
    const old = pairs.get(latest) ?? null;
    if (old === null && !isComplete(before)) continue;
    const kind = old === null ? 'appeared' : kindOf(old, latest, renamedMembers);
    if (kind !== null) changes.push({ kind, before: old, after: latest, latest });
  }
  if (isComplete(after))
    for (const latest of gone) changes.push({ kind: 'disappeared', before: latest, after: null, latest });
  return {
    state: [before, after].every(isComplete) ? 'complete' : 'partial',
    changes: withShortLived(changes, timeOf(before), timeOf(after)).toSorted((a, b) =>
      compareNatural(instanceId(a.latest), instanceId(b.latest)),
    ),
    edits: editsOf(pairs, events),
  };
}

/** Only a live list says which instances are watched. */
const isImportant = (instance: Instance): boolean => instance.watched ?? isWatched(instance);

/** A few new instances are worth their names. */
const MIN_SHORT_LIVED = 4;

/** A list shows only an instance's age, so one that is in a single list counts as short-lived while it is new. */
function withShortLived(changes: InstanceChange[], beforeMs: number, afterMs: number): InstanceChange[] {
  const isShortLived = ({ before, after, latest }: InstanceChange): boolean =>
    (before === null || after === null) &&
    // Setup's defaults watch every instance, so only its own settings show that it is meant to stay.
    !isWatched(latest) &&
    latest.createdAtMs !== null &&
    (after === null ? beforeMs : afterMs) - latest.createdAtMs <= SHORT_LIFE_MS;
  if (changes.filter(isShortLived).length < MIN_SHORT_LIVED) return changes;
  return changes.map((change) => (isShortLived(change) ? { ...change, kind: 'short-lived' } : change));
}

/** The lists have the limits, even if an event was missed. The events have the other keys. */
function editsOf(pairs: ReadonlyMap<Instance, Instance>, events: readonly LifecycleEvent[]): InstanceEdit[] {
  const byInstance = Map.groupBy(events, ({ project, subject }) =>
    instanceId({ project: project ?? 'default', name: subject }),
  );
  const edits = [...pairs].flatMap(([instance, old]) => {
    // Another instance has taken the name.
    if (old.createdAtMs !== instance.createdAtMs) return [];
    const [earlier, later] = [storedSettingsOf(old), storedSettingsOf(instance)];
    const own = [...new Set([old, instance].map(instanceId))].flatMap((id) => byInstance.get(id) ?? []);
    const others = netDifferences(own.flatMap(({ edit }) => edit?.differences ?? [])).filter(
      ({ key }) => !Object.hasOwn({ ...earlier, ...later }, key),
    );
    const differences = [...differencesOf(earlier, later), ...others];
    return differences.length === 0 ? [] : { instance, differences };
  });
  return edits.toSorted(
    (a, b) =>
      Number(isImportant(b.instance)) - Number(isImportant(a.instance)) ||
      compareNatural(instanceId(a.instance), instanceId(b.instance)),
  );
}

export const timeOf = ({ moment, snapshot }: SnapshotAtTime): number => moment?.atMs ?? snapshot.observedAtMs;

const isInGap = ({ moment }: SnapshotAtTime): boolean => moment?.state === 'blind';

/** Returns the instances with the status that their table shows, or null if they were not read at this time. */
function currentList(side: InstancesAtTime): Instance[] | null {
  const { list, snapshot, briefing } = side;
  // A failed poll leaves the last list in place.
  const isRead = list.part.status === 'ok';
  if (!isRead || list.value === null || !areInstancesLive(snapshot.rings.instances, timeOf(side)))
    return null;
  // During an election, every instance would otherwise be listed as changed, and hide those of the failed member.
  const findings = { ...findingsOf(snapshot, briefing, list.part, timeOf(side)), isListCurrent: true };
  return toRows(list.value, [], findings).map((row) => ({
    ...row,
    status: shownStatus(row),
  }));
}

/** The server omits the projects that Rollcall may not read, without an error. */
const grantsDiffer = ({ trust: a }: ClusterSnapshot, { trust: b }: ClusterSnapshot): boolean =>
  a.grant !== null && b.grant !== null && describeGrant(a.grant) !== describeGrant(b.grant);

/** Maps each later instance to its earlier reading. Renames go first, because an old name can be used again. */
function pairUp(
  earlier: readonly Instance[],
  later: readonly Instance[],
  sinceMs: number,
): { pairs: Map<Instance, Instance>; gone: Instance[] } {
  const unpaired = new Map(earlier.map((each) => [instanceId(each), each]));
  const pairs = new Map<Instance, Instance>();
  const pair = (instance: Instance, id: string): void => {
    const old = unpaired.get(id);
    if (old === undefined || pairs.has(instance)) return;
    pairs.set(instance, old);
    unpaired.delete(id);
  };
  for (const each of later)
    if (each.formerly !== undefined && each.formerly.atMs > sinceMs) pair(each, instanceId(each.formerly));
  for (const each of later) pair(each, instanceId(each));
  return { pairs, gone: [...unpaired.values()] };
}

/** Maps old names to new ones. The instances of a renamed member have not moved. */
function memberRenames(before: ClusterSnapshot, after: ClusterSnapshot): Map<string, string> {
  const byUrl = new Map(after.members.map(({ url, server_name }) => [url, server_name]));
  return new Map(before.members.map(({ url, server_name }) => [server_name, byUrl.get(url) ?? server_name]));
}

/** Returns the main change. An unknown status proves neither a stop nor a start. */
function kindOf(
  a: Instance,
  b: Instance,
  renamedMembers: ReadonlyMap<string, string>,
): InstanceChangeKind | null {
  const [wasRunning, isRunning] = [isRunningStatus(a.status), isRunningStatus(b.status)];
  if (wasRunning && isStopped(b)) return 'stopped';
  // An instance that was down with its member may turn out to have kept running.
  if (isStopped(a) && isRunning && (a.status === 'Stopped' || a.lastUsedAtMs !== b.lastUsedAtMs))
    return 'started';
  if (b.location !== a.location && b.location !== renamedMembers.get(a.location)) return 'moved';
  if (a.status !== b.status && ![a, b].every(wasLastSeenStopped)) return 'status';
  if (instanceId(a) !== instanceId(b)) return 'renamed';
  const hasNewStart = a.lastUsedAtMs !== null && b.lastUsedAtMs !== null && b.lastUsedAtMs > a.lastUsedAtMs;
  return wasRunning && isRunning && hasNewStart ? 'restarted' : null;
}

const isStopped = ({ status }: Instance): boolean => status === 'Stopped' || status === 'Down';

/** A stopped instance loses nothing when its member becomes unreachable. */
const wasLastSeenStopped = ({ status, lastKnown }: Instance): boolean =>
  (status === UNKNOWN ? lastKnown?.status : status) === 'Stopped';
