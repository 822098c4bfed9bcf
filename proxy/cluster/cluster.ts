/** One cluster while Rollcall serves: what is known of it, its past, the way to it, and the polling that keeps that up to date. */
import type { FastifyBaseLogger } from 'fastify';
import { systemClock } from '../clock.ts';
import type { ClusterConfig } from '../config/config.ts';
import { withPin } from '../config/kept-pin.ts';
import type { Past } from '../history/history.ts';
import { type Recalled, inTime, knownSnapshot, lastJudgement, readLast, recall } from '../history/recall.ts';
import type { HistoryStore } from '../history/store.ts';
import { type RequestResult, createLxdClient } from '../lxd/client.ts';
import { createEndpoints } from '../lxd/endpoints.ts';
import type { ClusterView } from '../wire/delta.ts';
import type { LifecycleEvent } from '../wire/event.ts';
import type { ClusterSnapshot } from '../wire/snapshot.ts';
import type { ActionRun } from '../wire/action.ts';
import { type ActorCalls, type ClusterCalls, createActor, createClusterCalls } from './calls.ts';
import type { EndpointMemory } from './endpoint-memory.ts';
import { type EventFrames, type RecentFrames, createEventFrames } from './event-frames.ts';
import type { PinMemory } from './pin-memory.ts';
import { type ClusterPolling, pollCluster } from './polling/poll-cluster.ts';
import type { Spacing } from './polling/spacing.ts';
import type { Successor } from './polling/succession.ts';
import { recordCluster } from './recording.ts';
import type { ClusterViews } from './state/cluster-views.ts';
import { type MemberDetails, type SharedDetail, createMemberDetails } from './state/member-details.ts';
import { withTimesMoved } from './state/moved-times.ts';
import { firstSnapshot } from './state/snapshot.ts';

/** A cluster as everybody sees it who reads it, or asks it something. */
export type Cluster = Pick<ClusterCalls, 'get'> & {
  key: string;
  /** By which the settings group it with others. */
  labels(): ClusterConfig['labels'];
  /** The way to have it do something, as whom the settings name for that alone; null: they name nobody. */
  actor(): ActorCalls | null;
  /** Has everybody see these actions. */
  showActions(runs: readonly ActionRun[]): void;
  /** What is known of it now. */
  view(): ClusterView;
  /** What is known of single members beyond that. */
  members: MemberDetails;
  /** What was before now. */
  past: Past;
  events: EventFrames;
  /** How many requests to it came to what since the start. */
  requests(): ReadonlyMap<RequestResult, number>;
};

export type ClusterDeps = {
  views: ClusterViews;
  spacing: Spacing;
  store: HistoryStore;
  /** Names this run of the proxy. */
  run: string;
  /** Where learned addresses are kept; null: the cluster is simulated, and they mean nothing to the next run. */
  addresses: EndpointMemory | null;
  /** Where the certificates are kept that clusters have in place of those of the settings; none: it is told anew after a start. */
  pins?: PinMemory;
  rollCallIntervalMs: number;
  probeIntervalMs: number;
  log: FastifyBaseLogger;
  now(): number;
  random(): number;
};

/** A part of all that is known of a cluster now, as one Rollcall shares it with others. */
export type SharedPart =
  | { kind: 'view'; value: ClusterView }
  | { kind: 'events'; value: RecentFrames }
  | SharedDetail;

export type ServedCluster = Cluster & {
  /** As the settings have it at present. */
  config(): ClusterConfig;
  /** Begins to poll and record it. */
  start(): void;
  /** As `start`, after another Rollcall did so: goes on from what that one recorded, if that can be read now. `run`: names this time. */
  takeOver(run: string, canRead: boolean): Promise<void>;
  /** Polls and records it no more, as others do so from now on. */
  follow(): void;
  /** Polls it all the same, and records nothing: what the others tell of it can't be read here. */
  pollBeside(): void;
  /** All that is known of it now, for others to take. Where it is new, the value is another object. */
  share(): Iterable<SharedPart>;
  /** Takes what another Rollcall shares. */
  take(part: SharedPart): void;
  /** Resolves once what is shown is recorded, or that takes too long. */
  recorded(): Promise<void>;
  /** Has it reached with the certificates and the pin of these settings from now on. */
  use(config: ClusterConfig): void;
  /** Has it found by these labels from now on. */
  label(labels: ClusterConfig['labels']): void;
  /** The clock of this machine was set by so much: what was timed before is moved along, and the polling begins anew. */
  clockSet(byMs: number): void;
  /** Ends the polling, and writes down what is left. What is known of it stays. */
  stop(): Promise<void>;
  /** Ends the connections to it, when nobody asks it anything any more. */
  close(): Promise<void>;
  /** Ends all of it, and forgets what is known now. Its past stays in the store. */
  remove(): Promise<void>;
};

/** Begins with what is remembered of the cluster. */
export async function openCluster(configured: ClusterConfig, deps: ClusterDeps): Promise<ServedCluster> {
  const { views, store, run, addresses, rollCallIntervalMs, probeIntervalMs, log, now } = deps;
  const { key, name } = configured;
  const watched = { key, name, demo: addresses === null, rollCallIntervalMs, probeIntervalMs };
  const learned = (await addresses?.recall(key)) ?? [];
  let recalled = await recall(store, key);
  const holding = recalled?.holding ?? null;
  const first = knownSnapshot(firstSnapshot(watched, now()), holding, recalled?.samples);
  const client = createLxdClient(configured);
  const endpoints = createEndpoints(
    configured.endpoints,
    learned,
    new Map(Object.entries(configured.members ?? {})),
  );
  const members = createMemberDetails();
  const events = createEventFrames();
  const view = (): ClusterView => views.view(key);
  const known = { endpoints, members: () => view().snapshot.members };
  const actor = createActor(configured, known);
  let actions: ActionRun[] = [];
  views.add(first, recalled && { ...recalled, judged: lastJudgement(holding) });
  const recording = recordCluster({
    store,
    watched,
    members,
    operations: () => view().snapshot.operations,
    numberFrom: views.numberFrom,
    onReadable: (since) => void goOn(since, true),
    log,
    now,
  });
  let config = configured;
  let watcher: ClusterPolling | undefined;
  /** Others poll it, and tell. */
  let isTold = false;
  /** So many times it began or ended to be polled from here. */
  let turns = 0;
  /** Something is shown that may not be recorded yet. */
  let hasNews = false;

  const use = (next: ClusterConfig): void => {
    config = next;
    client.use(next);
    actor.use(next);
    watcher?.reconnect();
  };
  const succeed = async ({ fingerprint, by }: Successor): Promise<void> => {
    const before = config;
    const next = withPin(before, fingerprint);
    const told = { cluster: key, before: before.serverFingerprint, after: fingerprint, by };
    log.warn(told, 'the cluster has a new certificate, which is pinned from now on');
    const kept = { insteadOf: next.settingsFingerprint ?? fingerprint, fingerprint };
    await deps.pins?.keep(key, kept).catch((error: unknown) => {
      log.error(
        { err: error, cluster: key },
        'its new certificate could not be saved: accept it after the next start',
      );
    });
    // The settings may have been changed meanwhile, and have the last word.
    if (config === before) use(next);
  };
  const withActions = ({ actions: _before, ...rest }: ClusterSnapshot): ClusterSnapshot =>
    actions.length === 0 ? rest : { ...rest, actions };
  const publish = (snapshot: ClusterSnapshot, heard: readonly LifecycleEvent[] = []): void => {
    const { view: next, delta } = views.publish(withActions(snapshot), heard);
    hasNews ||= delta.changes.length > 0 || delta.events.length > 0;
    recording.add(next, delta);
  };
  const show = (next: ClusterView): void => views.show({ ...next, snapshot: withActions(next.snapshot) });
  const stopPolling = (): void => {
    watcher?.stop();
    watcher = undefined;
    turns += 1;
  };
  const poll = (from: ClusterSnapshot): void => {
    watcher = pollCluster({
      cluster: watched,
      first: from,
      recording: () => recording.state() ?? view().snapshot.recording,
      client,
      endpoints,
      validity: () => ({
        clientNotAfterMs: config.clientCertNotAfterMs,
        serverNotAfterMs: config.serverCertNotAfterMs,
      }),
      details: members,
      runs: () => actions,
      publish,
      onFrame: events.publish,
      onLearned: (found) => void addresses?.remember(key, found),
      onMismatch: logMismatch(key, log),
      authority: () => config.authority ?? null,
      onSuccessor: (next) => void succeed(next),
      spacing: deps.spacing,
      countMembers: views.countMembers,
      countClusters: views.countClusters,
      clock: { ...systemClock, nowMs: now },
      random: deps.random,
    });
  };
  /** What is recorded, and has its numbers end below those that are given from now on. */
  const readRecorded = async (): Promise<Recalled | undefined> => {
    const [latest, lastId] = await Promise.all([readLast(store, key, view()), store.lastChangeId()]);
    if (!lastId.ok) return undefined;
    views.numberFrom(lastId.value);
    return latest;
  };
  /** Polls and records it, from what is recorded on if that can be read. */
  const goOn = async (next: string, canRead: boolean): Promise<void> => {
    stopPolling();
    void recording.stop();
    const turn = turns;
    const reading = canRead ? readRecorded() : Promise.resolve(undefined);
    let latest = await inTime(reading);
    if (turn !== turns) return;
    if (canRead && latest === undefined) {
      // A slow store holds up no viewer. What is seen until it has been read is found once more, and recorded then.
      poll(view().snapshot);
      latest = await reading;
      if (turn !== turns) return;
      stopPolling();
    }
    let from = view().snapshot;
    if (latest !== undefined) {
      from = knownSnapshot(firstSnapshot(watched, now()), latest.holding, latest.samples);
      views.resume(from, { ...latest, judged: lastJudgement(latest.holding) });
    }
    recording.begin(next, latest);
    poll(from);
  };

  return {
    key,
    labels: () => config.labels,
    view,
    members,
    past: recording.past,
    events,
    get: createClusterCalls({ ...known, client }).get,
    actor: actor.calls,
    showActions(runs) {
      actions = [...runs];
      if (isTold) show(view());
      else publish(view().snapshot);
    },
    requests: client.requests,
    config: () => config,
    start() {
      recording.begin(run, recalled);
      // Every fact that was read is in it, beside what becomes of them.
      recalled = undefined;
      poll(view().snapshot);
    },
    takeOver(next, canRead) {
      isTold = false;
      return goOn(next, canRead);
    },
    follow() {
      isTold = true;
      stopPolling();
      void recording.stop();
    },
    pollBeside() {
      isTold = false;
      stopPolling();
      poll(view().snapshot);
    },
    *share() {
      yield { kind: 'events', value: events.recent() };
      yield* members.share();
      yield { kind: 'view', value: view() };
    },
    take(part) {
      if (part.kind === 'events') events.relay(part.value);
      else if (part.kind !== 'view') members.take(part);
      else {
        show(part.value);
        const { snapshot } = view();
        members.record(snapshot);
        endpoints.learn(snapshot.members.map(({ url }) => url));
      }
    },
    async recorded() {
      if (!hasNews) return;
      hasNews = false;
      await recording.settled();
    },
    clockSet(byMs) {
      if (watcher === undefined) return;
      watcher.stop();
      members.clockSet(byMs);
      recording.clockSet(byMs);
      // Whatever is due at a time would be due at a wrong one.
      const moved = withTimesMoved(view().snapshot, byMs, now());
      views.redate(moved);
      poll(moved);
    },
    use,
    label(labels) {
      const { labels: _before, ...rest } = config;
      config = { ...rest, ...(labels && { labels }) };
    },
    async stop() {
      stopPolling();
      await recording.stop();
    },
    async close() {
      await Promise.all([client.close(), actor.close()]);
    },
    async remove() {
      stopPolling();
      views.remove(key);
      events.end();
      await Promise.all([recording.stop(), client.close(), actor.close()]);
    },
  };
}

/** Says once of each server and certificate that it is not the pinned one, and that others are asked instead. */
function logMismatch(cluster: string, log: FastifyBaseLogger): (origin: string, message: string) => void {
  const told = new Set<string>();
  return (origin, message) => {
    if (told.has(`${origin} ${message}`)) return;
    told.add(`${origin} ${message}`);
    log.error(
      { cluster, origin, reason: message },
      'not the pinned certificate: Rollcall sends this server nothing',
    );
  };
}
