/** What each member is asked for itself, at its own address, on rings slower than the roll call. */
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

/** A member that is well takes 5 to 20 ms. */
const DEADLINE_MS = 4000;

/** How often each member is asked, and how many of all clusters at most in a second, so that a thousand do not keep this process busy. */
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
  /** Of all clusters that are polled from here. */
  countMembers(): number;
  /** Takes how a ring stands after an answer. */
  onRing(ring: RingName, step: (was: RingState) => RingState): void;
  /** What the member at this URL last said it offers; undefined: it has not answered yet. */
  extensionsOf(url: string): ReadonlySet<string> | undefined;
  /** Names of the cluster's pools, for members that do not tell of them with their state. */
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
  /** The ring as a whole stands as the last member that was asked. */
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
      // One pool that hangs costs the whole state: the others tell of themselves.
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

  /** One after the other: each is asked of the disks anew. */
  const askPools = async (origin: string): Promise<PartAnswer<Map<string, PoolUsage>>> => {
    const usages = new Map<string, PoolUsage>();
    let leftOut: Failure | null = null;
    for (const name of poolNames()) {
      const answer = await fetchPoolUsage(client, origin, name, options);
      if (answer.ok) usages.set(name, answer.value.value);
      // A pool that is not on this member, or that is broken, must not hide the others.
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
 * Notes which rings the servers do not offer at all, by what the members say that answer: LXD 5.0 has no state.
 * Pools are told with the state where there is one.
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
