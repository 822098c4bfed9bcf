/** Polls each member, at low frequency, for its state, resources and pools. */

import { NO_LOCATION, isStandalone } from '#core/domain/members/standalone.ts';
import type { GetOptions, LxdClient } from '#core/lxd/client.ts';
import type { CostlyKind, CostlyRequests } from '#core/lxd/costly-requests.ts';
import type { Endpoints, ListedMember } from '#core/lxd/endpoints.ts';
import { fetchCluster, fetchServer } from '#core/lxd/read/cluster.ts';
import { type PoolUsage, fetchPoolUsage } from '#core/lxd/read/pools.ts';
import { fetchResources } from '#core/lxd/read/resources.ts';
import { fetchMemberState } from '#core/lxd/read/state.ts';
import { isRelayed } from '#core/lxd/relay.ts';
import type { Clock } from '#core/util/clock.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import type { ClusterSnapshot, Failure, SlowPollState } from '#core/wire/snapshot.ts';
import type { MemberDetails } from '../state/member-details.ts';
import {
  PENDING,
  type PartResult,
  STATE_EXTENSION,
  failedAt,
  succeededAt,
  missingExtension,
  toPartResult,
} from '../state/part.ts';
import type { UnreadPool } from '../state/unread-pools.ts';
import { type MemberQuery, type PollEach, createPollEach, intervalAfter } from './poll-each.ts';
import type { PollFailures } from './poll-failures.ts';
import { isResponding } from './relay-probes.ts';

/** A healthy member responds in 5 to 20 ms, or in about a second with Ceph. */
const DEADLINE_MS = 4000;
/** After this deadline each pool is asked as well, which would double the work on storage that is merely slow. */
const STATE_DEADLINE_MS = 15_000;

/**
 * The shortest interval per member, and a rate limit across all clusters that bounds the CPU load with many
 * members. Slow responses lengthen the interval of their member.
 */
const SCHEDULES = {
  state: { everyMs: 10_000, maxPerSecond: 50, kind: 'state' },
  resources: { everyMs: 60_000, maxPerSecond: 5, kind: 'hardware' },
  pools: { everyMs: 60_000, maxPerSecond: 10, kind: 'pool' },
} as const satisfies Record<string, { everyMs: number; maxPerSecond: number; kind: CostlyKind }>;
type SlowPollName = keyof typeof SCHEDULES;

export type MemberPollsDeps = {
  client: LxdClient;
  costly: Pick<CostlyRequests, 'pauseMs' | 'onStall'>;
  endpoints: Pick<Endpoints, 'readingOriginFor' | 'relayOf'>;
  details: MemberDetails;
  snapshot(): ClusterSnapshot;
  probeIntervalMs: number;
  /** Counts the members of all clusters that this proxy polls. */
  countMembers(): number;
  /** Called after each response to update the status of the named poll. */
  onPollState(poll: SlowPollName, step: (was: SlowPollState) => SlowPollState): void;
  /** API extensions of the member at this URL. Undefined before its first response. */
  extensionsOf(url: string): ReadonlySet<string> | undefined;
  /** Names of the cluster's pools, for members whose state does not include them. */
  poolNames(): readonly string[];
  /** Called when a pool begins to return errors, as one does that was deleted. */
  onPoolError(): void;
  clock: Clock;
  random(): number;
  failures: PollFailures;
  signal: AbortSignal;
};

export function createMemberPolls(deps: MemberPollsDeps): PollEach<ListedMember> {
  const { client, endpoints, details, onPollState, extensionsOf, poolNames, clock, signal } = deps;
  const now = clock.nowMs;
  /** The latest interval of each member that is polled less often than usual, by URL. */
  const lengthened = {
    state: new Map<string, number>(),
    resources: new Map<string, number>(),
    pools: new Map<string, number>(),
  };

  const optionsFor = (url: string, deadlineMs = DEADLINE_MS): GetOptions => ({
    deadlineMs,
    signal,
    onLateResponse: () => polls.forget(url),
  });
  const usualMs = (poll: SlowPollName): number =>
    Math.max(SCHEDULES[poll].everyMs, (1000 * deps.countMembers()) / SCHEDULES[poll].maxPerSecond);
  /**
   * Records a result. The status of a poll is the result of its latest request to any member. Its interval decides
   * when readings are stale, so it is that of the slowest member.
   */
  const recordResult = (poll: SlowPollName, result: Result<unknown, Failure>): void =>
    onPollState(poll, (was) => {
      const part = result.ok ? succeededAt(now()) : failedAt(was, result.error, now());
      const intervals = deps.snapshot().members.flatMap(({ url }) => lengthened[poll].get(url) ?? []);
      return { ...part, everyMs: Math.max(usualMs(poll), ...intervals) };
    });
  const supports = (extension: string) => (member: ListedMember) =>
    extensionsOf(member.url)?.has(extension) === true;

  const createQuery = (
    poll: SlowPollName,
    isSupported: (member: ListedMember) => boolean,
    fetch: (member: ListedMember, origin: string) => Promise<Result<unknown, Failure>>,
  ): MemberQuery<ListedMember> => ({
    isSupported,
    async run(member) {
      const origin = endpoints.readingOriginFor(member);
      if (origin === null) return false;
      const reading = fetch(member, origin);
      // A pool that cannot be read has a problem of its own.
      const result = await (poll === 'pools'
        ? reading
        : deps.failures.watch(poll === 'state' ? poll : 'hardware', member.server_name, reading));
      const intervalMs = intervalAfter(deps.costly.pauseMs(origin, SCHEDULES[poll].kind));
      if (intervalMs > usualMs(poll)) lengthened[poll].set(member.url, intervalMs);
      else lengthened[poll].delete(member.url);
      if (!signal.aborted) recordResult(poll, result);
      return result.ok;
    },
    everyMs: ({ url }) => lengthened[poll].get(url) ?? usualMs(poll),
  });

  const readAtMs = (response: Result<{ ageMs?: number }, Failure>): number =>
    now() - ((response.ok && response.value.ageMs) || 0);

  /** Incus 6 does not list pools to a restricted certificate, which leaves those that are reported or in use. */
  const knownPools = (): readonly string[] => {
    const listed = poolNames().length > 0 ? poolNames() : details.poolNames();
    return listed.length > 0
      ? listed
      : [...new Set(details.instances.list()?.flatMap(({ pools = [] }) => pools))];
  };

  /**
   * Fetches the pools one at a time, because each request makes the server query its disks. `sinceMs` is when the
   * first request for them was sent. `hanging` is the failure of a pool that hangs, if there is one.
   */
  const readPools = async (url: string, origin: string, sinceMs: number) => {
    const usages = new Map<string, PoolUsage>();
    const failures = new Map<string, Omit<UnreadPool, 'last'>>();
    let atMs = Infinity;
    for (const name of knownPools()) {
      const response = await fetchPoolUsage(client, origin, name, optionsFor(url));
      if (response.ok) {
        usages.set(name, response.value.value);
        atMs = Math.min(atMs, readAtMs(response));
      } else if (!POOL_SPECIFIC_FAILURES.has(response.error.kind)) {
        details.updatePools(url, response, now());
        return { result: response, hanging: undefined };
      }
      // A missing or broken pool must not hide the others.
      else if (response.error.kind !== 'not-found') failures.set(name, { failure: response.error, sinceMs });
    }
    // Every request fails on a member that is cut off from the database, which says nothing about its pools.
    // A relay would respond to the request for the cluster itself.
    const fetchControl = isRelayed(origin) ? fetchServer : fetchCluster;
    const control = failures.size === 0 ? null : await fetchControl(client, origin, optionsFor(url));
    if (control?.ok === false) {
      deps.costly.onStall(origin);
      details.updatePools(url, control, now());
      return { result: control, hanging: undefined };
    }
    const failed = [...failures.values()].map(({ failure }) => failure);
    const [leftOut = null] = failed;
    const result: PartResult<Map<string, PoolUsage>> =
      usages.size === 0 && leftOut !== null ? err(leftOut) : { ok: true, value: usages, leftOut };
    const wasUnread = details.unreadPools(url);
    details.updatePools(url, result, Math.min(atMs, now()), failures);
    if (wasUnread !== details.unreadPools(url) && failed.some(({ kind }) => kind === 'lxd-error'))
      deps.onPoolError();
    return { result, hanging: failed.find(({ kind }) => kind === 'timeout') };
  };

  /** The members on which a pool hangs, by URL. A request for their state would hang too, and add to the work. */
  const stuck = new Set<string>();

  const readState = async ({ server_name, url }: ListedMember, origin: string) => {
    const sentAtMs = now();
    const { hanging } = stuck.delete(url) ? await readPools(url, origin, sentAtMs) : {};
    if (hanging !== undefined) {
      stuck.add(url);
      return err(hanging);
    }
    const name = isStandalone(deps.snapshot()) ? NO_LOCATION : server_name;
    const response = await fetchMemberState(client, origin, name, optionsFor(url, STATE_DEADLINE_MS));
    details.updateState(url, toPartResult(response), readAtMs(response));
    // One broken pool fails the whole state request, so query the pools individually.
    const mayBePool =
      !response.ok &&
      POOL_SPECIFIC_FAILURES.has(response.error.kind) &&
      answering().some((member) => member.url === url);
    const hasNames = mayBePool && knownPools().length > 0;
    deps.failures.record('storage', server_name, hasNames ? ok(null) : response);
    if (hasNames && (await readPools(url, origin, sentAtMs)).hanging !== undefined) stuck.add(url);
    return response;
  };

  const hasState = supports(STATE_EXTENSION);
  const queries = [
    createQuery('state', hasState, readState),
    createQuery('resources', supports('resources'), async ({ url }, origin) => {
      const response = await fetchResources(client, origin, optionsFor(url));
      details.updateHardware(url, toPartResult(response), readAtMs(response));
      return response;
    }),
    createQuery(
      'pools',
      (member) => extensionsOf(member.url) !== undefined && !hasState(member) && poolNames().length > 0,
      async ({ url }, origin) => (await readPools(url, origin, now())).result,
    ),
  ];

  const answering = (): ListedMember[] =>
    deps.snapshot().members.filter((member) => isResponding(member, endpoints));
  const polls = createPollEach({ ...deps, queries, answering });
  return polls;
}

const POOL_SPECIFIC_FAILURES: ReadonlySet<Failure['kind']> = new Set([
  'not-found',
  'lxd-error',
  'garbage',
  'timeout',
]);

/**
 * Marks a poll as unsupported if no responding member has its endpoint. For example, LXD 5.0 has no member
 * state endpoint. Where that endpoint exists, it also provides pool usage.
 */
export function withUnsupportedPolls(
  snapshot: ClusterSnapshot,
  extensionsOf: (url: string) => ReadonlySet<string> | undefined,
  nowMs: number,
): ClusterSnapshot {
  const { members, rings: slowPolls } = snapshot;
  if (members.every(({ url }) => extensionsOf(url) === undefined)) return snapshot;
  const missing = (extension: string): boolean =>
    !members.some(({ url }) => extensionsOf(url)?.has(extension) === true);
  const unsupported = (poll: SlowPollState, extension: string): SlowPollState =>
    poll.status === 'unsupported'
      ? poll
      : { ...failedAt(PENDING, missingExtension(extension), nowMs), everyMs: poll.everyMs };
  return {
    ...snapshot,
    rings: {
      ...slowPolls,
      state: missing(STATE_EXTENSION) ? unsupported(slowPolls.state, STATE_EXTENSION) : slowPolls.state,
      resources: missing('resources') ? unsupported(slowPolls.resources, 'resources') : slowPolls.resources,
      pools: missing(STATE_EXTENSION) ? slowPolls.pools : slowPolls.state,
    },
  };
}
