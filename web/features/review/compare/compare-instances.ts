/** Compares the instance lists of two times. */

import { describeGrant } from '~domain/access/grant.ts';
import { areInstancesLive, isFresh } from '~domain/freshness.ts';
import { UNKNOWN, instanceId, isRunningStatus } from '~domain/instances/instance.ts';
import type { InstancesResponse } from '~wire/detail.ts';
import type { Instance } from '~wire/instance.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { findingsOf } from '../../../core/components/instances/findings.ts';
import { shownStatus, toRows } from '../../../core/components/instances/instance-rows.ts';
import { compareNatural } from '../../../lib/text/natural.ts';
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
] as const;
export type InstanceChangeKind = (typeof CHANGE_KINDS)[number];

/** `before` or `after` is null if the instance did not exist then. `latest` is the later one that exists. */
export type InstanceChange = {
  kind: InstanceChangeKind;
  before: Instance | null;
  after: Instance | null;
  latest: Instance;
};

export type InstanceComparison =
  | { state: 'unreadable'; side: 'before' | 'after' | 'both' }
  /** `partial`: one list may lack instances that existed, so their absence is not reported. */
  | { state: 'complete' | 'partial'; changes: InstanceChange[] };

export function compareInstanceLists(before: InstancesAtTime, after: InstancesAtTime): InstanceComparison {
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
    changes: changes.toSorted((a, b) => compareNatural(instanceId(a.latest), instanceId(b.latest))),
  };
}

const timeOf = ({ moment, snapshot }: SnapshotAtTime): number => moment?.atMs ?? snapshot.observedAtMs;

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
