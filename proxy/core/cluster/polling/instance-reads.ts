/** Reads instances in a way that survives a hung one, which blocks every list that includes its state. */

import { UNKNOWN, instanceId, isRunningStatus } from '#core/domain/instances/instance.ts';
import { asUnknown, unreachableSinceMs } from '#core/domain/instances/unknown-instances.ts';
import { hasNoRoute } from '#core/domain/members/member-status.ts';
import { withLocation } from '#core/domain/members/standalone.ts';
import { waitsUnprobed } from '#core/domain/members/upgrade.ts';
import type { GetOptions, LxdClient } from '#core/lxd/client.ts';
import type { Endpoints } from '#core/lxd/endpoints.ts';
import { fetchSnapshotNames } from '#core/lxd/read/inspection.ts';
import { fetchAllInstances, fetchInstance, fetchInstanceNames } from '#core/lxd/read/instances.ts';
import { isGone } from '#core/lxd/read/omissions.ts';
import { NO_PROJECTS } from '#core/lxd/read/projects.ts';
import type { ReadResult } from '#core/lxd/read/read.ts';
import type { UserKeys } from '#core/lxd/user-keys.ts';
import type { Clock } from '#core/util/clock.ts';
import { err, ok } from '#core/util/result.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { ClusterSnapshot, Failure } from '#core/wire/snapshot.ts';
import type { Instances } from '../state/instances.ts';
import { trackHiddenKeys } from './hidden-keys.ts';
import { type CheckedList, type Omissions, trackOmissions } from './omitted-instances.ts';

/** A list that takes this long, and three times as long as the previous one, may be blocked. */
const STALL_MS = 5000;
const READ_DEADLINE_MS = 8000;
const MAX_SINGLE_READS = 500;
const CONCURRENT_READS = 4;

export type InstanceReadsDeps = {
  client: LxdClient;
  endpoints: Pick<Endpoints, 'originFor'>;
  instances: Instances;
  isWatched(instance: Instance): boolean;
  userKeys?: (() => UserKeys) | undefined;
  snapshot(): ClusterSnapshot;
  extensions(): ReadonlySet<string> | null;
  request<T>(
    fetch: (origin: string, options: GetOptions) => ReadResult<T>,
    deadlineMs?: number,
    origins?: string[],
  ): ReadResult<T>;
  clock: Clock;
  signal: AbortSignal;
};

export type InstanceReads = {
  /** A hung instance is returned as last read, with the status Error and `unresponsive`. */
  one(instance: InstanceRef): ReadResult<Instance>;
  all(): ReadResult<CheckedList>;
  onEvent: Omissions['onEvent'];
};

const isStall = ({ kind }: Failure): boolean => kind === 'blocked' || kind === 'timeout';

/**
 * A load balancer can pass a read to a member that waits for an upgrade, and the control request to an outdated one,
 * which serves. The stall then says nothing about the instance.
 */
const mayReachWaitingMember = ({ members }: ClusterSnapshot): boolean =>
  members.every(({ probe }) => hasNoRoute(probe)) &&
  members.some(waitsUnprobed) &&
  members.some((each) => each.status === 'Blocked' && !waitsUnprobed(each));

export function createInstanceReads(deps: InstanceReadsDeps): InstanceReads {
  const { client, instances, snapshot, request, clock, signal } = deps;
  const hiddenKeys = trackHiddenKeys(deps);
  let listMs = 0;

  /** The other members do not forward a request to one that they list as Offline, even if it responds. */
  const originsFor = (ref: InstanceRef): string[] | undefined => {
    const location = instances.lastReading(ref)?.location;
    const host = snapshot().members.find(({ server_name }) => server_name === location);
    const origin =
      host?.status === 'Offline' && host.probe.state === 'answering' ? deps.endpoints.originFor(host) : null;
    return origin === null ? undefined : [origin];
  };

  /** This request takes the same path to the instance's member, but does not need the instance's process. */
  const reachMember = (ref: InstanceRef): ReadResult<unknown> =>
    request(
      (origin, options) => fetchSnapshotNames(client, origin, ref, options),
      READ_DEADLINE_MS / 4,
      originsFor(ref),
    );

  const one = async (ref: InstanceRef, origins?: string[]): ReadResult<Instance> => {
    const response = await request(
      (origin, options) =>
        hiddenKeys.one(fetchInstance(client, origin, ref, options, deps.userKeys?.()), options),
      READ_DEADLINE_MS,
      originsFor(ref) ?? origins,
    );
    if (response.ok) {
      // LXD 6 also reports Error if it cannot reach the instance's member.
      const control = response.value.value.status === 'Error' ? await reachMember(ref) : response;
      if (!control.ok && (isStall(control.error) || control.error.kind === 'lxd-error')) return control;
      return ok({ ...response.value, value: withLocation(response.value.value, snapshot()) });
    }
    const last =
      isStall(response.error) && instances.lastKnown().find((each) => instanceId(each) === instanceId(ref));
    if (!last || (!last.unresponsive && mayReachWaitingMember(snapshot()))) return response;
    const control = await reachMember(ref);
    if (!control.ok) return response;
    const { lastKnown: _lastKnown, ...configuration } = last;
    return ok({ ...control.value, value: { ...configuration, status: 'Error', unresponsive: true } });
  };

  /** Returns null if the result cannot replace the list. The instances that were read are updated anyway. */
  const oneByOne = async (isNeeded: () => boolean): Promise<Awaited<ReadResult<Instance[]>> | null> => {
    const names = await request(
      (origin, options) => fetchInstanceNames(client, origin, options),
      READ_DEADLINE_MS,
    );
    if (!names.ok) return null;
    const known = new Map(instances.lastKnown().map((each) => [instanceId(each), each]));
    const isVm = (ref: InstanceRef): number => Number(known.get(instanceId(ref))?.type === 'virtual-machine');
    const queue = names.value.value
      .toSorted((a, b) => isVm(b) - isVm(a))
      .slice(0, MAX_SINGLE_READS)
      .values();
    const result = { ...names.value, value: new Array<Instance>() };
    let hasRead = false;
    const readQueued = async (): Promise<void> => {
      for (const ref of queue) {
        if (signal.aborted || !isNeeded()) return;
        const [last, readAtMs] = [known.get(instanceId(ref)), clock.nowMs()];
        const host = snapshot().members.find(({ server_name }) => server_name === last?.location);
        const response = host && unreachableSinceMs(host) !== null ? null : await one(ref);
        if (signal.aborted) return;
        if (response?.ok) {
          hasRead = true;
          instances.put(response.value.value, readAtMs);
          result.value.push(response.value.value);
        } else if (response?.error.kind === 'not-found') continue;
        else if (last) result.value.push(asUnknown(last, instances.readAtMs(ref)));
        else result.leftOut ??= { kind: 'blocked', message: `instance ${instanceId(ref)} could not be read` };
      }
    };
    await Promise.all(Array.from({ length: CONCURRENT_READS }, readQueued));
    return hasRead && isNeeded() && names.value.value.length <= MAX_SINGLE_READS ? ok(result) : null;
  };

  /** A list also stops waiting for a hung instance if that leaves its member, so only its own response ends the hang. */
  const withHangs = async (listed: Instance[]): Promise<Instance[]> => {
    let result = listed;
    for (const hung of instances.lastKnown().filter(({ unresponsive }) => unresponsive)) {
      const index = listed.findIndex(({ name, project }) => name === hung.name && project === hung.project);
      const instance = listed[index];
      if (!instance || !isRunningStatus(instance.status) || instance.lastUsedAtMs !== hung.lastUsedAtMs)
        continue;
      const response = await one(instance);
      if (!response.ok || response.value.value.unresponsive)
        result = result.with(index, { ...instance, status: 'Error', unresponsive: true });
    }
    return result;
  };

  const list = async (): ReadResult<Instance[]> => {
    const stall = Promise.withResolvers<null>();
    const cancel = clock.setTimeout(() => stall.resolve(null), Math.max(STALL_MS, 3 * listMs));
    let isListed = false;
    const listing = request((origin, options) =>
      hiddenKeys.all(fetchAllInstances(client, origin, options, deps.userKeys?.()), options),
    ).then(async (response) => {
      if (!response.ok) return response;
      [isListed, listMs] = [true, Math.min(response.value.ms, 2 * listMs + STALL_MS / 5)];
      return ok({ ...response.value, value: await withHangs(response.value.value) });
    });
    const early = await Promise.race([listing, stall.promise]);
    cancel();
    const mayHelp =
      early === null || (!early.ok && (isStall(early.error) || early.error.kind === 'lxd-error'));
    if (!mayHelp || snapshot().parts.members.status !== 'ok') return listing;
    const fallback = oneByOne(() => !isListed).then((result) => result ?? listing);
    return Promise.race([fallback, listing.then((response) => (response.ok ? response : fallback))]);
  };

  /** An empty list of projects looks like a denial, which an instance that is still readable disproves. */
  const recheckDenial = async (denial: Failure): ReadResult<Instance[]> => {
    const known = instances.lastKnown();
    const witness = known.find(({ status }) => status !== UNKNOWN) ?? known[0];
    if (witness === undefined || snapshot().rings.instances.status === 'refused') return err(denial);
    const response = await one(witness);
    if (response.ok) return ok({ ...response.value, value: [response.value.value] });
    return isGone(response.error) ? err(denial) : response;
  };

  const omissions = trackOmissions({ ...deps, read: (ref, origin) => one(ref, [origin]) });

  return {
    one,
    onEvent: omissions.onEvent,
    async all() {
      const requestedAtMs = clock.nowMs();
      const listing = await list();
      const response =
        !listing.ok && listing.error === NO_PROJECTS ? await recheckDenial(listing.error) : listing;
      return response.ok ? ok(await omissions.check(response.value, requestedAtMs)) : response;
    },
  };
}
