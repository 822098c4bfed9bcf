/** Runs one poll of the member list: chooses the servers to query and discards stale responses. */

import { GROUPS_INTERVAL_MS, isFresh } from '#core/domain/freshness.ts';
import { isStandalone } from '#core/domain/members/standalone.ts';
import type { LxdClient } from '#core/lxd/client.ts';
import { type Endpoints, type ListedMember, originOf, silentOrigins } from '#core/lxd/endpoints.ts';
import { type HedgeOptions, hedge } from '#core/lxd/hedge.ts';
import { type ServerInfo, fetchCluster, fetchGroups, fetchMembers } from '#core/lxd/read/cluster.ts';
import { fetchServerWithLiveness } from '#core/lxd/read/liveness.ts';
import type { Fetched, ReadResult } from '#core/lxd/read/read.ts';
import type { UserKeys } from '#core/lxd/user-keys.ts';
import type { Clock } from '#core/util/clock.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import type { ClusterSnapshot, Failure, LxdMember } from '#core/wire/snapshot.ts';
import {
  withFailure,
  withGroups,
  withSuccess,
  withLeftOut,
  withMembers,
  withServer,
} from '../state/snapshot.ts';
import { mayBeStandalone, withStandaloneServer } from '../state/standalone.ts';
import { createListScreening } from './list-screening.ts';
import type { PollFailures } from './poll-failures.ts';
import { MIN_REFRESH_GAP_MS, type PollOutcome } from './poll-scheduler.ts';
import { UNSETTLED_MS } from './stale-view.ts';

/** `/1.0` needs no database and normally responds within milliseconds, so the next server is tried soon. */
const SERVER_HEDGE_OPTIONS: HedgeOptions = { hedgeAfterMs: 1000, deadlineMs: 4000, maxInFlight: 3 };
/**
 * Without a database leader, the member list request blocks for 5 to 30 s. LXD's own error arrives after 5 s
 * at the earliest.
 */
const LIST_HEDGE_OPTIONS: HedgeOptions = { hedgeAfterMs: 1000, deadlineMs: 12_000, maxInFlight: 4 };
/**
 * Probes also request `/1.0`. The poll waits this long for a probe's response before it sends its own
 * request.
 */
const PROBE_WAIT_MS = 100;
/** If this many servers fail, the remaining ones would fail too. */
const MAX_LIST_CANDIDATES = 16;
/** Timeout for cluster info and groups. They rarely change, and events signal when they do. */
const DETAIL_DEADLINE_MS = 3000;

export type MemberListPollDeps = {
  client: LxdClient;
  endpoints: Endpoints;
  snapshot(): ClusterSnapshot;
  update(step: (before: ClusterSnapshot) => ClusterSnapshot): void;
  /** Returns the pending response of the probe in flight to `origin`, if any. */
  probeResponseAt(origin: string): ReadResult<ServerInfo> | undefined;
  /** Called when any server of the cluster responds. */
  onResponse(): void;
  /** Called when a request blocks, so that the caller can probe which members are still up. */
  onWaiting(): void;
  /**
   * Called when a member is removed or goes Offline. Its server may still respond, but no longer relays the
   * events of the other members.
   */
  onLeft(origin: string): void;
  /**
   * Called when a server's certificate does not match the pinned one, so that the mismatch is reported even
   * if another server responds.
   */
  onMismatch(origin: string, message: string): void;
  userKeys?: (() => UserKeys) | undefined;
  clock: Clock;
  failures: PollFailures;
  signal: AbortSignal;
};

export type MemberListPoll = {
  /** Runs one poll. Never rejects. */
  run(): Promise<PollOutcome>;
  /** Makes the next poll also reload cluster info and groups. */
  invalidateDetails(): void;
  /**
   * Records the name of the server at an origin, so that a member list can be attributed to the member that
   * returned it.
   */
  recordServer(origin: string, server: ServerInfo): void;
  /** Returns the server origins to query, in order of preference. */
  candidates(): string[];
  /** API extensions of the server that responded last. Null before the first response. */
  extensions(): ReadonlySet<string> | null;
};

export function createMemberListPoll(deps: MemberListPollDeps): MemberListPoll {
  const { client, endpoints, snapshot, update, clock, signal } = deps;
  const now = clock.nowMs;
  const names = new Map<string, string>();
  /** Origins of removed members. Their servers may still respond, with their own certificate and data. */
  let removedOrigins: ReadonlySet<string> = new Set();
  let extensions: ReadonlySet<string> | null = null;
  let detailsAtMs = Number.NEGATIVE_INFINITY;
  const screening = createListScreening(deps);
  /** When the list request last blocked or failed. */
  let lastFailureAtMs = Number.NEGATIVE_INFINITY;
  /** When a list last arrived, even if it was discarded. */
  let receivedAtMs = Number.NEGATIVE_INFINITY;
  /** True if the last list request blocked and a retry has already been requested. */
  let hasRetried = false;

  /**
   * Returns the origins to query. Unresponsive members are included only if no member responds. Offline
   * members, which may be partitioned, and removed members come last.
   */
  const candidates = (): string[] => {
    const { members } = snapshot();
    const silent = members.filter(({ probe }) => probe.state === 'silent' || probe.state === 'wrong');
    const passedOver = silent.length === members.length ? [] : silentOrigins(members, endpoints);
    const order = endpoints.order(new Set(passedOver));
    const offline = offlineOrigins(members);
    const rank = (origin: string): number => (removedOrigins.has(origin) ? 2 : Number(offline.has(origin)));
    return order.toSorted((a, b) => rank(a) - rank(b));
  };

  const offlineOrigins = (members: readonly LxdMember[]): Set<string> =>
    new Set(members.filter(({ status }) => status === 'Offline').flatMap(originsOf));

  const originsOf = (member: ListedMember): string[] =>
    [originOf(member.url), endpoints.originFor(member)].filter((origin) => origin !== null);

  /**
   * Returns the name of the member at an origin. The member list takes precedence, because a renamed LXD 5.0
   * server reports its old name until it restarts. Any member can respond at a shared address.
   */
  const nameAt = (origin: string, members: readonly LxdMember[]): string | null =>
    endpoints.isShared(origin)
      ? null
      : (members.find((member) => originsOf(member).includes(origin))?.server_name ??
        names.get(origin) ??
        null);

  const recordServer = (origin: string, { serverName }: ServerInfo): void => {
    names.set(origin, serverName);
    deps.onResponse();
  };

  /** An error from a removed member must not be reported as an error of the cluster. */
  const attributeFailure = <T>(origin: string, response: Result<T, Failure>): Result<T, Failure> => {
    if (response.ok) return response;
    const { kind, message } = response.error;
    if (removedOrigins.has(origin)) {
      return err({ kind: 'not-clustered', message: `${origin} has left the cluster: ${message}` });
    }
    if (kind === 'pin-mismatch') deps.onMismatch(origin, message);
    return response;
  };

  /**
   * A server that responds only to anonymous requests has no database leader, so the list request would block
   * too.
   */
  const noteNoLeader = (origin: string): void => {
    if (removedOrigins.has(origin)) return;
    lastFailureAtMs = now();
    const message = 'GET /1.0 blocks with the client certificate but responds immediately without it';
    const failure: Failure = { kind: 'blocked', message };
    update((before) => withFailure(withFailure(before, 'server', failure, now()), 'members', failure, now()));
    deps.onWaiting();
  };

  /**
   * Reuses the response of a probe that is in flight to `origin`. Returns null if there is no such probe or
   * if it does not succeed quickly.
   */
  const reuseProbeResponse = (origin: string): Promise<Awaited<ReadResult<ServerInfo>> | null> | null => {
    const probe = deps.probeResponseAt(origin);
    if (probe === undefined) return null;
    return new Promise((resolve) => {
      const cancel = clock.setTimeout(() => resolve(null), PROBE_WAIT_MS);
      void probe.then((response) => {
        cancel();
        resolve(response.ok ? response : null);
      });
    });
  };

  const requestServer = async (origin: string, attemptSignal: AbortSignal): ReadResult<ServerInfo> => {
    const { deadlineMs } = SERVER_HEDGE_OPTIONS;
    const onAlive = (): void => noteNoLeader(origin);
    const response =
      (await reuseProbeResponse(origin)) ??
      (await fetchServerWithLiveness(client, origin, { deadlineMs, clock, signal: attemptSignal, onAlive }));
    return attributeFailure(origin, response);
  };

  /**
   * Finds a responding server. A member that was removed from the cluster responds as a standalone server, so
   * such a response is accepted only if no cluster is known and no endpoint responds as one.
   */
  const findServer = async (): ReadResult<ServerInfo> => {
    const standalone: Fetched<ServerInfo>[] = [];
    const attempt = async (origin: string, attemptSignal: AbortSignal): ReadResult<ServerInfo> => {
      const response = await requestServer(origin, attemptSignal);
      if (!response.ok || response.value.value.clustered || isStandalone(snapshot())) return response;
      standalone.push(response.value);
      const name = response.value.value.serverName || origin;
      return err({ kind: 'not-clustered', message: `${name} is not in a cluster` });
    };
    const server = await hedge(candidates(), attempt, { ...SERVER_HEDGE_OPTIONS, clock, signal });
    const [fallback] = standalone;
    return !server.ok && fallback !== undefined && mayBeStandalone(snapshot()) ? ok(fallback) : server;
  };

  /** The member keeps its URL when another endpoint responds, because its metrics are tracked by URL. */
  const applyStandalone = ({ origin, value: server }: Fetched<ServerInfo>): void => {
    const known = snapshot().members[0]?.url;
    const url = known !== undefined && endpoints.configured().includes(known) ? known : origin;
    update((before) => withStandaloneServer(before, server, url, now()));
    const [member] = snapshot().members;
    if (member !== undefined && endpoints.originFor(member) !== origin) endpoints.setOrigin(member, origin);
  };

  const requestMembers = async (origin: string, attemptSignal: AbortSignal): ReadResult<LxdMember[]> => {
    const { deadlineMs } = LIST_HEDGE_OPTIONS;
    const response = await fetchMembers(client, origin, { deadlineMs, signal: attemptSignal });
    if (!response.ok) return attributeFailure(origin, response);
    receivedAtMs = now();
    const context = {
      answeringMember: nameAt(origin, response.value.value),
      before: snapshot().members,
      listedAtMs: snapshot().parts.members.observedAtMs,
      unsettled: now() - lastFailureAtMs < UNSETTLED_MS,
    };
    const stale = await screening.check(response.value.value, context, attemptSignal);
    return stale === null ? response : err(stale);
  };

  const requestDetails = async (origin: string, { apiExtensions }: ServerInfo): Promise<void> => {
    const options = { deadlineMs: DETAIL_DEADLINE_MS, signal };
    const [info, groups] = await Promise.all([
      deps.failures.watch('cluster', '', fetchCluster(client, origin, options)),
      apiExtensions.has('clustering_groups') ? fetchGroups(client, origin, options) : NO_GROUPS,
    ]);
    update((before) => {
      const after = info.ok
        ? withSuccess(before, 'cluster', now())
        : withFailure(before, 'cluster', info.error, now());
      return groups.ok
        ? withLeftOut(withGroups(after, groups.value.value, now()), 'groups', groups.value.leftOut)
        : withFailure(after, 'groups', groups.error, now());
    });
  };

  const applyMembers = (members: LxdMember[], origin: string): void => {
    const staying = new Set(members.flatMap(originsOf));
    // A standalone server that became a cluster has not left, even if it is now listed under another URL.
    const previous = isStandalone(snapshot()) ? [] : snapshot().members;
    const gone = previous.flatMap(originsOf).filter((url) => !staying.has(url));
    const wasOffline = offlineOrigins(previous);
    update((before) =>
      withMembers(
        { ...before, cluster: { ...before.cluster, clustered: true } },
        members.map((member) => ({
          ...member,
          config: deps.userKeys?.().hide(member.config) ?? member.config,
        })),
        nameAt(origin, members),
        now(),
      ),
    );
    endpoints.learn([...staying]);
    endpoints.retainRoutes(members);
    removedOrigins = new Set(
      [...removedOrigins, ...endpoints.learned(), ...gone].filter((url) => !staying.has(url)),
    );
    for (const url of gone) {
      names.delete(url);
      deps.onLeft(url);
    }
    for (const url of offlineOrigins(members)) if (!wasOffline.has(url)) deps.onLeft(url);
  };

  return {
    candidates,
    extensions: () => extensions,
    invalidateDetails() {
      detailsAtMs = Number.NEGATIVE_INFINITY;
    },
    recordServer,
    async run() {
      const server = await findServer();
      if (!server.ok) {
        const { error } = server;
        screening.endPoll();
        update((before) => withFailure(withFailure(before, 'server', error, now()), 'members', error, now()));
        return 'unanswered';
      }
      recordServer(server.value.origin, server.value.value);
      endpoints.markResponding(server.value.origin);
      extensions = server.value.value.apiExtensions;
      if (!server.value.value.clustered) {
        applyStandalone(server.value);
        return 'done';
      }
      // A server that has just enabled clustering stays standalone until its first member list is read.
      // Otherwise it would appear as a cluster without voters.
      update((before) =>
        withServer(before, { ...server.value.value, clustered: !isStandalone(before) }, now()),
      );

      // A server that is slow even without its database is not waiting for an election.
      const hedgeAfterMs = Math.max(LIST_HEDGE_OPTIONS.hedgeAfterMs, Math.round(2 * server.value.ms));
      let waited = false;
      const list = await hedge(candidates().slice(0, MAX_LIST_CANDIDATES), requestMembers, {
        ...LIST_HEDGE_OPTIONS,
        hedgeAfterMs,
        clock,
        signal,
        onWaiting() {
          waited = true;
          lastFailureAtMs = now();
          const message = `the member list request has been pending for ${hedgeAfterMs} ms`;
          update((before) => withFailure(before, 'members', { kind: 'blocked', message }, now()));
          deps.onWaiting();
        },
      });
      screening.endPoll();
      if (!list.ok) {
        // Heartbeats can expire for a moment after a member has left, even if no request blocked. The last valid
        // list then stands, unless it would expire before a retry can replace it.
        const { members } = snapshot().parts;
        const hasValidList =
          list.error.kind === 'stale-view' &&
          members.status === 'ok' &&
          isFresh(members, snapshot(), now() + 2 * MIN_REFRESH_GAP_MS);
        // A stale list proves quorum only until the next member fails. The request then stays reported as blocked.
        const isOvertaken =
          list.error.kind === 'stale-view' &&
          waited &&
          snapshot().members.some(
            ({ probe }) => probe.state === 'silent' && probe.since.atMs >= receivedAtMs,
          );
        lastFailureAtMs = now();
        if (!hasValidList && !isOvertaken)
          update((before) => withFailure(before, 'members', list.error, now()));
        // A stale list is usually corrected within seconds, so retry soon.
        return list.error.kind === 'stale-view' ? 'doubtful' : 'done';
      }
      endpoints.markResponding(list.value.origin);
      applyMembers(list.value.value, list.value.origin);
      update((before) => withLeftOut(before, 'members', list.value.leftOut));
      const detailsFail = [snapshot().parts.cluster, snapshot().parts.groups].some(
        ({ status }) => status === 'failed',
      );
      if (detailsFail || now() - detailsAtMs >= GROUPS_INTERVAL_MS) {
        detailsAtMs = now();
        await requestDetails(list.value.origin, server.value.value);
      }
      // A request that blocked during an election may return an outdated list, so retry. Retry only once, or
      // a consistently slow server would be polled without a pause.
      const doubtful = waited && !hasRetried;
      hasRetried = doubtful;
      return doubtful ? 'doubtful' : 'done';
    },
  };
}

/** Cluster groups require the API extension `clustering_groups`. */
const NO_GROUPS = err<Failure>({
  kind: 'not-implemented',
  message: 'the server does not have the API extension clustering_groups',
});
