/** Polls each member for the usage of its instances. */

import { metricsMeasurePools } from '#core/domain/server-behavior.ts';
import { FIRST_METRICS_MS } from '#core/domain/server-timings.ts';
import type { LxdClient } from '#core/lxd/client.ts';
import { type CostlyRequests, MAX_OPEN_MS } from '#core/lxd/costly-requests.ts';
import type { Endpoints, ListedMember } from '#core/lxd/endpoints.ts';
import { fetchTrustEntry } from '#core/lxd/read/grant.ts';
import { type MetricsResponse, fetchInstanceCounters } from '#core/lxd/read/metrics.ts';
import { type Clock, isWithin } from '#core/util/clock.ts';
import { err, ok } from '#core/util/result.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { ClusterSnapshot, Failure } from '#core/wire/snapshot.ts';
import type { MemberDetails } from '../state/member-details.ts';
import { missingExtension } from '../state/part.ts';
import { hungPoolOf } from '../state/unread-pools.ts';
import { coversAllProjects } from './metrics-coverage.ts';
import { type PollEach, createPollEach, intervalAfter } from './poll-each.ts';
import type { PollFailures } from './poll-failures.ts';
import { isResponding } from './relay-probes.ts';

const INTERVAL_MS = 60_000;
/** A rate limit across all clusters. It lengthens the interval above 600 members. */
const MAX_PER_SECOND = 10;
const EXTENSION = 'metrics';
const TRUST_DEADLINE_MS = 5000;

const NOT_PERMITTED: Failure = {
  kind: 'forbidden',
  message: 'GET /1.0/metrics: the certificate may not read the metrics of any instance',
};
const UNREACHABLE: Failure = { kind: 'unreachable', message: 'GET /1.0/metrics: the member is unreachable' };

/** The servers send no such event. Its time is that of the reading which showed the kill. */
const oomEvent = ({ project, name }: InstanceRef, location: string, atMs: number): LifecycleEvent => ({
  atMs,
  action: 'instance-process-oom-killed',
  source: `/1.0/instances/${encodeURIComponent(name)}`,
  subject: name,
  project,
  location,
  requestor: null,
});

export type UsagePollDeps = {
  client: Pick<LxdClient, 'get'>;
  costly: Pick<CostlyRequests, 'pauseMs'>;
  /** Returns the client of the metrics certificate, or null if none is configured. */
  metricsClient(): Pick<LxdClient, 'get' | 'clientFingerprint'> | null;
  endpoints: Pick<Endpoints, 'readingOriginFor' | 'relayOf'>;
  details: Pick<MemberDetails, 'usage' | 'instances' | 'unreadPools'>;
  snapshot(): ClusterSnapshot;
  probeIntervalMs: number;
  countMembers(): number;
  extensionsOf(url: string): ReadonlySet<string> | undefined;
  onOomKill(event: LifecycleEvent, instance: InstanceRef): void;
  clock: Clock;
  random(): number;
  failures: PollFailures;
  signal: AbortSignal;
};

/**
 * Adds the usage poll to the other polls of each member. It has its own queue, so that a slow response does
 * not delay them.
 */
export function withUsagePoll(others: PollEach<ListedMember>, deps: UsagePollDeps): PollEach<ListedMember> {
  const { details, snapshot, clock, signal } = deps;
  const everyMs = (member: ListedMember | null): number =>
    Math.max(
      INTERVAL_MS,
      (1000 * deps.countMembers()) / MAX_PER_SECOND,
      intervalAfter(
        deps.costly.pauseMs((member && deps.endpoints.readingOriginFor(member)) ?? '', 'metrics'),
      ),
    );
  const listStatus = () => snapshot().rings.instances.status;
  /** When a certificate that cannot list instances was last tried. Null if it could read their metrics. */
  let triedAtMs: number | null = null;
  const isLikelyDenied = (): boolean => deps.metricsClient() === null && listStatus() === 'refused';

  /** A restricted certificate gets a successful response without the instances that it may not see. */
  const hidesInstances = (member: string): boolean =>
    isLikelyDenied() ||
    details.instances
      .on(member)
      .some(
        ({ status, lastUsedAtMs }) =>
          status === 'Running' && clock.nowMs() - (lastUsedAtMs ?? 0) > FIRST_METRICS_MS,
      );

  const isUnrestricted = async (origin: string, fingerprint: string): Promise<boolean> => {
    const entry = await fetchTrustEntry(deps.client, origin, fingerprint, {
      deadlineMs: TRUST_DEADLINE_MS,
      signal,
    });
    return entry.ok && !entry.value.value.restricted;
  };

  /** `fingerprint` is that of the metrics certificate, if it made the request. */
  const isComplete = (
    { hasDaemonSeries }: MetricsResponse,
    origin: string,
    fingerprint: string | undefined,
  ): Promise<boolean> =>
    coversAllProjects({
      product: snapshot().cluster.product,
      grant: snapshot().trust.grant,
      hasDaemonSeries,
      isUnrestricted: fingerprint === undefined ? null : () => isUnrestricted(origin, fingerprint),
    });

  const run = async (member: ListedMember): Promise<boolean> => {
    const { server_name: name, url } = member;
    const origin = deps.endpoints.readingOriginFor(member);
    if (origin === null) return false;
    const hungPool = metricsMeasurePools(snapshot().cluster)
      ? hungPoolOf(details.unreadPools(url))
      : undefined;
    if (hungPool !== undefined && !isLikelyDenied()) {
      // The request would hang too, and add to the member's work.
      const message = `GET /1.0/metrics: not sent, because storage pool ${hungPool} does not respond`;
      const skipped = err<Failure>({ kind: 'timeout', message });
      deps.failures.record('metrics', name, skipped);
      details.usage.update(name, skipped, everyMs(member), clock.nowMs());
      return false;
    }
    if (isLikelyDenied() && details.usage.freshMembers(clock.nowMs()).length === 0) triedAtMs = clock.nowMs();
    const metricsClient = deps.metricsClient();
    const client = metricsClient ?? deps.client;
    // The previous reading becomes stale by itself, so the request needs no deadline of its own.
    const response =
      deps.extensionsOf(url)?.has(EXTENSION) === true
        ? await deps.failures.watch(
            'metrics',
            name,
            fetchInstanceCounters(client, origin, { deadlineMs: MAX_OPEN_MS, signal }),
          )
        : err(missingExtension(EXTENSION));
    const hasAllProjects =
      response.ok && (await isComplete(response.value, origin, metricsClient?.clientFingerprint()));
    if (signal.aborted) return true;
    const counters = response.ok ? ok(response.value.instances) : response;
    const isEmpty = counters.ok && counters.value.length === 0;
    if (response.ok && !isEmpty) triedAtMs = null;
    const isHidden = isEmpty && hidesInstances(name);
    const nowMs = clock.nowMs();
    details.usage.update(
      name,
      isHidden ? err(NOT_PERMITTED) : counters,
      everyMs(member),
      nowMs,
      hasAllProjects,
    );
    for (const instance of counters.ok ? counters.value : [])
      if (details.usage.lastOomKillAtMs(instance) === nowMs)
        deps.onOomKill(oomEvent(instance, name, nowMs), instance);
    // The request is expensive for the server, so a failure is not retried early.
    return true;
  };

  const isSupported = ({ url }: ListedMember): boolean =>
    deps.extensionsOf(url) !== undefined &&
    // The instance list is needed to interpret an empty response.
    listStatus() !== 'pending' &&
    !(isLikelyDenied() && triedAtMs !== null && isWithin(clock, triedAtMs, INTERVAL_MS));

  const own = createPollEach<ListedMember>({
    ...deps,
    queries: [{ isSupported, run, everyMs }],
    answering: () => snapshot().members.filter((member) => isResponding(member, deps.endpoints)),
  });
  let polledWith = deps.metricsClient();

  return {
    onProbeResponse(member) {
      others.onProbeResponse(member);
      if (polledWith !== deps.metricsClient()) own.refreshSoon();
      polledWith = deps.metricsClient();
      own.onProbeResponse(member);
    },
    forget(url) {
      others.forget(url);
      own.forget(url);
      const name = snapshot().members.find((member) => member.url === url)?.server_name;
      if (name !== undefined && details.usage.freshMembers(clock.nowMs()).includes(name))
        details.usage.update(name, err(UNREACHABLE), everyMs(null), clock.nowMs());
    },
    refreshSoon: others.refreshSoon,
  };
}
