/** Polls one cluster for ever, whatever hangs, and publishes what it sees. */
import { type Clock, isWithin } from '../../clock.ts';
import type { Authority } from '../../lxd/authority.ts';
import type { LxdClient } from '../../lxd/client.ts';
import type { Endpoints, Listed } from '../../lxd/endpoints.ts';
import { toEvent } from '../../lxd/read/events.ts';
import type { ActionRun } from '../../wire/action.ts';
import { type LifecycleEvent, MAX_EVENTS } from '../../wire/event.ts';
import type { Recording } from '../../wire/moment.ts';
import type { ClusterSnapshot, Failure, Member } from '../../wire/snapshot.ts';
import { staleAfterMs } from '../../domain/freshness.ts';
import { isFinal, maintenanceOf } from '../../domain/operation.ts';
import { somebodyAnswers } from '../../domain/reachability.ts';
import { shapeOf } from '../../domain/witness.ts';
import { startClusterPolls, withRefusals } from './cluster-polls.ts';
import { listenToEvents } from './event-socket.ts';
import { createMemberPolls, withOffers } from './member-polls.ts';
import { createCurrentSnapshot } from '../state/current-snapshot.ts';
import { createMaintenanceTracker } from '../state/maintenance-tracker.ts';
import { createMoveBuffer } from '../state/move-buffer.ts';
import { createOperations } from '../state/operations.ts';
import { nextPauseMs, onGrid, probePauseMs } from './next-pause.ts';
import { failedAt, heardAt } from '../state/part.ts';
import { type Answering, createProber } from './prober.ts';
import type { MemberDetails } from '../state/member-details.ts';
import { createMemberPoll } from './poll-members.ts';
import { type ProbeFinding, type Watched, stateOf, withHealed, withRing } from '../state/snapshot.ts';
import { type Spacing, createSpacing } from './spacing.ts';
import type { Successor } from './succession.ts';
import { watchTrust } from './trust-watch.ts';
import { createUnexplained } from './unexplained.ts';
import { createWayFinder } from './way-finder.ts';

/** Findings that come this close together make one snapshot. */
const PUBLISH_AFTER_MS = 60;
/** Publishing waits for the next multiple of this, so that the process wakes once for all clusters that were polled together. */
const PUBLISH_GRID_MS = 25;
/** Probes that found what the last ones found, which is nearly all, can wait for the rest of their round. */
const PUBLISH_PROBES_AFTER_MS = 700;
/** Routine answers, like the numbers of members, are 10 s or more apart, and can wait for the next poll. */
const PUBLISH_ROUTINE_AFTER_MS = 2200;
/** What LXD tells of comes in bursts, and is for reading. */
const PUBLISH_EVENTS_AFTER_MS = 400;
/** A burst of events, as an evacuation makes, must not become a burst of roll calls. */
const REFRESH_GAP_MS = 500;
/** After this part of their pause probes go with a poll, so that what both find makes one snapshot. */
const NEARLY_DUE = 0.9;

export type ClusterPollingDeps = {
  cluster: Watched;
  /** What is known of it to begin with. */
  first: ClusterSnapshot;
  client: LxdClient;
  endpoints: Endpoints;
  /** Until when both certificates are valid, ms UTC, as far as the settings tell; nulls: they do not. */
  validity(): { clientNotAfterMs: number | null; serverNotAfterMs: number | null };
  /** `events`: what LXD told of since the last time, oldest first. */
  publish(snapshot: ClusterSnapshot, events: readonly LifecycleEvent[]): void;
  /** How the recording of all this goes. */
  recording(): Recording;
  /** Actions that were started from Rollcall. */
  runs?: () => readonly ActionRun[];
  /** Takes what the members tell of themselves. */
  details: MemberDetails;
  /** A frame of LXD's event socket as it came; anything may be in it. */
  onFrame(frame: unknown): void;
  /** The learned endpoints grew: the place to remember them. */
  onLearned(endpoints: readonly string[]): void;
  /** A server presented another certificate than the pinned one; told with every try. */
  onMismatch(origin: string, message: string): void;
  /** The authority that may vouch for another certificate of the cluster, by the settings. */
  authority?: () => Authority | null;
  /** The cluster has another certificate, by which it is to be known: the place to keep that, and to go on with it. */
  onSuccessor?: (next: Successor) => void;
  /** Shared with the other clusters; none: there are no others. */
  spacing?: Spacing;
  /** Of this cluster and the others. */
  countMembers?: () => number;
  /** This one and the others. */
  countClusters?: () => number;
  clock: Clock;
  random(): number;
};

export type ClusterPolling = {
  /** The client goes on with another certificate or pin: what has failed is tried again at once. */
  reconnect(): void;
  stop(): void;
};

const NOT_LISTENING: Failure = { kind: 'reset', message: 'the event socket of the cluster is closed' };

export function pollCluster(deps: ClusterPollingDeps): ClusterPolling {
  const { cluster, client, endpoints, details, clock, random, spacing = createSpacing(clock) } = deps;
  const now = clock.nowMs;
  const stopping = new AbortController();
  const { signal } = stopping;
  const current = createCurrentSnapshot(deps.first);
  const snapshot = current.get;
  /** Roll calls in a row that nobody answered, while no member showed that it is there. */
  let silentCalls = 0;

  const operations = createOperations((name) =>
    snapshot().members.some(({ server_name }) => server_name === name),
  );
  let heard: LifecycleEvent[] = [];
  /** By URL, what the member there last said it offers. */
  const offered = new Map<string, ReadonlySet<string>>();
  const extensionsOf = (url: string): ReadonlySet<string> | undefined => offered.get(url);

  const unexplained = createUnexplained(clock, () => publishWithin(PUBLISH_AFTER_MS));

  const moves = createMoveBuffer();
  const maintenance = createMaintenanceTracker({
    members: deps.first.members,
    refreshMembers: () => refreshSoon(),
    refreshInstances: () => clusterPolls.membersTurned(),
  });

  let cancelPublish = (): void => {};
  let publishAtMs = Number.POSITIVE_INFINITY;
  let publishedThisBeat = false;
  const publish = (): void => {
    cancelPublish();
    publishAtMs = Number.POSITIVE_INFINITY;
    if (signal.aborted) return;
    const configured = deps.validity();
    const certificates = {
      ...configured,
      serverNotAfterMs: client.serverNotAfterMs() ?? configured.serverNotAfterMs,
    };
    publishedThisBeat = true;
    const latest = {
      ...snapshot(),
      certificates,
      trust: trustWatch.trust(),
      observedAtMs: now(),
      operations: operations.list(now()),
      recording: deps.recording(),
    };
    const offering = withOffers(latest, extensionsOf, now());
    current.set(details.mergeInto(withRefusals(offering, memberPoll.extensions(), now())));
    const instances = details.instances.list();
    const shown = maintenance.apply({
      snapshot: unexplained.shown(snapshot()),
      runs: deps.runs?.() ?? [],
      instances,
      instancesRequestedAtMs: clusterPolls.instancesRequestedAtMs(),
    });
    const events = moves.pass(heard.map(maintenance.attribute), instances, now());
    heard = [];
    deps.publish(shown, events);
    details.record(shown);
    // Pages see by themselves when the list gets too old: the record has to turn at the same moment.
    const [listedAtMs, tooOldMs] = [shown.parts.members.observedAtMs ?? 0, staleAfterMs(shown) + 1];
    if (isWithin(clock, listedAtMs, tooOldMs)) publishWithin(listedAtMs + tooOldMs - now());
  };
  const publishWithin = (ms: number): void => {
    if (now() + ms >= publishAtMs) return;
    publishAtMs = now() + ms;
    cancelPublish();
    cancelPublish = clock.setTimeout(publish, ms);
  };
  const update = (step: (before: ClusterSnapshot) => ClusterSnapshot, withinMs = PUBLISH_AFTER_MS): void => {
    if (signal.aborted) return;
    const before = snapshot();
    const after = step(before);
    current.set(after);
    if (after.parts.members !== before.parts.members) unexplained.clear();
    publishWithin(Math.ceil((now() + withinMs) / PUBLISH_GRID_MS) * PUBLISH_GRID_MS - now());
  };

  /** Somebody is there: the long pauses end now. */
  const endSilence = (): void => {
    if (silentCalls === 0 || signal.aborted) return;
    silentCalls = 0;
    refreshSoon();
    probeAll();
  };

  const memberPoll = createMemberPoll({
    client,
    endpoints,
    snapshot,
    update,
    probeAnswerAt: (origin) => prober.answerAt(origin),
    onHeard: endSilence,
    onWaiting: () => void prober.probe(membersToProbe()),
    onLeft: (origin) => events.distrust(origin),
    onLearned: deps.onLearned,
    onMismatch(origin, message) {
      deps.onMismatch(origin, message);
      trustWatch.suspect();
    },
    clock,
    signal,
  });

  const takeFinding = (member: Listed, finding: ProbeFinding, server: Answering | null): void => {
    if (server !== null) {
      memberPoll.heardFrom(server.origin, server.info);
      offered.set(member.url, server.info.apiExtensions);
      details.updateServer(member.url, server.info.facts, now());
    }
    if (server?.info.clustered === true) trustWatch.told(server.info.facts.certificate_fingerprint);
    if ('latencyMs' in finding) {
      endSilence();
      memberPolls.answered(member);
    } else memberPolls.forget(member.url);
    const before = current.member(member)?.probe;
    current.probed(member.url, finding, now());
    publishWithin(PUBLISH_PROBES_AFTER_MS);
    if (before !== undefined && before.state !== stateOf(finding)) {
      const after = current.member(member);
      if (after !== undefined) unexplained.add(after, before, snapshot());
      publishWithin(PUBLISH_AFTER_MS);
      // A daemon that crashes sends no event for the end of its operations.
      const isInterrupted = snapshot().operations.some(
        (operation) => !isFinal(operation) && maintenanceOf(operation)?.member === member.server_name,
      );
      if (isInterrupted) clusterPolls.refreshOperations();
      // Its status stays Evacuated, so nothing else signals that its instances can be read again.
      if (after?.status === 'Evacuated' && before.state === 'silent') clusterPolls.membersTurned();
      // What it means that somebody came or went is for the others to tell.
      refreshSoon();
    }
    if ('failure' in finding && finding.failure.kind === 'pin-mismatch') trustWatch.suspect();
    const origin = endpoints.wayTo(member);
    if ('failure' in finding && origin !== null) events.distrust(origin);
  };
  const ways = createWayFinder({
    client,
    endpoints,
    members: () => snapshot().members,
    listed: current.member,
    candidates: () => memberPoll.candidates(),
    onOutcome: takeFinding,
    clock,
    signal,
  });
  const prober = createProber({
    client,
    endpoints,
    spacing,
    clock,
    signal,
    isListed: (name) => snapshot().members.some(({ server_name }) => server_name === name),
    onFinding(member, finding, server) {
      const judged = ways.judge(member, finding);
      if (judged !== null) takeFinding(member, judged, server);
    },
  });

  let calling = false;
  let calledForMeanwhile = false;
  const pollMembers = async (): Promise<void> => {
    if (calling) return;
    calling = true;
    const known = new Map(snapshot().members.map(({ url, status }) => [url, status]));
    const isFirstList = known.size === 0;
    const outcome = await memberPoll.call();
    calling = false;
    if (signal.aborted) return;
    if (outcome === 'unanswered' && !somebodyAnswers(snapshot(), now())) silentCalls += 1;
    if (outcome === 'doubtful' || calledForMeanwhile) refreshSoon();
    // New members, and those of which LXD has something new to say, are probed at once, not a beat later.
    const turned = snapshot().members.filter(({ url, status }) => known.get(url) !== status);
    for (const { url } of snapshot().members) known.delete(url);
    for (const gone of known.keys()) memberPolls.forget(gone);
    if (turned.length === 0) return;
    if (!isFirstList) clusterPolls.membersTurned();
    // Only the operation shows whether the evacuation is still running, and its event may have been missed.
    if (!isFirstList && turned.some(({ status }) => status === 'Evacuated')) clusterPolls.refreshOperations();
    void prober.probe(turned.filter((member) => !ways.isSought(member)));
  };

  let cancelPoll = (): void => {};
  let polledAtMs = 0;
  const poll = (): void => {
    cancelPoll();
    polledAtMs = now();
    // When all hangs, a view that got too old is a change, too, and has to be recorded.
    if (!publishedThisBeat) publish();
    publishedThisBeat = false;
    // Probes go first, so that the poll can use the answer to one of them.
    if (!isWithin(clock, probedAtMs, NEARLY_DUE * cluster.probeIntervalMs)) probeAll();
    void pollMembers();
    const pauseMs = nextPauseMs(cluster.rollCallIntervalMs, silentCalls, random());
    cancelPoll = clock.setTimeout(poll, onGrid(pauseMs, cluster.rollCallIntervalMs, now()));
  };

  /** Brings the next beat forward; where a roll call is under way, the next comes right after it. */
  const refreshSoon = (): void => {
    calledForMeanwhile = calling;
    if (signal.aborted || calling) return;
    cancelPoll();
    // Time that was set back since must not put it off.
    const sinceBeatMs = Math.max(0, now() - polledAtMs);
    cancelPoll = clock.setTimeout(poll, Math.max(0, REFRESH_GAP_MS - sinceBeatMs));
  };

  const membersToProbe = (): Member[] => snapshot().members.filter((member) => !ways.isSought(member));
  let cancelProbes = (): void => {};
  let probedAtMs = 0;
  const probeAll = (): void => {
    cancelProbes();
    probedAtMs = now();
    void prober.probe(membersToProbe());
    cancelProbes = clock.setTimeout(probeAll, probePauseMs(cluster.probeIntervalMs, silentCalls));
  };

  const shared = {
    client,
    endpoints,
    details,
    snapshot,
    clock,
    random,
    signal,
  };
  const clusterPolls = startClusterPolls({
    ...shared,
    update: (step, canWait = false) =>
      update(step, canWait ? PUBLISH_ROUTINE_AFTER_MS : PUBLISH_PROBES_AFTER_MS),
    spacing,
    operations,
    candidates: () => memberPoll.candidates(),
    extensions: () => memberPoll.extensions(),
  });
  const memberPolls = createMemberPolls({
    ...shared,
    onRing(ring, step) {
      current.setRing(ring, step);
      publishWithin(PUBLISH_ROUTINE_AFTER_MS);
    },
    probeIntervalMs: cluster.probeIntervalMs,
    countMembers: deps.countMembers ?? (() => snapshot().members.length),
    extensionsOf,
    poolNames: clusterPolls.poolNames,
  });

  const trustWatch = watchTrust({
    client,
    endpoints,
    snapshot,
    onNews: () => publishWithin(PUBLISH_AFTER_MS),
    candidates: () => memberPoll.candidates(),
    extensions: () => memberPoll.extensions(),
    countClusters: deps.countClusters ?? (() => 1),
    authority: deps.authority ?? (() => null),
    onSuccessor: deps.onSuccessor,
    clock,
    random,
    signal,
  });

  const takeEvent = (event: LifecycleEvent): void => {
    heard = [...heard, event].slice(-MAX_EVENTS);
    if (event.action === 'cluster-member-healed') update((before) => withHealed(before, event.subject));
    if (event.action.startsWith('cluster-')) {
      memberPoll.expectNews();
      refreshSoon();
    }
    if (/^cluster-member-(?:evacuated|restored)$/.test(event.action)) memberPolls.refreshSoon();
    clusterPolls.heard(event);
    trustWatch.heard(event);
    publishWithin(PUBLISH_EVENTS_AFTER_MS);
  };
  const takeFrame = (raw: unknown): void => {
    deps.onFrame(raw);
    const frame = toEvent(raw, now());
    if (frame?.type === 'lifecycle') takeEvent(frame.event);
    if (frame?.type !== 'operation') return;
    const { operation } = frame;
    operations.hear(operation, now());
    // What ends at a member in maintenance has put instances elsewhere; of that LXD sends no event, or only later versions do.
    const place = snapshot().members.find(({ server_name }) => server_name === operation.location);
    const isUntracked = maintenanceOf(operation) === null && place !== undefined;
    if (isFinal(operation) && isUntracked && shapeOf(place.status) === 'evacuated')
      clusterPolls.membersTurned();
    publishWithin(PUBLISH_EVENTS_AFTER_MS);
  };

  const events = listenToEvents({
    client,
    pickOrigin: () => (snapshot().parts.server.status === 'ok' ? (memberPoll.candidates()[0] ?? null) : null),
    onFrame: takeFrame,
    onListening(listening) {
      // There is no replay: whatever events brought may have changed since.
      if (listening) clusterPolls.refreshSoon();
      update((before) => {
        const part = listening ? heardAt(now()) : failedAt(before.rings.events, NOT_LISTENING, now());
        return withRing(before, 'events', { ...part, everyMs: 0 });
      });
    },
    clock,
    random,
    signal,
  });

  publish();
  void spacing().then(() => {
    if (!signal.aborted) poll();
  });
  probeAll();
  return {
    reconnect() {
      trustWatch.forget();
      silentCalls = 0;
      refreshSoon();
      probeAll();
    },
    stop() {
      stopping.abort();
      cancelPoll();
      cancelProbes();
      cancelPublish();
    },
  };
}
