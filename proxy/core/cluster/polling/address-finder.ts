/**
 * Finds an alternative address for members that have never responded at their listed address, which may be on
 * a cluster-internal network. A running member that this host cannot reach is not a cluster failure.
 */
import { type Clock, isWithin } from '../../util/clock.ts';
import type { LxdClient } from '../../lxd/client.ts';
import { type Endpoints, type ListedMember, originOf } from '../../lxd/endpoints.ts';
import { findMember } from '../../lxd/find-member.ts';
import { fetchServer } from '../../lxd/read/cluster.ts';
import type { Failure, Member } from '../../wire/snapshot.ts';
import type { RespondingServer } from './prober.ts';
import type { ProbeFinding } from '../state/snapshot.ts';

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
  const { client, endpoints, members, listed, candidates, onOutcome, clock, signal } = deps;
  const reached = new Set<string>();
  const searching = new Map<string, { replacesProbes: boolean }>();
  const results = new Map<string, { atMs: number; outOfReach: boolean }>();

  const pruneRemoved = (): void => {
    const present = new Set(members().map(keyOf));
    for (const known of [reached, results]) {
      for (const key of known.keys()) if (!present.has(key)) known.delete(key);
    }
  };

  /**
   * Maps server names to the configured endpoints that responded. The promise is cached so that concurrent
   * searches share the requests.
   */
  let names: { atMs: number; found: Promise<Map<string, string>> } | null = null;
  const endpointsByName = (): Promise<Map<string, string>> => {
    if (names === null || !isWithin(clock, names.atMs, RETRY_MS.silent)) {
      const origins = endpoints.configured().slice(0, MAX_ENDPOINTS);
      const requests = origins.map(async (origin) => {
        const response = await fetchServer(client, origin, { deadlineMs: NAME_TIMEOUT_MS, signal });
        return response.ok ? [[response.value.value.serverName, origin] as const] : [];
      });
      names = { atMs: clock.nowMs(), found: Promise.all(requests).then((found) => new Map(found.flat())) };
    }
    return names.found;
  };

  /** A search can take longer than a probe stays current, so it must not hold back a known failure. */
  const isKnownFailure = (member: ListedMember, { kind }: Failure): boolean => {
    const probe = listed(member)?.probe;
    return NOT_REACHED.has(kind) && (probe?.state === 'silent' || typeof probe?.version === 'string');
  };

  const search = async (member: ListedMember, failure: Failure): Promise<void> => {
    const key = keyOf(member);
    const replacesProbes = !isKnownFailure(member, failure);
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
    searching.delete(key);
    pruneRemoved();
    if (signal.aborted || listed(member) === undefined) return;
    if (direct !== null) {
      reached.add(key);
      endpoints.setOrigin(member, direct.origin);
      const finding = { latencyMs: direct.ms, version: direct.value.version, url: direct.origin };
      onOutcome(member, finding, { origin: direct.origin, info: direct.value });
      return;
    }
    // If the member has the pinned certificate, then a server at its address that presents another
    // certificate is a different machine.
    const isElsewhere =
      NOT_REACHED.has(failure.kind) ||
      (failure.kind === 'pin-mismatch' && forwarded?.facts.certificate_fingerprint === client.pin());
    // A member that responded before Rollcall restarted was reachable once, so a missing response is a real
    // failure.
    const answeredBefore = listed(member)?.probe.version !== null;
    // A load-balanced address can lead to a different member on each connection, which is not a failure of
    // this member.
    const isShared = failure.kind === 'other-member' && endpoints.originFor(member) !== originOf(member.url);
    const outOfReach = forwarded !== null && (isShared || (isElsewhere && !answeredBefore));
    results.set(key, { atMs: clock.nowMs(), outOfReach });
    if (replacesProbes) onOutcome(member, outOfReach ? { outOfReach: failure } : { failure }, null);
  };

  const explain = (member: ListedMember, failure: Failure): ProbeFinding | null => {
    if (endpoints.hasConfiguredOrigin(member)) return { failure };
    const key = keyOf(member);
    // A different member at this address is an addressing problem, even if the address used to work.
    const isMemberFailure = reached.has(key) && failure.kind !== 'other-member';
    // The member list reveals a change of the listed address only. A member that was reached at another
    // address needs a new search.
    if (isMemberFailure && endpoints.originFor(member) === originOf(member.url)) return { failure };
    const last = results.get(key);
    if (
      last !== undefined &&
      isWithin(clock, last.atMs, RETRY_MS[last.outOfReach ? 'outOfReach' : 'silent'])
    ) {
      return last.outOfReach ? { outOfReach: failure } : { failure };
    }
    // A request cannot be forwarded to an offline member.
    if (listed(member)?.status === 'Offline') return { failure };
    if (searching.size < MAX_SEARCHES && !searching.has(key)) void search(member, failure);
    return isMemberFailure || isKnownFailure(member, failure) ? { failure } : null;
  };

  return {
    isSearching: (member) => searching.get(keyOf(member))?.replacesProbes === true,
    interpret(member, finding) {
      // The member was renamed or removed while the probe was in flight.
      if (listed(member) === undefined) return null;
      if ('failure' in finding) return explain(member, finding.failure);
      // From now on, a missing response counts as a failure of the member.
      reached.add(keyOf(member));
      const memberOrigin = endpoints.originFor(member);
      return memberOrigin === null || memberOrigin === originOf(member.url)
        ? finding
        : { ...finding, url: memberOrigin };
    },
  };
}

const keyOf = ({ server_name, url }: ListedMember): string => `${server_name} ${url}`;
