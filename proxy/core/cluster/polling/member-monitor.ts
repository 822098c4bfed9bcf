/** Probes a cluster's members, and triggers refreshes when a probe result or the member list changes. */

import { isFinal, maintenanceOf } from '#core/domain/activity/operation.ts';
import { isStandalone } from '#core/domain/members/standalone.ts';
import type { LxdClient } from '#core/lxd/client.ts';
import type { CostlyRequests } from '#core/lxd/costly-requests.ts';
import type { Endpoints, ListedMember } from '#core/lxd/endpoints.ts';
import type { Clock } from '#core/util/clock.ts';
import type { Member, Probe } from '#core/wire/snapshot.ts';
import type { DateHeader } from '../sensors/clock-sensor.ts';
import type { CurrentSnapshot } from '../state/current-snapshot.ts';
import type { MemberDetails } from '../state/member-details.ts';
import { type ProbeFinding, stateOf } from '../state/snapshot.ts';
import { createAddressFinder } from './address-finder.ts';
import type { ClusterPolls } from './cluster-polls.ts';
import type { MemberListPoll } from './member-list-poll.ts';
import type { PollEach } from './poll-each.ts';
import type { PollFailures } from './poll-failures.ts';
import type { PollScheduler } from './poll-scheduler.ts';
import { type RespondingServer, type Prober, createProber } from './prober.ts';
import { createRelayProbes } from './relay-probes.ts';
import { PUBLISH_DELAY_MS, type SnapshotPublisher } from './snapshot-publisher.ts';
import type { Spacing } from './spacing.ts';
import type { TrustWatch } from './trust-watch.ts';

export type MemberMonitorDeps = {
  client: LxdClient;
  costly: CostlyRequests;
  endpoints: Endpoints;
  current: CurrentSnapshot;
  details: MemberDetails;
  publisher: SnapshotPublisher;
  scheduler: PollScheduler;
  listPoll: MemberListPoll;
  clusterPolls: ClusterPolls;
  memberPolls: PollEach<ListedMember>;
  trustWatch: TrustWatch;
  failures: PollFailures;
  onProbeFailure(origin: string): void;
  /** Called when a member or the cluster database responds again. */
  onRecovery(): void;
  spacing: Spacing;
  clock: Clock;
  signal: AbortSignal;
};

export type MemberMonitor = {
  probeAll(): void;
  probeResponseAt: Prober['responseAt'];
  /** API extensions of the member at this URL. Undefined before its first response. */
  extensionsOf(url: string): ReadonlySet<string> | undefined;
  clockOf(url: string): DateHeader | undefined;
  /** Handles the differences between `before` and the current member list. */
  onListPolled(before: readonly Member[]): void;
};

export function createMemberMonitor(deps: MemberMonitorDeps): MemberMonitor {
  const { client, endpoints, current, details, publisher, scheduler, clock, signal } = deps;
  const { listPoll, clusterPolls, memberPolls, trustWatch } = deps;
  const members = (): Member[] => current.get().members;
  const extensions = new Map<string, ReadonlySet<string>>();
  let hasListFailed = false;

  /** Returns the origins under which the member's costly requests are counted. */
  const costlyOrigins = (member: ListedMember, probed: string): Set<string> =>
    new Set([probed, endpoints.readingOriginFor(member) ?? probed]);

  const recordServer = (member: ListedMember, { origin, info, date, ms }: RespondingServer): void => {
    const { url } = member;
    listPoll.recordServer(origin, info);
    for (const each of costlyOrigins(member, origin))
      deps.costly.onProbeResponse(each, info.facts.server_pid, ms);
    extensions.set(url, info.apiExtensions);
    if (date) details.updateClock(url, { date, receivedAtMs: clock.nowMs() });
    details.updateServer(url, info.facts, clock.nowMs());
    if (info.clustered) trustWatch.onAnnounced(info.facts.certificate_fingerprint);
  };

  const onProbeStateChange = (member: ListedMember, before: Probe): void => {
    const after = current.member(member);
    // A member that is joining stays pending although its probe has failed.
    if (after?.probe.state === before.state) return;
    if (after !== undefined) publisher.delayProbeChange(after, before);
    publisher.publishWithin(PUBLISH_DELAY_MS.urgent);
    const { operations } = current.get();
    // A daemon that crashes sends no event for the end of its operations.
    const isInterrupted = operations.some(
      (operation) => !isFinal(operation) && maintenanceOf(operation)?.member === member.server_name,
    );
    if (isInterrupted) clusterPolls.refreshOperations();
    // The status does not change during a short outage or while the member is evacuated, so a successful
    // probe can be the only sign of its return.
    if (after?.probe.state === 'answering' && before.state !== 'pending') deps.onRecovery();
    // Refresh the member list, which shows the cause and impact of the changed probe result.
    scheduler.refreshSoon();
  };

  const onProbeResult = (
    member: ListedMember,
    finding: ProbeFinding,
    server: RespondingServer | null,
  ): void => {
    if (server !== null) recordServer(member, server);
    if ('outOfReach' in finding) relayProbes.probeIfDue(member);
    else relayProbes.forget(member);
    if ('latencyMs' in finding) scheduler.onResponse();
    if ('latencyMs' in finding || endpoints.relayOf(member) !== undefined)
      memberPolls.onProbeResponse(member);
    else memberPolls.forget(member.url);

    const before = current.member(member)?.probe;
    current.probed(member.url, finding, clock.nowMs());
    publisher.publishWithin(PUBLISH_DELAY_MS.probe);
    if (before !== undefined && before.state !== stateOf(finding)) onProbeStateChange(member, before);

    if (!('failure' in finding)) return;
    if (finding.failure.kind === 'pin-mismatch') trustWatch.onMismatch();
    const origin = endpoints.originFor(member);
    if (origin === null) return;
    for (const each of costlyOrigins(member, origin)) deps.costly.onProbeFailure(each, finding.failure);
    deps.onProbeFailure(origin);
  };

  const relayProbes = createRelayProbes({
    ...deps,
    candidates: listPoll.candidates,
    onResponse(member, server) {
      const pid = details.serverOf(member.url).value?.server_pid;
      recordServer(member, server);
      // A restart between two probes changes nothing else that would cause a reading.
      if (pid !== undefined && pid !== server.info.facts.server_pid) {
        memberPolls.forget(member.url);
        deps.onRecovery();
      }
      memberPolls.onProbeResponse(member);
    },
    onLost: ({ url }) => memberPolls.forget(url),
  });

  const addressFinder = createAddressFinder({
    client,
    endpoints,
    members,
    listed: current.member,
    candidates: listPoll.candidates,
    canForward: () => current.get().parts.members.status === 'ok',
    onOutcome: onProbeResult,
    clock,
    signal,
  });

  const prober = createProber({
    client,
    endpoints,
    spacing: deps.spacing,
    clock,
    signal,
    isListed: (name) => members().some(({ server_name }) => server_name === name),
    isStandalone: () => isStandalone(current.get()),
    onFinding(member, finding, server) {
      const result = addressFinder.interpret(member, finding);
      // The process ID of another member would look like a restart of this one.
      const isOther = 'failure' in finding && finding.failure.kind === 'other-member';
      if (result !== null) onProbeResult(member, result, isOther ? null : server);
    },
  });

  const probe = (targets: readonly Member[]): void =>
    void prober.probe(targets.filter((member) => !addressFinder.isSearching(member)));

  return {
    probeAll: () => probe(members()),
    probeResponseAt: prober.responseAt,
    extensionsOf: (url) => extensions.get(url),
    clockOf: details.clockOf,
    onListPolled(before) {
      const previousStatus = new Map(before.map(({ url, status }) => [url, status]));
      const currentUrls = new Set(members().map(({ url }) => url));
      for (const { url } of before) if (!currentUrls.has(url)) memberPolls.forget(url);
      // A relay names its member, so it also ends with a rename.
      for (const member of before) if (current.member(member) === undefined) relayProbes.forget(member);

      // Instances and warnings refer to their member by name.
      const previousNames = new Set(before.map(({ server_name }) => server_name));
      if (before.length === 1 && !previousNames.has(members()[0]?.server_name ?? '')) clusterPolls.reload();

      const changed = members().filter(({ url, status }) => previousStatus.get(url) !== status);
      const isListed = current.get().parts.members.status === 'ok';
      const hasReturned = changed.some(({ url }) => previousStatus.get(url) === 'Offline');
      if (hasReturned || (isListed && hasListFailed)) deps.onRecovery();
      hasListFailed = !isListed;
      if (changed.length === 0) return;
      if (before.length > 0) {
        // Until the list is read, the instances of all members are shown as outdated, so an outage cannot wait.
        if (changed.some(({ status }) => status === 'Offline')) clusterPolls.refreshInstancesNow();
        else if (changed.some(({ url }) => previousStatus.has(url))) clusterPolls.refreshInstances();
        // A member joins without instances, so those of the others stay current.
        else clusterPolls.refreshUnknown();
        // Refresh operations, because only they show whether the evacuation is still running and an event may
        // have been missed.
        if (changed.some(({ status }) => status === 'Evacuated')) clusterPolls.refreshOperations();
        clusterPolls.findSilentOperations();
      }
      // Probe new members and those with a new status now, instead of in the next round.
      for (const member of changed) relayProbes.probeSoon(member);
      probe(changed);
    },
  };
}
