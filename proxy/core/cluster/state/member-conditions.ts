/**
 * Adds `unavailable` and `evacuatedAtShutdown` to the members of a snapshot. History stores members,
 * so these fields appear at `?at=` and survive a restart.
 */

import { isReadable } from '#core/domain/members/member-status.ts';
import { jsonEqual } from '#core/domain/members/same-listing.ts';
import { resourceKey } from '#core/domain/resources/unavailable.ts';
import type { ResourceRef } from '#core/lxd/read/availability.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
import { MAX_DEPENDENT_INSTANCES, type UnavailableResource } from '#core/wire/unavailable.ts';
import type { MemberDetails } from './member-details.ts';

/** A daemon that evacuates itself at shutdown exits right after the evacuation. */
const SHUTDOWN_WINDOW_MS = 120_000;
/** Healthy members are checked rarely, so the start of a failure is known only after a recent check. */
const RECENT_CHECK_MS = 20_000;

/** The result of checking one kind of resource on a member. `unchecked` lists those whose request failed. */
export type AvailabilityResult = {
  kind: ResourceRef['kind'];
  unavailable: readonly ResourceRef[];
  unchecked: readonly ResourceRef[];
};

export type MemberConditions = {
  /** `events` are those received since the previous call. */
  apply(snapshot: ClusterSnapshot, events: readonly LifecycleEvent[]): ClusterSnapshot;
  /** Returns true if the result changed the member's state. */
  update(url: string, result: AvailabilityResult, nowMs: number): boolean;
};

type Tracked = {
  unavailable: UnavailableResource[] | undefined;
  /** When this process last checked each kind of resource in full. */
  checkedAtMs: Map<ResourceRef['kind'], number>;
  evacuatedAtShutdown: true | undefined;
  /** An evacuation without a requestor, with the daemon's process ID before it. */
  unrequested?: { atMs: number; pid: number | null | undefined } | undefined;
  /** Memoizes the result, because several consumers compare members by reference. */
  last?: { input: Member; output: Member };
};

const track = (stored?: Member): Tracked => ({
  unavailable: stored?.unavailable?.map(markStale),
  checkedAtMs: new Map(),
  evacuatedAtShutdown: stored?.evacuatedAtShutdown,
});

const markStale = (resource: UnavailableResource): UnavailableResource => ({ ...resource, stale: true });

/** `stored` are the members as history last recorded them. */
export function createMemberConditions(
  stored: readonly Member[],
  details: Pick<MemberDetails, 'instances' | 'serverOf' | 'setUnavailablePools'>,
): MemberConditions {
  /** Keyed by member URL, which does not change when the member is renamed. */
  const tracked = new Map(stored.map((member) => [member.url, track(member)]));

  const setUnavailable = (entry: Tracked, list: UnavailableResource[]): boolean => {
    if (jsonEqual(entry.unavailable ?? [], list)) return false;
    entry.unavailable = list.length === 0 ? undefined : list;
    return true;
  };

  const refresh = (resource: UnavailableResource, member: Member, { rings: slowPolls }: ClusterSnapshot) => {
    // The server lists the instances of an unreachable member without their devices.
    if (!isReadable(member)) return markStale(resource);
    if (slowPolls.instances.status === 'refused') return { ...resource, instances: null };
    if (details.instances.list() === null) return resource;
    return { ...resource, instances: dependentsOf(resource, details.instances.on(member.server_name)) };
  };

  const withConditions = (member: Member, snapshot: ClusterSnapshot, isUnrequested: boolean): Member => {
    const entry = tracked.getOrInsertComputed(member.url, () => track());
    const server = details.serverOf(member.url);
    if (isUnrequested) entry.unrequested = { atMs: snapshot.observedAtMs, pid: server.value?.server_pid };
    detectShutdown(entry, member, server.value?.server_pid, snapshot.observedAtMs);
    if (entry.unavailable !== undefined)
      setUnavailable(
        entry,
        entry.unavailable.map((resource) => refresh(resource, member, snapshot)),
      );

    const { unavailable, evacuatedAtShutdown, last } = entry;
    if (
      last?.input === member &&
      last.output.unavailable === unavailable &&
      last.output.evacuatedAtShutdown === evacuatedAtShutdown
    )
      return last.output;
    const output = { ...member };
    // Only a member that was restored from history already has these fields.
    if (output.unavailable !== undefined) delete output.unavailable;
    if (output.evacuatedAtShutdown !== undefined) delete output.evacuatedAtShutdown;
    if (output.awaitsCheck !== undefined) delete output.awaitsCheck;
    if (unavailable !== undefined) output.unavailable = unavailable;
    if (evacuatedAtShutdown !== undefined) output.evacuatedAtShutdown = evacuatedAtShutdown;
    entry.last = { input: member, output };
    return output;
  };

  return {
    apply(snapshot, events) {
      const unrequested = new Set(
        snapshot.cluster.product === 'incus'
          ? events.filter(isUnrequestedEvacuation).map(({ subject }) => subject)
          : [],
      );
      const members = snapshot.members.map((member) =>
        withConditions(member, snapshot, unrequested.has(member.server_name)),
      );
      if (tracked.size > members.length) {
        const urls = new Set(members.map(({ url }) => url));
        for (const url of tracked.keys()) if (!urls.has(url)) tracked.delete(url);
      }
      return { ...snapshot, members };
    },
    update(url, { kind, unavailable, unchecked }, nowMs) {
      const entry = tracked.get(url);
      if (entry === undefined) return false;
      const before = new Map(entry.unavailable?.map((resource) => [resourceKey(resource), resource]));
      const start = {
        atMs: nowMs,
        witnessed: nowMs - (entry.checkedAtMs.get(kind) ?? -Infinity) <= RECENT_CHECK_MS,
      };
      if (unchecked.length === 0) entry.checkedAtMs.set(kind, nowMs);
      const list = [
        ...[...before.values()].filter((resource) => resource.kind !== kind),
        ...unchecked.flatMap((ref) => before.get(resourceKey(ref)) ?? []).map(markStale),
        ...unavailable.map((ref) => {
          const { since = start, instances = null } = before.get(resourceKey(ref)) ?? {};
          return { ...ref, since, instances };
        }),
      ];
      if (kind === 'pool')
        details.setUnavailablePools(
          url,
          list.filter((each) => each.kind === kind).map(({ name }) => name),
        );
      return setUnavailable(
        entry,
        list.toSorted((a, b) => resourceKey(a).localeCompare(resourceKey(b))),
      );
    },
  };
}

function dependentsOf(
  { kind, name, project }: ResourceRef,
  instances: readonly Instance[],
): UnavailableResource['instances'] {
  const dependents = instances.filter(
    (instance) =>
      (kind === 'pool' ? instance.pools : instance.networks)?.includes(name) === true &&
      (project === undefined || project === instance.project),
  );
  return {
    count: dependents.length,
    names: dependents
      .slice(0, MAX_DEPENDENT_INSTANCES)
      .map((instance) => ({ project: instance.project, name: instance.name })),
  };
}

const isUnrequestedEvacuation = ({ action, requestor }: LifecycleEvent): boolean =>
  action === 'cluster-member-evacuated' && requestor === null;

/**
 * With `core.shutdown_action=evacuate`, Incus 7 sends `cluster-member-evacuated` without a requestor and then
 * exits. Both must be observed, because restricted certificates cannot read that option.
 */
function detectShutdown(entry: Tracked, member: Member, pid: number | null | undefined, nowMs: number): void {
  if (member.status !== 'Evacuated') entry.evacuatedAtShutdown = undefined;
  if (entry.unrequested === undefined) return;
  const hasExited = member.probe.state === 'silent' || pid !== entry.unrequested.pid;
  if (hasExited && member.status === 'Evacuated') entry.evacuatedAtShutdown = true;
  if (entry.evacuatedAtShutdown || nowMs - entry.unrequested.atMs > SHUTDOWN_WINDOW_MS)
    entry.unrequested = undefined;
}
