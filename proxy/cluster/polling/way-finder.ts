/**
 * Finds an alternative address for members that have never responded at their listed address, which may be on
 * a cluster-internal network. A running member that this host cannot reach is not a cluster failure.
 */
import { type Clock, isWithin } from '../../clock.ts';
import type { LxdClient } from '../../lxd/client.ts';
import { type Endpoints, type Listed, originOf } from '../../lxd/endpoints.ts';
import { findMember } from '../../lxd/find-member.ts';
import { fetchServer } from '../../lxd/read/roll-call.ts';
import type { Failure, Member } from '../../wire/snapshot.ts';
import type { Answering } from './prober.ts';
import type { ProbeFinding } from '../state/snapshot.ts';

/**
 * Retry delays. An unresponsive member may recover soon, but an unroutable one stays so until the network
 * changes.
 */
const AGAIN_MS = { silent: 10_000, outOfReach: 60_000 } as const;
const MAX_SEARCHES = 16;
const MAX_ENDPOINTS = 64;
const NAME_WITHIN_MS = 2000;

/** Failures that a missing route to the member can cause. */
const NOT_REACHED: ReadonlySet<Failure['kind']> = new Set([
  'refused',
  'unreachable',
  'dns',
  'timeout',
  'tls-timeout',
  'reset',
]);

export type WayFinderDeps = {
  client: LxdClient;
  endpoints: Endpoints;
  members(): readonly Member[];
  /** Returns the current list entry with this name and URL. */
  listed(member: Listed): Member | undefined;
  /** Origins to query, best first. */
  candidates(): string[];
  /** Receives the result of a search, in the same form as a probe result. */
  onOutcome(member: Listed, finding: ProbeFinding, server: Answering | null): void;
  clock: Clock;
  signal: AbortSignal;
};

export type WayFinder = {
  /**
   * Interprets a probe result. Returns null if the member is no longer listed or if a search will deliver the
   * result through `onOutcome`.
   */
  judge(member: Listed, finding: ProbeFinding): ProbeFinding | null;
  /** True during a search, when probing the old address would be pointless. */
  isSought(member: Listed): boolean;
};

export function createWayFinder(deps: WayFinderDeps): WayFinder {
  const { client, endpoints, members, listed, candidates, onOutcome, clock, signal } = deps;
  const reached = new Set<string>();
  const sought = new Set<string>();
  const concluded = new Map<string, { atMs: number; outOfReach: boolean }>();

  const forgetThoseGone = (): void => {
    const present = new Set(members().map(keyOf));
    for (const known of [reached, concluded]) {
      for (const key of known.keys()) if (!present.has(key)) known.delete(key);
    }
  };

  /**
   * The responding configured endpoints by server name. Cached so that concurrent searches share the
   * requests.
   */
  let names: { atMs: number; found: Promise<Map<string, string>> } | null = null;
  const endpointsByName = (): Promise<Map<string, string>> => {
    if (names === null || !isWithin(clock, names.atMs, AGAIN_MS.silent)) {
      const origins = endpoints.configured().slice(0, MAX_ENDPOINTS);
      const asked = origins.map(async (origin) => {
        const answer = await fetchServer(client, origin, { deadlineMs: NAME_WITHIN_MS, signal });
        return answer.ok ? [[answer.value.value.serverName, origin] as const] : [];
      });
      names = { atMs: clock.nowMs(), found: Promise.all(asked).then((found) => new Map(found.flat())) };
    }
    return names.found;
  };

  const search = async (member: Listed, failure: Failure): Promise<void> => {
    const key = keyOf(member);
    sought.add(key);
    const name = member.server_name;
    const others = async (): Promise<string[]> => {
      const origin = (await endpointsByName()).get(name);
      return origin === undefined ? [] : [origin];
    };
    const { told, at } = await findMember(client, name, { askAt: candidates(), others }, { clock, signal });
    sought.delete(key);
    forgetThoseGone();
    if (signal.aborted || listed(member) === undefined) return;
    if (at !== null) {
      reached.add(key);
      endpoints.found(member, at.origin);
      const finding = { latencyMs: at.ms, version: at.value.version, url: at.origin };
      onOutcome(member, finding, { origin: at.origin, info: at.value });
      return;
    }
    // If the member itself has the pinned certificate, the mismatching server at its address is a different
    // machine.
    const isElsewhere =
      NOT_REACHED.has(failure.kind) ||
      (failure.kind === 'pin-mismatch' && told?.facts.certificate_fingerprint === client.pin());
    // A member that responded in an earlier run was reachable once, so losing it is a real failure.
    const answeredBefore = listed(member)?.probe.version !== null;
    // A load-balanced address can lead to a different member on each connection, which is not a failure of
    // this member.
    const isShared = failure.kind === 'other-member' && endpoints.wayTo(member) !== originOf(member.url);
    const outOfReach = told !== null && (isShared || (isElsewhere && !answeredBefore));
    concluded.set(key, { atMs: clock.nowMs(), outOfReach });
    onOutcome(member, outOfReach ? { outOfReach: failure } : { failure }, null);
  };

  const explain = (member: Listed, failure: Failure): ProbeFinding | null => {
    if (endpoints.isSet(member)) return { failure };
    const key = keyOf(member);
    // A different member at this address is an addressing problem, even if the address used to work.
    const isItsOwn = reached.has(key) && failure.kind !== 'other-member';
    // Only changes to the listed address show up in the member list. Other addresses need a new search.
    if (isItsOwn && endpoints.wayTo(member) === originOf(member.url)) return { failure };
    const last = concluded.get(key);
    if (
      last !== undefined &&
      isWithin(clock, last.atMs, AGAIN_MS[last.outOfReach ? 'outOfReach' : 'silent'])
    ) {
      return last.outOfReach ? { outOfReach: failure } : { failure };
    }
    // A request cannot be forwarded to an offline member.
    if (listed(member)?.status === 'Offline') return { failure };
    if (sought.size < MAX_SEARCHES && !sought.has(key)) void search(member, failure);
    return isItsOwn ? { failure } : null;
  };

  return {
    isSought: (member) => sought.has(keyOf(member)),
    judge(member, finding) {
      // The member was renamed or removed while the probe was in flight.
      if (listed(member) === undefined) return null;
      if ('failure' in finding) return explain(member, finding.failure);
      // From now on, a missing response counts as a failure of the member.
      reached.add(keyOf(member));
      const way = endpoints.wayTo(member);
      return way === null || way === originOf(member.url) ? finding : { ...finding, url: way };
    },
  };
}

const keyOf = ({ server_name, url }: Listed): string => `${server_name} ${url}`;
