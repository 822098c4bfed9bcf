/** Slow polls that query each member directly for its state, resources and pools. */
import type { Clock } from '../../clock.ts';
import type { LxdClient } from '../../lxd/client.ts';
import type { Endpoints, Listed } from '../../lxd/endpoints.ts';
import { type PoolUsage, fetchPoolUsage } from '../../lxd/read/pools.ts';
import { fetchResources } from '../../lxd/read/resources.ts';
import { fetchMemberState } from '../../lxd/read/state.ts';
import { type Result, err } from '../../result.ts';
import type { ClusterSnapshot, Failure, RingState } from '../../wire/snapshot.ts';
import {
  PENDING,
  type PartAnswer,
  STATE_EXTENSION,
  failedAt,
  heardAt,
  lacking,
  partAnswer,
} from '../state/part.ts';
import type { MemberDetails } from '../state/member-details.ts';
import { type MemberQuestion, type PollEach, createPollEach } from './poll-each.ts';

/** A healthy member responds in 5 to 20 ms. */
const DEADLINE_MS = 4000;

/**
 * The interval per member, and a rate limit across all clusters that bounds the CPU load with many members.
 */
const PACES = {
  state: { everyMs: 10_000, mostPerS: 50 },
  resources: { everyMs: 60_000, mostPerS: 5 },
  pools: { everyMs: 60_000, mostPerS: 10 },
} as const;
type RingName = keyof typeof PACES;

export type MemberPollsDeps = {
  client: LxdClient;
  endpoints: Pick<Endpoints, 'wayTo'>;
  details: MemberDetails;
  snapshot(): ClusterSnapshot;
  probeIntervalMs: number;
  /** Counts the members of all clusters that this proxy polls. */
  countMembers(): number;
  /** Updates the state of a slow poll after a response. */
  onRing(ring: RingName, step: (was: RingState) => RingState): void;
  /** API extensions of the member at this URL. Undefined before its first response. */
  extensionsOf(url: string): ReadonlySet<string> | undefined;
  /** Names of the cluster's pools, for members whose state does not include them. */
  poolNames(): readonly string[];
  clock: Clock;
  random(): number;
  signal: AbortSignal;
};

export function createMemberPolls(deps: MemberPollsDeps): PollEach<Listed> {
  const { client, endpoints, details, onRing, extensionsOf, poolNames, clock, signal } = deps;
  const now = clock.nowMs;
  const options = { deadlineMs: DEADLINE_MS, signal };

  const everyMs = (ring: RingName): number =>
    Math.max(PACES[ring].everyMs, (1000 * deps.countMembers()) / PACES[ring].mostPerS);
  /** The status of a slow poll is that of its latest request to any member. */
  const note = (ring: RingName, result: Result<unknown, Failure>): void =>
    onRing(ring, (was) => {
      const part = result.ok ? heardAt(now()) : failedAt(was, result.error, now());
      return { ...part, everyMs: everyMs(ring) };
    });
  const offers = (extension: string) => (member: Listed) => extensionsOf(member.url)?.has(extension) === true;

  const question = (
    ring: RingName,
    isOffered: (member: Listed) => boolean,
    ask: (member: Listed, origin: string) => Promise<Result<unknown, Failure>>,
  ): MemberQuestion<Listed> => ({
    isOffered,
    async ask(member) {
      const origin = endpoints.wayTo(member);
      if (origin === null) return false;
      const result = await ask(member, origin);
      if (!signal.aborted) note(ring, result);
      return result.ok;
    },
    everyMs: () => everyMs(ring),
  });

  const hasState = offers(STATE_EXTENSION);
  const questions = [
    question('state', hasState, async ({ server_name, url }, origin) => {
      const answer = await fetchMemberState(client, origin, server_name, options);
      details.updateState(url, partAnswer(answer), now());
      // One hanging pool fails the whole state request, so query the pools individually.
      if (!answer.ok && ANOTHER_POOL.has(answer.error.kind) && poolNames().length > 0) {
        details.updatePools(url, await askPools(origin), now());
      }
      return answer;
    }),
    question('resources', offers('resources'), async ({ url }, origin) => {
      const answer = await fetchResources(client, origin, options);
      details.updateHardware(url, partAnswer(answer), now());
      return answer;
    }),
    question(
      'pools',
      (member) => extensionsOf(member.url) !== undefined && !hasState(member) && poolNames().length > 0,
      async ({ url }, origin) => {
        const result = await askPools(origin);
        details.updatePools(url, result, now());
        return result;
      },
    ),
  ];

  /** Sequential, because each request makes the server query its disks. */
  const askPools = async (origin: string): Promise<PartAnswer<Map<string, PoolUsage>>> => {
    const usages = new Map<string, PoolUsage>();
    let leftOut: Failure | null = null;
    for (const name of poolNames()) {
      const answer = await fetchPoolUsage(client, origin, name, options);
      if (answer.ok) usages.set(name, answer.value.value);
      // A missing or broken pool must not hide the others.
      else if (!ANOTHER_POOL.has(answer.error.kind)) return err(answer.error);
      else if (answer.error.kind !== 'not-found') leftOut ??= answer.error;
    }
    return usages.size === 0 && leftOut !== null ? err(leftOut) : { ok: true, value: usages, leftOut };
  };

  const answering = (): Listed[] =>
    deps.snapshot().members.filter(({ probe }) => probe.state === 'answering');
  return createPollEach({ ...deps, questions, answering });
}

const ANOTHER_POOL: ReadonlySet<Failure['kind']> = new Set(['not-found', 'lxd-error', 'garbage', 'timeout']);

/**
 * Marks the slow polls that no responding member supports. For example, LXD 5.0 has no state endpoint. If
 * there is one, it also provides pool usage.
 */
export function withOffers(
  snapshot: ClusterSnapshot,
  extensionsOf: (url: string) => ReadonlySet<string> | undefined,
  nowMs: number,
): ClusterSnapshot {
  const { members, rings } = snapshot;
  if (members.every(({ url }) => extensionsOf(url) === undefined)) return snapshot;
  const missing = (extension: string): boolean =>
    !members.some(({ url }) => extensionsOf(url)?.has(extension) === true);
  const unsupported = (ring: RingState, extension: string): RingState =>
    ring.status === 'unsupported'
      ? ring
      : { ...failedAt(PENDING, lacking(extension), nowMs), everyMs: ring.everyMs };
  return {
    ...snapshot,
    rings: {
      ...rings,
      state: missing(STATE_EXTENSION) ? unsupported(rings.state, STATE_EXTENSION) : rings.state,
      resources: missing('resources') ? unsupported(rings.resources, 'resources') : rings.resources,
      pools: missing(STATE_EXTENSION) ? rings.pools : rings.state,
    },
  };
}
