/**
 * Finds an alternative address for members that have never responded at their listed address, which may be on
 * a cluster-internal network. A running member that this host cannot reach is not a cluster failure. What a search
 * has shown holds until there is evidence against it, because searches fail when the cluster is in trouble.
 */

import { hasNoRoute } from '#core/domain/members/member-status.ts';
import type { LxdClient } from '#core/lxd/client.ts';
import { type Endpoints, type ListedMember, originOf } from '#core/lxd/endpoints.ts';
import { findMember, leadsOnlyTo } from '#core/lxd/find-member.ts';
import { type ServerInfo, fetchServer } from '#core/lxd/read/cluster.ts';
import { type Clock, isWithin } from '#core/util/clock.ts';
import type { Failure, Member } from '#core/wire/snapshot.ts';
import type { ProbeFinding } from '../state/snapshot.ts';
import type { RespondingServer } from './prober.ts';

/**
 * Delays before searching again. An unresponsive member may recover soon, but a member without a route stays
 * unreachable until the network changes.
 */
const RETRY_MS = { silent: 10_000, outOfReach: 60_000 } as const;
const MAX_SEARCHES = 16;
const MAX_ENDPOINTS = 64;
const NAME_TIMEOUT_MS = 2000;

/** Failures that a missing route to the member can cause. */
const NOT_REACHED: ReadonlySet<Failure['kind']> = new Set([
  'refused',
  'unreachable',
  'dns',
  'timeout',
  'tls-timeout',
  'reset',
]);

export type AddressFinderDeps = {
  client: LxdClient;
  endpoints: Endpoints;
  members(): readonly Member[];
  /** Returns the entry in the current member list that has this name and URL. */
  listed(member: ListedMember): Member | undefined;
  /** Returns the server origins to query, in order of preference. */
  candidates(): string[];
  /** Whether the cluster currently serves its member list, and so can forward a request. */
  canForward(): boolean;
  /** Receives the result of a search, in the same form as a probe result. */
  onOutcome(member: ListedMember, finding: ProbeFinding, server: RespondingServer | null): void;
  clock: Clock;
  signal: AbortSignal;
};

export type AddressFinder = {
  /**
   * Interprets a probe result. Returns null if the member is no longer listed or if a search will deliver the
   * result through `onOutcome`.
   */
  interpret(member: ListedMember, finding: ProbeFinding): ProbeFinding | null;
  /** True while a search replaces the probes of the old address. */
  isSearching(member: ListedMember): boolean;
};

export function createAddressFinder(deps: AddressFinderDeps): AddressFinder {
  const { client, endpoints, members, listed, candidates, canForward, onOutcome, clock, signal } = deps;
  /** The members that have responded at their listed address. */
  const reached = new Set<string>();
  const searching = new Map<string, { replacesProbes: boolean }>();
  const searchedAtMs = new Map<string, number>();

  const pruneRemoved = (): void => {
    const present = new Set(members().map(keyOf));
    for (const known of [reached, searchedAtMs]) {
      for (const key of known.keys()) if (!present.has(key)) known.delete(key);
    }
  };

  /** While members are down, even a load balancer can lead to only one. */
  const isClusterWhole = (): boolean =>
    canForward() && members().every(({ status, probe }) => status !== 'Offline' && probe.state !== 'silent');

  /**
   * Maps server names to the configured endpoints that responded. The promise is cached so that concurrent
   * searches share the requests.
   */
  let names: { atMs: number; found: Promise<Map<string, string>> } | null = null;
  const endpointsByName = (): Promise<Map<string, string>> => {
    if (names === null || !isWithin(clock, names.atMs, RETRY_MS.silent)) {
      // The last endpoint with a name wins, so a member's own port is preferred to a shared one.
      const origins = endpoints
        .configured()
        .filter((origin) => !endpoints.isShared(origin) || isClusterWhole())
        .slice(0, MAX_ENDPOINTS)
        .toSorted((a, b) => Number(endpoints.isShared(b)) - Number(endpoints.isShared(a)));
      const requests = origins.map(async (origin) => {
        const response = await fetchServer(client, origin, { deadlineMs: NAME_TIMEOUT_MS, signal });
        return response.ok ? [[response.value.value.serverName, origin] as const] : [];
      });
      names = { atMs: clock.nowMs(), found: Promise.all(requests).then((found) => new Map(found.flat())) };
    }
    return names.found;
  };

  /** The member's probe can come from history, or from another proxy that polled the cluster before. */
  const isUnrouted = (member: ListedMember): boolean => {
    const [route, probe] = [endpoints.routeOf(member), listed(member)?.probe];
    return route === undefined ? probe !== undefined && hasNoRoute(probe) : route.via === 'none';
  };

  /** A search can take longer than a probe stays current, so it must not hold back a known failure. */
  const isKnownFailure = (member: ListedMember, { kind }: Failure): boolean => {
    const probe = listed(member)?.probe;
    return NOT_REACHED.has(kind) && (probe?.state === 'silent' || typeof probe?.version === 'string');
  };

  /** Whether a failure shows that no address reaches a member, given that it has responded through another one. */
  const provesNoRoute = (member: ListedMember, { kind }: Failure, forwarded: ServerInfo): boolean => {
    if (kind === 'other-member') return endpoints.routeOf(member) !== undefined;
    // A member that has responded before, also in an earlier run, is reachable in principle.
    if (listed(member)?.probe.version !== null) return false;
    // If the member has the pinned certificate, then a server with another one is a different machine.
    return kind === 'pin-mismatch'
      ? forwarded.facts.certificate_fingerprint === client.pin()
      : NOT_REACHED.has(kind);
  };

  const search = async (member: ListedMember, failure: Failure, replacesProbes: boolean): Promise<void> => {
    const key = keyOf(member);
    searching.set(key, { replacesProbes });
    const name = member.server_name;
    const others = async (): Promise<string[]> => {
      const origin = (await endpointsByName()).get(name);
      return origin === undefined ? [] : [origin];
    };
    const { forwarded, direct } = await findMember(
      client,
      name,
      { via: candidates(), others },
      { clock, signal },
    );
    if (direct !== null && endpoints.isShared(direct.origin) && isClusterWhole())
      endpoints.setShared(direct.origin, !(await leadsOnlyTo(client, direct.origin, name, signal)));
    searching.delete(key);
    pruneRemoved();
    if (signal.aborted || listed(member) === undefined) return;
    searchedAtMs.set(key, clock.nowMs());
    if (direct !== null && claim(member, direct.origin)) {
      const finding = { latencyMs: direct.ms, version: direct.value.version, url: direct.origin };
      onOutcome(member, finding, { origin: direct.origin, info: direct.value });
    } else if (forwarded !== null && provesNoRoute(member, failure, forwarded)) {
      endpoints.setRoute(member, { via: 'none' });
      onOutcome(member, { outOfReach: failure }, null);
    } else if (replacesProbes) onOutcome(member, { failure }, null);
  };

  /** Makes `origin` the member's address, unless other members respond there too. */
  const claim = (member: ListedMember, origin: string): boolean => {
    if (members().some((other) => other.url !== member.url && endpoints.originFor(other) === origin))
      endpoints.setShared(origin, true);
    if (endpoints.isShared(origin)) return false;
    endpoints.setOrigin(member, origin);
    return true;
  };

  /** Starts a search if one is due, and returns whether one is running. */
  const searchIfDue = (member: ListedMember, failure: Failure, replacesProbes: boolean): boolean => {
    const key = keyOf(member);
    const lastMs = searchedAtMs.get(key);
    const retryMs = RETRY_MS[isUnrouted(member) ? 'outOfReach' : 'silent'];
    // A request cannot be forwarded to an offline member.
    if ((lastMs !== undefined && isWithin(clock, lastMs, retryMs)) || listed(member)?.status === 'Offline')
      return false;
    if (searching.size < MAX_SEARCHES && !searching.has(key)) void search(member, failure, replacesProbes);
    return true;
  };

  /**
   * Gives up an address that leads to another member. If the member had already stopped responding, a load balancer
   * or floating address has probably moved on because it is down. It then stays unreachable for as long as the
   * cluster cannot forward a request to it either.
   */
  const leave = (member: ListedMember, origin: string, failure: Failure): ProbeFinding => {
    endpoints.setShared(origin, true);
    const { status, probe } = listed(member) ?? {};
    if (probe?.state === 'silent' && probe.failure !== null && status !== 'Offline' && canForward()) {
      searchIfDue(member, failure, false);
      return { failure: probe.failure };
    }
    searchedAtMs.delete(keyOf(member));
    endpoints.setRoute(member, { via: 'none' });
    return { outOfReach: failure };
  };

  const explain = (member: ListedMember, failure: Failure): ProbeFinding | null => {
    if (endpoints.hasConfiguredOrigin(member)) return { failure };
    const route = endpoints.routeOf(member);
    if (route !== undefined && route.via !== 'none') {
      if (failure.kind === 'other-member' || endpoints.isShared(route.origin))
        return leave(member, route.origin, { ...failure, kind: 'other-member' });
      // The member list reveals a change of the listed address only, so this address needs a new search.
      searchIfDue(member, failure, false);
      return { failure };
    }
    if (isUnrouted(member) && (NOT_REACHED.has(failure.kind) || failure.kind === 'pin-mismatch')) {
      if (canForward()) searchIfDue(member, failure, false);
      return { outOfReach: failure };
    }
    // Any other failure comes from a server of the cluster, so a route exists.
    endpoints.setRoute(member, undefined);
    // A different member at this address is an addressing problem, even if the address used to work.
    if (reached.has(keyOf(member)) && failure.kind !== 'other-member') return { failure };
    const isKnown = isKnownFailure(member, failure);
    return searchIfDue(member, failure, !isKnown) && !isKnown ? null : { failure };
  };

  return {
    isSearching: (member) => searching.get(keyOf(member))?.replacesProbes === true,
    interpret(member, finding) {
      // The member was renamed or removed while the probe was in flight.
      if (listed(member) === undefined) return null;
      if ('failure' in finding) return explain(member, finding.failure);
      const origin = endpoints.originFor(member);
      if (origin !== null && origin !== originOf(member.url)) {
        if (endpoints.isShared(origin)) endpoints.setRoute(member, { via: 'none' });
        return { ...finding, url: origin };
      }
      // From now on, a missing response counts as a failure of the member.
      reached.add(keyOf(member));
      endpoints.setRoute(member, undefined);
      return finding;
    },
  };
}

const keyOf = ({ server_name, url }: ListedMember): string => `${server_name} ${url}`;
