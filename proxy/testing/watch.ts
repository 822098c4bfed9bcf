/** A simulated cluster that is watched, in the time of the test. Each ends with its test. */
import { expect, onTestFinished } from 'vitest';
import type { Authority } from '../lxd/authority.ts';
import { createLxdClient } from '../lxd/client.ts';
import { createEndpoints } from '../lxd/endpoints.ts';
import type { PinnedIdentity } from '../lxd/pinned-connector.ts';
import { identityFor } from '../lxd/testing/connect.ts';
import { ok } from '../result.ts';
import { type MemberDetails, createMemberDetails } from '../cluster/state/member-details.ts';
import { firstSnapshot } from '../cluster/state/snapshot.ts';
import type { Successor } from '../cluster/polling/succession.ts';
import { type ClusterPollingDeps, pollCluster } from '../cluster/polling/poll-cluster.ts';
import { seededRandom } from '../sim/random.ts';
import { type PemPair, type Sim, type SimOptions, startSim } from '../sim/sim.ts';
import type { LifecycleEvent } from '../wire/event.ts';
import type { ClusterSnapshot, Member } from '../wire/snapshot.ts';
import { type TestTime, startTime } from './time.ts';

export type Watching = {
  /** All that was published, oldest first. */
  snapshots: ClusterSnapshot[];
  /** The last of them; throws before the first. */
  latest(): ClusterSnapshot;
  /** Of the latest; throws when there is none of that name. */
  member(name: string): Member;
  /** The endpoints that were to be remembered last. */
  learned(): readonly string[];
  /** LXD's events that came with them, oldest first. */
  events: LifecycleEvent[];
  /** What was taken down of each member. */
  register: MemberDetails;
  /** Who presented another certificate, each time it was seen. */
  mismatches: string[];
  /** Goes on with another certificate or pin. */
  use(identity: PinnedIdentity): void;
  /** Every question that was asked: whom, what, and when. */
  asked: { origin: string; path: string; atMs: number }[];
  /** When a connection was made only to see a certificate. */
  lookedAtMs: number[];
  /** Waits until there is a list, and all in it answer. */
  settled(): Promise<void>;
};

export type WatchOptions = {
  identity: PinnedIdentity;
  endpoints: readonly string[];
  /** Where the settings say that members are asked, by name. */
  members?: ReadonlyMap<string, string>;
  /** Goes on with a certificate that succeeds the pinned one; otherwise nobody does. */
  follows?: boolean;
  /** Who may vouch for such a certificate. */
  authority?: Authority;
  /** Of roll calls and probes; as by default in the settings unless told. */
  intervalMs?: number;
  /** What it shares with other clusters. */
  fleet?: Pick<ClusterPollingDeps, 'spacing' | 'countMembers' | 'countClusters'>;
  /** What comes of an answer before it is read. */
  alter?: (path: string, body: string) => string;
};

function watch(
  time: TestTime,
  {
    identity: initial,
    endpoints,
    members,
    follows = false,
    authority,
    intervalMs = 2000,
    fleet,
    alter = (_path, body) => body,
  }: WatchOptions,
): Watching {
  const { clock } = time;
  const snapshots: ClusterSnapshot[] = [];
  const asked: Watching['asked'] = [];
  const lookedAtMs: number[] = [];
  const events: LifecycleEvent[] = [];
  const register = createMemberDetails();
  const mismatches: string[] = [];
  let learned: readonly string[] = [];
  const client = createLxdClient(initial);
  const timed = time.through(client);
  const cluster = {
    key: 'test',
    name: 'test',
    demo: false,
    rollCallIntervalMs: intervalMs,
    probeIntervalMs: intervalMs,
  };
  const first = firstSnapshot(cluster, clock.nowMs());
  const use = (identity: PinnedIdentity): void => {
    client.use(identity);
    watcher.reconnect();
  };
  const succeed = ({ fingerprint }: Successor): void => use({ ...initial, serverFingerprint: fingerprint });
  const watcher = pollCluster({
    cluster,
    first,
    recording: () => first.recording,
    client: {
      ...timed,
      look(origin) {
        lookedAtMs.push(clock.nowMs());
        return timed.look(origin);
      },
      async get(origin, path, options) {
        asked.push({ origin, path, atMs: clock.nowMs() });
        const answer = await timed.get(origin, path, options);
        if (!answer.ok) return answer;
        const body = Buffer.from(alter(path, answer.value.body.toString('utf8')));
        return ok({ ...answer.value, body });
      },
    },
    endpoints: createEndpoints(endpoints, [], members),
    validity: () => ({ clientNotAfterMs: null, serverNotAfterMs: null }),
    details: register,
    publish(snapshot, heard) {
      snapshots.push(snapshot);
      events.push(...heard);
    },
    onFrame: () => {},
    onMismatch: (origin) => void mismatches.push(origin),
    onLearned: (origins) => {
      learned = origins;
    },
    ...(follows ? { onSuccessor: succeed } : {}),
    ...fleet,
    authority: () => authority ?? null,
    clock,
    random: seededRandom(1),
  });
  onTestFinished(async () => {
    watcher.stop();
    await client.close();
  });
  const latest = (): ClusterSnapshot => {
    const snapshot = snapshots.at(-1);
    if (snapshot === undefined) throw new Error('nothing was published yet');
    return snapshot;
  };
  return {
    snapshots,
    latest,
    member(name) {
      const member = latest().members.find(({ server_name }) => server_name === name);
      if (member === undefined) throw new Error(`${name} is not in the list`);
      return member;
    },
    learned: () => learned,
    use,
    asked,
    lookedAtMs,
    events,
    register,
    mismatches,
    settled: () =>
      time.until(() => {
        const heard = latest();
        expect(heard.parts.members.status).toBe('ok');
        expect(new Set(heard.members.map(({ probe }) => probe.state))).toEqual(new Set(['answering']));
      }),
  };
}

type WatchedCluster = TestTime & {
  time: TestTime;
  sim: Sim;
  /** The address of the member that joined as the n-th, from 1. */
  urlOf(number: number): string;
  identity(): PinnedIdentity;
  /** Watches the cluster from some of its addresses, all unless told. */
  watch(options?: Partial<WatchOptions>): Watching;
};

type ClusterOptions = SimOptions & {
  /** Whose certificate is used; of one who may view everything, unless told. */
  who?: 'admin' | 'restricted' | 'restrictedWithProjects' | 'viewer';
  /** Of another cluster, where there are two. */
  time?: TestTime;
};

/** A cluster of three unless told. */
export async function startCluster({
  who = 'viewer',
  time = startTime(),
  ...options
}: ClusterOptions = {}): Promise<WatchedCluster> {
  const sim = await startSim({ members: 3, instances: 12, clock: time.clock, ...options });
  onTestFinished(() => sim.close());
  time.include(sim);
  const viewer: PemPair = sim[who];
  const identity = (): PinnedIdentity => identityFor({ viewer, serverFingerprint: sim.serverFingerprint });
  return {
    ...time,
    time,
    sim,
    urlOf: (number) => sim.endpoints[number - 1] ?? '',
    identity,
    watch: (differs = {}) => watch(time, { identity: identity(), endpoints: sim.endpoints, ...differs }),
  };
}
