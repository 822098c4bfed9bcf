/**
 * Checks which storage pools and networks are unavailable on each member. They become unavailable when a
 * daemon starts, so members are checked when they return and only rarely otherwise. Checks run one at a time,
 * because the server lists every instance that uses the resource to build each response.
 */

import { runningMaintenance } from '#core/domain/maintenance/maintenance.ts';
import type { LxdClient } from '#core/lxd/client.ts';
import type { Endpoints } from '#core/lxd/endpoints.ts';
import {
  type ResourceRef,
  fetchIsUnavailable,
  fetchManagedNetworks,
  networkPath,
} from '#core/lxd/read/availability.ts';
import { withOmitted } from '#core/lxd/read/omissions.ts';
import { type Clock, sleep } from '#core/util/clock.ts';
import { type Result, ok } from '#core/util/result.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { ClusterSnapshot, Failure, Member } from '#core/wire/snapshot.ts';
import type { AvailabilityResult } from '../state/member-conditions.ts';
import type { MemberDetails } from '../state/member-details.ts';
import type { PollFailures } from './poll-failures.ts';
import { isResponding } from './relay-probes.ts';

const DEADLINE_MS = 10_000;
/** The interval while a resource is unavailable, and of the second check after a return. */
const RECHECK = { everyMs: 15_000, maxMs: 60_000, costShare: 0.02 } as const;
/** `costShare` is the fraction of one server core for the whole cluster. */
const ROUTINE = { everyMs: 600_000, maxMs: 3_600_000, costShare: 0.0005 } as const;
/** A member that returned is marked for at most this long, and failed checks are retried sooner meanwhile. */
const AFTER_RETURN = { limitMs: 30_000, retryMs: 2000 } as const;
/** After a check that is not urgent, the poll pauses for this multiple of its duration. */
const PAUSE_FACTOR = 4;

/** The resource was deleted, or the certificate cannot read it. Retrying would not help. */
const FINAL_FAILURES: ReadonlySet<Failure['kind']> = new Set(['not-found', 'forbidden', 'not-implemented']);

type Kind = ResourceRef['kind'];
const KINDS: readonly Kind[] = ['pool', 'network'];

export type AvailabilityPollDeps = {
  client: Pick<LxdClient, 'get'>;
  endpoints: Pick<Endpoints, 'originFor' | 'readingOriginFor' | 'relayOf'>;
  details: Pick<MemberDetails, 'instances' | 'poolNames' | 'serverOf'>;
  /** The names from the cluster's pool list. */
  poolNames(): readonly string[];
  /** `endsWait` is true if the member's `awaitsCheck` may change as a result. */
  onResult(url: string, result: AvailabilityResult, endsWait: boolean): void;
  clock: Clock;
  failures: PollFailures;
  signal: AbortSignal;
};

export type AvailabilityPoll = {
  /** Sets `awaitsCheck` on the members that returned and were not checked yet. Call it before publishing. */
  markUnchecked(snapshot: ClusterSnapshot): ClusterSnapshot;
  /** Starts the checks that are due. Call it with every published snapshot. */
  onPublish(snapshot: ClusterSnapshot, events: readonly LifecycleEvent[]): void;
};

/** A check is repeated at `dueAtMs`, or as soon as the member or the set of resources changes. */
type LastCheck = { memberState: string; resources: string; dueAtMs: number; failures: number };
type Check = { member: Member; kind: Kind; isUrgent: boolean };

export function createAvailabilityPoll(deps: AvailabilityPollDeps): AvailabilityPoll {
  const { client, endpoints, details, clock, signal } = deps;
  const now = clock.nowMs;
  const options = { deadlineMs: DEADLINE_MS, signal };
  const lastChecks = { pool: new Map<string, LastCheck>(), network: new Map<string, LastCheck>() };
  /** The kinds of resource that were not checked since the member at this URL was last down. */
  const awaited = new Map<string, Set<Kind>>();
  let latest: ClusterSnapshot;
  let isRunning = false;
  let poolNames: string[] = [];
  let defaultNetworks: { names: readonly string[]; expiresAtMs: number; hasFailed: boolean } | null = null;
  /** Change when the set of pools or networks may have changed. */
  const versions = { pool: '', network: '' };

  const stateOf = (member: Member): string =>
    `${member.probe.since.atMs} ${details.serverOf(member.url).value?.server_pid} ${areNetworksStarted(member)}`;

  const isAnswering = (member: Member): boolean => isResponding(member, endpoints);

  const isCheckable = (member: Member, kind: Kind): boolean => {
    if (!isAnswering(member) || details.serverOf(member.url).value === null) return false;
    if (member.unavailable?.some((resource) => resource.kind === kind) === true) return true;
    return kind === 'pool' ? poolNames.length > 0 : latest.rings.instances.status === 'ok';
  };

  const awaitsCheck = (member: Member): boolean => {
    const { url, probe } = member;
    if (probe.state === 'silent' || probe.state === 'wrong') awaited.set(url, new Set(KINDS));
    const kinds = awaited.get(url);
    if (kinds === undefined || probe.state !== 'answering') return false;
    const isWaiting =
      now() - probe.since.atMs <= AFTER_RETURN.limitMs &&
      endpoints.originFor(member) !== null &&
      [...kinds].some((kind) => isCheckable(member, kind));
    if (!isWaiting) awaited.delete(url);
    return isWaiting;
  };

  /** Returns a check for a member that has just returned, or else the one that has been due the longest. */
  const nextCheck = (): Check | undefined => {
    let next: Check | undefined;
    let earliestMs = now();
    for (const member of latest.members) {
      const memberState = stateOf(member);
      for (const kind of KINDS) {
        if (!isCheckable(member, kind)) continue;
        const last = lastChecks[kind].get(member.url);
        const hasReturned =
          last === undefined
            ? member.probe.since.witnessed || member.unavailable !== undefined
            : last.memberState !== memberState;
        if (hasReturned) return { member, kind, isUrgent: true };
        const dueAtMs = last?.resources === versions[kind] ? last.dueAtMs : 0;
        if (dueAtMs < earliestMs) [next, earliestMs] = [{ member, kind, isUrgent: false }, dueAtMs];
      }
    }
    return next;
  };

  const listDefaultNetworks = async (origin: string): Promise<readonly string[]> => {
    if (defaultNetworks !== null && now() < defaultNetworks.expiresAtMs) return defaultNetworks.names;
    const response = await deps.failures.watch('networks', '', fetchManagedNetworks(client, origin, options));
    const costMs = response.ok ? response.value.ms : 0;
    const known = defaultNetworks?.names ?? [];
    const listed = response.ok ? response.value.value : known;
    defaultNetworks = {
      names: await withOmitted(client, origin, { listed, known, pathOf: networkPath }, options),
      hasFailed: !response.ok && !FINAL_FAILURES.has(response.error.kind),
      // A response that was reused can predate a new network.
      expiresAtMs:
        now() + (response.ok && !response.value.ageMs ? intervalMs(ROUTINE, costMs) : RECHECK.everyMs),
    };
    return defaultNetworks.names;
  };

  const resourcesOf = async ({ member, kind }: Check, origin: string): Promise<ResourceRef[]> => {
    const known = member.unavailable?.filter((resource) => resource.kind === kind) ?? [];
    const refs = new Map<string, ResourceRef>();
    const add = (name: string, project = 'default'): void =>
      void refs.set(`${project}/${name}`, { kind, name, ...(project !== 'default' && { project }) });
    if (kind === 'network' && !areNetworksStarted(member)) return [];
    for (const { name, project } of known) add(name, project);
    if (kind === 'pool') {
      for (const name of poolNames) add(name);
      return [...refs.values()];
    }
    const shared = await listDefaultNetworks(origin);
    for (const name of shared) add(name);
    for (const { networks = [], project } of details.instances.on(member.server_name))
      for (const name of networks) if (!shared.includes(name)) add(name, project);
    return [...refs.values()];
  };

  const isStillAnswering = ({ url }: Member): boolean =>
    latest.members.some((member) => member.url === url && isAnswering(member));

  /** Resolves to the duration of the requests. */
  const run = async (check: Check): Promise<number> => {
    const { member, kind, isUrgent } = check;
    const failures = isUrgent ? 0 : (lastChecks[kind].get(member.url)?.failures ?? 0);
    const last = {
      memberState: stateOf(member),
      resources: versions[kind],
      dueAtMs: now() + RECHECK.everyMs,
      failures,
    };
    lastChecks[kind].set(member.url, last);
    const origin = endpoints.readingOriginFor(member);
    if (origin === null) return 0;
    const target = latest.cluster.clustered === false ? null : member.server_name;
    const unavailable: ResourceRef[] = [];
    const unchecked: ResourceRef[] = [];
    let costMs = 0;
    let outcome: Result<null, Failure> = ok(null);
    for (const resource of await resourcesOf(check, origin)) {
      // A frozen member must not delay the other members by one timeout per resource.
      if (unchecked.length > 0 && !isStillAnswering(member)) {
        unchecked.push(resource);
        continue;
      }
      const response = await fetchIsUnavailable(client, origin, resource, target, options);
      if (signal.aborted) return 0;
      if (response.ok) {
        costMs += response.value.ms;
        if (response.value.value) unavailable.push(resource);
      } else if (!FINAL_FAILURES.has(response.error.kind)) {
        unchecked.push(resource);
        outcome = response;
      }
    }
    deps.failures.record(`${kind}-status`, member.server_name, outcome);
    last.failures = unchecked.length === 0 ? 0 : failures + 1;
    // A daemon that has just started may still be bringing up its resources, so it is checked twice.
    const needsRecheck = isUrgent || unavailable.length > 0;
    const usualMs = needsRecheck
      ? intervalMs(RECHECK, costMs)
      : intervalMs(ROUTINE, costMs * latest.members.length);
    last.dueAtMs =
      now() + (last.failures === 0 ? usualMs : Math.min(usualMs, RECHECK.everyMs * 2 ** failures));
    // Without the list of networks, the check covered only those that were already known.
    if (kind === 'network' && areNetworksStarted(member) && defaultNetworks?.hasFailed === true)
      last.dueAtMs = Math.min(last.dueAtMs, now() + RECHECK.maxMs);
    const kinds = isAnswering(member) ? awaited.get(member.url) : undefined;
    if (kinds?.has(kind) === true && last.failures > 0) last.dueAtMs = now() + AFTER_RETURN.retryMs;
    const endsWait = last.failures === 0 && kinds?.delete(kind) === true;
    deps.onResult(member.url, { kind, unavailable, unchecked }, endsWait);
    return costMs;
  };

  const runDueChecks = async (): Promise<void> => {
    isRunning = true;
    for (let check = nextCheck(); check !== undefined && !signal.aborted; check = nextCheck()) {
      const costMs = await run(check);
      if (!check.isUrgent && costMs > 0) await sleep(clock, PAUSE_FACTOR * costMs, signal);
    }
    isRunning = false;
  };

  /** Incus 6 does not list pools to a restricted certificate, so the names come from every other source. */
  const findPoolNames = (): string[] => {
    const listed = [...deps.poolNames(), ...details.poolNames()];
    if (listed.length > 0) return listed;
    return [
      ...(details.instances.list() ?? []).flatMap(({ pools = [] }) => pools),
      ...(latest.thresholds?.pools ?? []).map(({ name }) => name),
    ];
  };

  return {
    markUnchecked(snapshot) {
      latest = snapshot;
      const marked = new Set(snapshot.members.filter(awaitsCheck));
      if (marked.size === 0) return snapshot;
      const members = snapshot.members.map((member): Member =>
        marked.has(member) ? { ...member, awaitsCheck: true } : member,
      );
      return { ...snapshot, members };
    },
    onPublish(snapshot, events) {
      latest = snapshot;
      poolNames = [...new Set(findPoolNames())].toSorted();
      versions.pool = poolNames.join('/');
      if (events.some(({ action }) => /^network-(?:created|deleted|renamed)$/.test(action))) {
        defaultNetworks &&= { ...defaultNetworks, expiresAtMs: 0 };
        versions.network = String(now());
      }
      // The replacement of a member that was removed can have the same URL, and has not returned from an outage.
      const urls = new Set(snapshot.members.map(({ url }) => url));
      for (const checks of [...Object.values(lastChecks), awaited])
        for (const url of checks.keys()) if (!urls.has(url)) checks.delete(url);
      if (!isRunning) void runDueChecks();
    },
  };
}

const intervalMs = ({ everyMs, maxMs, costShare }: typeof RECHECK | typeof ROUTINE, costMs: number): number =>
  Math.max(everyMs, Math.min(maxMs, costMs / costShare));

/** An evacuated member starts no networks, which is not a fault. */
const areNetworksStarted = (member: Member): boolean =>
  member.status !== 'Evacuated' && runningMaintenance(member) === null;
