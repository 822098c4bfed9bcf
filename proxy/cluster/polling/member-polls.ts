/** Polls each member directly, at low frequency, for its state, resources and pools. */
import type { Clock } from '../../util/clock.ts';
import type { LxdClient } from '../../lxd/client.ts';
import type { Endpoints, ListedMember } from '../../lxd/endpoints.ts';
import { type PoolUsage, fetchPoolUsage } from '../../lxd/read/pools.ts';
import { fetchResources } from '../../lxd/read/resources.ts';
import { fetchMemberState } from '../../lxd/read/state.ts';
import { NO_LOCATION, isStandalone } from '../../domain/members/standalone.ts';
import { type Result, err } from '../../util/result.ts';
import type { ClusterSnapshot, Failure, SlowPollState } from '../../wire/snapshot.ts';
import {
  PENDING,
  type PartResult,
  STATE_EXTENSION,
  failedAt,
  succeededAt,
  missingExtension,
  toPartResult,
} from '../state/part.ts';
import type { MemberDetails } from '../state/member-details.ts';
import { type MemberQuery, type PollEach, createPollEach } from './poll-each.ts';

/** A healthy member responds in 5 to 20 ms. */
const DEADLINE_MS = 4000;

/**
 * The interval per member, and a rate limit across all clusters that bounds the CPU load with many members.
 */
const SCHEDULES = {
  state: { everyMs: 10_000, maxPerSecond: 50 },
  resources: { everyMs: 60_000, maxPerSecond: 5 },
  pools: { everyMs: 60_000, maxPerSecond: 10 },
} as const;
type SlowPollName = keyof typeof SCHEDULES;

export type MemberPollsDeps = {
  client: LxdClient;
  endpoints: Pick<Endpoints, 'originFor'>;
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
  clock: Clock;
  random(): number;
  signal: AbortSignal;
};

export function createMemberPolls(deps: MemberPollsDeps): PollEach<ListedMember> {
  const { client, endpoints, details, onPollState, extensionsOf, poolNames, clock, signal } = deps;
  const now = clock.nowMs;
  const options = { deadlineMs: DEADLINE_MS, signal };

  const everyMs = (poll: SlowPollName): number =>
    Math.max(SCHEDULES[poll].everyMs, (1000 * deps.countMembers()) / SCHEDULES[poll].maxPerSecond);
  /** Records a result. The status of a poll is the result of its latest request to any member. */
  const recordResult = (poll: SlowPollName, result: Result<unknown, Failure>): void =>
    onPollState(poll, (was) => {
      const part = result.ok ? succeededAt(now()) : failedAt(was, result.error, now());
      return { ...part, everyMs: everyMs(poll) };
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
      const origin = endpoints.originFor(member);
      if (origin === null) return false;
      const result = await fetch(member, origin);
      if (!signal.aborted) recordResult(poll, result);
      return result.ok;
    },
    everyMs: () => everyMs(poll),
  });

  const hasState = supports(STATE_EXTENSION);
  const queries = [
    createQuery('state', hasState, async ({ server_name, url }, origin) => {
      const name = isStandalone(deps.snapshot()) ? NO_LOCATION : server_name;
      const response = await fetchMemberState(client, origin, name, options);
      details.updateState(url, toPartResult(response), now());
      // One hanging pool fails the whole state request, so query the pools individually.
      if (!response.ok && POOL_SPECIFIC_FAILURES.has(response.error.kind) && poolNames().length > 0) {
        details.updatePools(url, await fetchPools(origin), now());
      }
      return response;
    }),
    createQuery('resources', supports('resources'), async ({ url }, origin) => {
      const response = await fetchResources(client, origin, options);
      details.updateHardware(url, toPartResult(response), now());
      return response;
    }),
    createQuery(
      'pools',
      (member) => extensionsOf(member.url) !== undefined && !hasState(member) && poolNames().length > 0,
      async ({ url }, origin) => {
        const result = await fetchPools(origin);
        details.updatePools(url, result, now());
        return result;
      },
    ),
  ];

  /** Fetches the pools one at a time, because each request makes the server query its disks. */
  const fetchPools = async (origin: string): Promise<PartResult<Map<string, PoolUsage>>> => {
    const usages = new Map<string, PoolUsage>();
    let leftOut: Failure | null = null;
    for (const name of poolNames()) {
      const response = await fetchPoolUsage(client, origin, name, options);
      if (response.ok) usages.set(name, response.value.value);
      // A missing or broken pool must not hide the others.
      else if (!POOL_SPECIFIC_FAILURES.has(response.error.kind)) return err(response.error);
      else if (response.error.kind !== 'not-found') leftOut ??= response.error;
    }
    return usages.size === 0 && leftOut !== null ? err(leftOut) : { ok: true, value: usages, leftOut };
  };

  const answering = (): ListedMember[] =>
    deps.snapshot().members.filter(({ probe }) => probe.state === 'answering');
  return createPollEach({ ...deps, queries, answering });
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
