/** Polls a simulated cluster with a fake clock. Both stop when the test ends. */

import { expect, onTestFinished } from 'vitest';
import type { RotatedCertificate } from '../core/cluster/polling/certificate-rotation.ts';
import { canStallLists } from '../core/cluster/polling/list-schedules.ts';
import { type ClusterPollingDeps, pollCluster } from '../core/cluster/polling/poll-cluster.ts';
import { type MemberDetails, createMemberDetails } from '../core/cluster/state/member-details.ts';
import { firstSnapshot } from '../core/cluster/state/snapshot.ts';
import type { Authority } from '../core/lxd/authority.ts';
import { type LxdClient, createLxdClient } from '../core/lxd/client.ts';
import { createCostlyRequests } from '../core/lxd/costly-requests.ts';
import { type KnownAddresses, NO_ADDRESSES, createEndpoints } from '../core/lxd/endpoints.ts';
import type { PinnedIdentity } from '../core/lxd/pinned-connector.ts';
import { identityFor } from '../core/lxd/testing/connect.ts';
import { err, ok } from '../core/util/result.ts';
import type { LifecycleEvent } from '../core/wire/event.ts';
import type { ClusterSnapshot, Member } from '../core/wire/snapshot.ts';
import { seededRandom } from '../sim/random.ts';
import { type PemPair, type Sim, type SimOptions, startSim } from '../sim/sim.ts';
import { type TestTime, startTime } from './time.ts';

export type Watching = {
  /** All published snapshots, oldest first. */
  snapshots: ClusterSnapshot[];
  /** Throws if no snapshot has been published yet. */
  latest(): ClusterSnapshot;
  /** Returns a member of the latest snapshot, or throws if it is missing. */
  member(name: string): Member;
  /** The most recently saved addresses. */
  known(): KnownAddresses;
  /** The LXD events published with the snapshots, oldest first. */
  events: LifecycleEvent[];
  register: MemberDetails;
  /** One entry for each certificate mismatch, naming the server. */
  mismatches: string[];
  /** Switches to a different certificate or pin. */
  use(identity: PinnedIdentity): void;
  /** All requests sent. */
  asked: { origin: string; path: string; atMs: number }[];
  /** Times of the connections made only to check a certificate. */
  lookedAtMs: number[];
  /** Waits until the member list is loaded and all members respond. */
  settled(): Promise<void>;
};

export type WatchOptions = {
  identity: PinnedIdentity;
  endpoints: readonly string[];
  /** The metrics certificate. */
  metrics?: PinnedIdentity;
  /** Configured member addresses, by name. */
  members?: ReadonlyMap<string, string>;
  /** What an earlier run knew about the addresses. */
  saved?: KnownAddresses;
  /** Whether to accept a successor of the pinned certificate. Defaults to false. */
  follows?: boolean;
  /** The CA that can validate a successor certificate. */
  authority?: Authority;
  /** The poll and probe interval. Defaults to the configuration's default. */
  intervalMs?: number;
  /** State shared with other clusters. */
  fleet?: Pick<ClusterPollingDeps, 'spacing' | 'countMembers' | 'countClusters'>;
  /** Without it, the readings of instances have no settings to compare. */
  userKeys?: ClusterPollingDeps['userKeys'];
  /** Transforms a response body before it is parsed. */
  alter?: (path: string, body: string, origin: string) => string;
  /** Makes the server respond to a request with status 500. */
  fails?: (path: string, origin: string) => boolean;
  /** Returns the time to add to the measured duration of a request. */
  slowMs?: (path: string) => number;
};

function watch(
  time: TestTime,
  {
    identity: initial,
    endpoints,
    metrics,
    members = new Map(),
    saved = NO_ADDRESSES,
    follows = false,
    authority,
    intervalMs = 2000,
    fleet,
    userKeys,
    alter = (_path, body) => body,
    fails = () => false,
    slowMs = () => 0,
  }: WatchOptions,
): Watching {
  const { clock } = time;
  const snapshots: ClusterSnapshot[] = [];
  const asked: Watching['asked'] = [];
  const lookedAtMs: number[] = [];
  const events: LifecycleEvent[] = [];
  const register = createMemberDetails();
  const mismatches: string[] = [];
  let known = saved;
  const client = createLxdClient(initial);
  const timed = time.through(client);
  const metricsClient = metrics ? time.through(createLxdClient(metrics)) : null;
  const cluster = {
    key: 'test',
    name: 'test',
    demo: false,
    rollCallIntervalMs: intervalMs,
    probeIntervalMs: intervalMs,
  };
  const first = firstSnapshot(cluster, clock.nowMs());
  const costly = createCostlyRequests({
    clock,
    mayStall: () => canStallLists(snapshots.at(-1) ?? first, clock.nowMs()),
  });
  const use = (identity: PinnedIdentity): void => {
    client.use(identity);
    watcher.reconnect();
  };
  const succeed = ({ fingerprint }: RotatedCertificate): void =>
    use({ ...initial, serverFingerprint: fingerprint });
  const watcher = pollCluster({
    cluster,
    first,
    recording: () => first.recording,
    costly,
    client: costly.limit<LxdClient>({
      ...timed,
      fetchFingerprint(origin) {
        lookedAtMs.push(clock.nowMs());
        return timed.fetchFingerprint(origin);
      },
      async get(origin, path, options) {
        asked.push({ origin, path, atMs: clock.nowMs() });
        if (fails(path, origin)) return err({ kind: 'lxd-error', message: `GET ${path}: 500 broken` });
        const answer = await timed.get(origin, path, options);
        if (!answer.ok) return answer;
        const body = Buffer.from(alter(path, answer.value.body.toString('utf8'), origin));
        return ok({ ...answer.value, body, ms: answer.value.ms + slowMs(path) });
      },
    }),
    metricsClient: () => metricsClient,
    endpoints: createEndpoints(endpoints, { members, saved, onChange: (next) => void (known = next) }),
    validity: () => ({ clientNotAfterMs: null, serverNotAfterMs: null }),
    details: register,
    publish(snapshot, heard) {
      snapshots.push(snapshot);
      events.push(...heard);
    },
    onFrame: () => {},
    onMismatch: (origin) => void mismatches.push(origin),
    ...(follows ? { onSuccessor: succeed } : {}),
    ...fleet,
    ...(userKeys && { userKeys }),
    authority: () => authority ?? null,
    clock,
    random: seededRandom(1),
  });
  onTestFinished(async () => {
    watcher.stop();
    await client.close();
    await metricsClient?.close();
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
    known: () => known,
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
  /** The URL of the nth member to join, starting at 1. */
  urlOf(number: number): string;
  identity(): PinnedIdentity;
  /** Starts polling the cluster, using all of its addresses by default. */
  watch(options?: Partial<WatchOptions>): Watching;
};

type ClusterOptions = SimOptions & {
  /** The client certificate to use. Defaults to one that can view everything. */
  who?: 'admin' | 'restricted' | 'restrictedWithProjects' | 'viewer';
  /** Pass another cluster's clock to share it. */
  time?: TestTime;
};

/** Starts a cluster with three members by default. */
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
