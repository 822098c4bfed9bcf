/** Outages of the cluster database, during which servers respond but member list requests fail. */

import { voteOf, allReportedOffline } from '#core/domain/conditions.ts';
import {
  databaseRecord,
  hiddenMembers,
  namesHiddenBy,
  refusesConnections,
  rulesOutPartition,
} from '#core/domain/database/cut-off.ts';
import {
  LIST_OUTDATED,
  electingMs,
  isCutOff,
  isListOutdated,
  isRegainingQuorum,
  listFailingMs,
  mayBeElecting,
  quorumLostSince,
  votersReachable,
} from '#core/domain/database/quorum.ts';
import { isDatabaseFailing } from '#core/domain/database/reachability.ts';
import { isVoter, usesVoterRole } from '#core/domain/database/roles.ts';
import {
  countOf,
  listParams,
  namesIn,
  omittedIn,
  omittedParams,
  recordedListParams,
} from '#core/domain/instances/instance-lists.ts';
import { isBeingReplaced, isUpgradeDisruptive } from '#core/domain/members/upgrade-roles.ts';
import { ELECTION_LIMIT_MS, UPGRADE_PAUSE_MS } from '#core/domain/server-timings.ts';
import { formatDuration } from '#core/domain/text/duration.ts';
import type { ProblemParams } from '#core/wire/problem-params.ts';
import type { Member } from '#core/wire/snapshot.ts';
import type { ReasonCode } from '#core/wire/verdict.ts';
import type { Described, Finding } from '../finding.ts';
import { isHandoverOfRun, precedingOutage } from '../handover.ts';
import { CLUSTER, type ProblemKind, did, is, textParam, was } from '../kind.ts';
import { namesWithBe } from '../phrases.ts';
import { UPGRADE_KEY, DATABASE_KEY } from '../record.ts';
import { byMemberList, isListReadable } from '../recovery.ts';
import { type Situation, membersWhere } from '../situation.ts';
import { clockParams } from './clock-skew.ts';

function databaseFailure({ snapshot, quorum, nowMs }: Situation): ReasonCode | null {
  if (!isDatabaseFailing(snapshot, nowMs)) return null;
  if (isCutOff(snapshot, nowMs)) return 'cut-off';
  if (quorum.state === 'lost') return 'quorum-lost';
  if (electingMs(snapshot, nowMs) > ELECTION_LIMIT_MS)
    return isListOutdated(snapshot) ? 'all-offline' : 'database-silent';
  // With no known voters, an election is indistinguishable from lost quorum, and `list-failing` applies.
  if (quorum.voters === 0) return null;
  // Every restart of the leader causes an election, and the last one also a migration of the database.
  if (isUpgradeDisruptive(snapshot) && electingMs(snapshot, nowMs) <= UPGRADE_PAUSE_MS) return null;
  return isRegainingQuorum(snapshot, nowMs) ? 'quorum-recovering' : 'electing';
}

/** A database that has not responded since Rollcall started can have failed at any earlier time. */
const failedAt = ({ parts, watchedSinceMs }: Situation['snapshot'], atMs: number | null): Finding['since'] =>
  atMs === null
    ? undefined
    : { atMs, witnessed: (parts.members.observedAtMs ?? -Infinity) >= watchedSinceMs };

const failing = ({ snapshot }: Situation, level: Finding['level']): Finding => ({
  subject: CLUSTER,
  level,
  since: failedAt(snapshot, snapshot.parts.members.failingSinceMs),
});

/** The election that follows an outage of the database is the last phase of that outage. */
const outage: Pick<ProblemKind, 'key' | 'name' | 'recovery' | 'notifies'> = {
  key: () => DATABASE_KEY,
  name: () => 'the cluster database',
  recovery: (problem, situation) =>
    mayBeElecting(situation.snapshot, situation.nowMs) ? 'recovering' : byMemberList(problem, situation),
  notifies: 'faults',
};

/** Hosts that shut down refuse connections before they fall silent, which rules out a partition. */
function wasRefused({ snapshot }: Situation): boolean {
  const { ownHost } = snapshot.cluster;
  return (
    ownHost !== undefined &&
    (rulesOutPartition(databaseRecord(snapshot)) ||
      snapshot.members.some((member) => member.server_name !== ownHost.member && refusesConnections(member)))
  );
}

/** Whether quorum returns as soon as the daemons that are being replaced do, and that is not overdue. */
function areVotersBeingUpgraded({ snapshot, nowMs }: Situation): boolean {
  return (
    isUpgradeDisruptive(snapshot) &&
    snapshot.members.every(
      (each) =>
        !isVoter(each.roles) || isBeingReplaced(each, nowMs) || voteOf(each, snapshot, nowMs) !== 'gone',
    )
  );
}

export const quorumLost: ProblemKind = {
  ...outage,
  detect: (situation) =>
    databaseFailure(situation) === 'quorum-lost'
      ? [
          {
            subject: CLUSTER,
            level: 'critical',
            since: failedAt(situation.snapshot, quorumLostSince(situation.snapshot)),
            params: {
              ...(wasRefused(situation) && { wasRefused: true }),
              ...(areVotersBeingUpgraded(situation) && { isDaemonOnly: true }),
            },
          },
        ]
      : [],
  causedBy: ({ params }, others) => (params.isDaemonOnly === true ? others.get(UPGRADE_KEY) : undefined),
  notifies: 'uncaused',
  label: 'quorum lost',
  name: () => 'quorum',
  wording: { present: is('lost'), past: was('lost'), resolved: is('restored') },
  sentence: (_group, { snapshot, quorum }) =>
    `Quorum is lost: ${votersReachable(quorum, snapshot)}, ${quorum.needed} needed.`,
  nextStep: () => 'Start the members that are down.',
};

function anyHidden(problem: Described): string {
  const names = namesHiddenBy(problem);
  return names.length > 2 ? 'any other member' : names.join(' or ');
}

function othersAre(problem: Described): string {
  const names = namesHiddenBy(problem);
  return [`${names[0]} is`, 'both are'][names.length - 1] ?? 'all others are';
}

export const describeDoubt = (problem: Described): string =>
  `Either ${othersAre(problem)} down, or ${textParam(problem, 'host')}, which runs Rollcall, is cut off.`;

/** The hidden members are not blamed, so their instances are listed here instead of in a problem of their own. */
function unseenInstances(hidden: ReadonlySet<string>, { snapshot }: Situation): ProblemParams {
  const workloads = snapshot.instanceEvidence?.workloads;
  if (!workloads)
    return databaseRecord(snapshot)?.end ? {} : recordedListParams(databaseRecord(snapshot), 'unseen');
  const names = [...hidden].flatMap((member) => namesIn(workloads.get(member) ?? { params: {} }, 'pending'));
  const count = [...hidden].reduce(
    (sum, each) => sum + countOf(workloads.get(each) ?? { params: {} }, 'pending'),
    0,
  );
  const params = listParams('unseen', names);
  // The lists of the workloads are capped already.
  const omitted = [
    ...omittedIn({ params }, 'unseen'),
    ...[...hidden].flatMap((member) => omittedIn(workloads.get(member) ?? { params: {} }, 'pending')),
  ];
  return count === 0 ? {} : { ...params, ...omittedParams('unseen', omitted), unseenCount: count };
}

/** It is critical because quorum may be lost. */
export const cutOff: ProblemKind = {
  ...outage,
  detect(situation) {
    if (databaseFailure(situation) !== 'cut-off') return [];
    const { snapshot, nowMs } = situation;
    const record = databaseRecord(snapshot);
    const hidden = new Set([
      ...(record && !record.end ? namesHiddenBy(record) : []),
      ...hiddenMembers(snapshot, nowMs).map(({ server_name }) => server_name),
    ]);
    const host = snapshot.cluster.ownHost?.member ?? '';
    const since = failedAt(snapshot, quorumLostSince(snapshot));
    const params = { host, hidden: [...hidden], ...unseenInstances(hidden, situation) };
    return [{ subject: CLUSTER, level: 'critical', since, members: [host], params }];
  },
  label: 'no contact',
  name: (problem) => textParam(problem, 'host'),
  isProperName: true,
  wording: {
    present: (problem) => did(`cannot reach ${anyHidden(problem)}`),
    past: (problem) => did(`could not reach ${anyHidden(problem)}`),
    recovering: is('regaining contact with the cluster'),
    resolved: did('can reach the cluster again'),
  },
  detail: ({ first }) => describeDoubt(first),
  sentence: ({ first }) =>
    `Rollcall runs on ${textParam(first, 'host')}, which cannot reach ${anyHidden(first)}. Either ${textParam(first, 'host')} is cut off or ${othersAre(first)} down.`,
  nextStep: (problem) =>
    `Check from another machine whether ${anyHidden(problem)} responds. If so, repair the network connection of ${textParam(problem, 'host')}.`,
};

const NO_RESPONSE = {
  present: is('not responding'),
  past: did('did not respond'),
  resolved: is('responding again'),
};

const CHECK_VOTERS = 'the network between the voters, their disks and the logs of their daemons';

export const databaseSilent: ProblemKind = {
  ...outage,
  detect: (situation) =>
    databaseFailure(situation) === 'database-silent' ? [failing(situation, 'critical')] : [],
  cause: () => 'database-down',
  label: 'database down',
  wording: NO_RESPONSE,
  detail: (_group, { snapshot, quorum }) =>
    quorum.voters > 0 && quorum.present >= quorum.needed
      ? `${votersReachable(quorum, snapshot)}, ${quorum.needed} needed.`
      : '',
  sentence(_group, { snapshot, quorum, nowMs }) {
    const reachable =
      quorum.voters > 0 && quorum.present >= quorum.needed
        ? `, with ${votersReachable(quorum, snapshot)}`
        : '';
    return `The cluster database has not responded for ${formatDuration(listFailingMs(snapshot, nowMs))}${reachable}.`;
  },
  nextStep: () => `Check ${CHECK_VOTERS}.`,
};

export const quorumRecovering: ProblemKind = {
  ...outage,
  detect: (situation) =>
    databaseFailure(situation) === 'quorum-recovering'
      ? [{ ...failing(situation, 'degraded'), state: 'recovering' }]
      : [],
  cause: () => 'electing',
  notifies: 'none',
  label: 'no response yet',
  wording: { ...NO_RESPONSE, recovering: is('not ready yet') },
  detail: (_group, { snapshot, quorum }) =>
    isListOutdated(snapshot)
      ? undefined
      : `${votersReachable(quorum, snapshot)} again, ${quorum.needed} needed.`,
  sentence: (_group, { snapshot, quorum }) =>
    isListOutdated(snapshot)
      ? LIST_OUTDATED
      : `The cluster database does not respond yet: ${votersReachable(quorum, snapshot)} again, ${quorum.needed} needed.`,
  nextStep: null,
};

/** A member that failed longer than this before an election neither caused it nor is affected by it. */
const RELATED_WITHIN_MS = 10_000;

/**
 * Returns the unreachable members that are attributed to a leader election instead of being reported
 * separately. This applies to LXD 6, which does not respond to `GET /1.0` without a leader. LXD 6 is detected
 * by that failure or by its role names.
 */
export function coveredByElection(situation: Situation): Member[] {
  const { snapshot, nowMs } = situation;
  if (!mayBeElecting(snapshot, nowMs) || isRegainingQuorum(snapshot, nowMs) || isUpgradeDisruptive(snapshot))
    return [];
  if (snapshot.parts.server.status !== 'failed' && !usesVoterRole(snapshot.members)) return [];
  const earliestMs = (snapshot.parts.members.failingSinceMs ?? nowMs) - RELATED_WITHIN_MS;
  return membersWhere(situation, (_lxd, probeStatus) => probeStatus.state === 'silent').filter(
    ({ probe }) => probe.since.atMs >= earliestMs,
  );
}

/** The usual cause is an election. If it lasts longer than one, it becomes `database-silent`. */
export const electing: ProblemKind = {
  detect(situation) {
    if (databaseFailure(situation) !== 'electing') return [];
    const members = coveredByElection(situation).map(({ server_name }) => server_name);
    const state = isListOutdated(situation.snapshot) ? 'recovering' : 'present';
    return [{ ...failing(situation, 'degraded'), members, state, isPlanned: isHandoverOfRun(situation) }];
  },
  recovery: (problem, situation) =>
    databaseFailure(situation) === null ? byMemberList(problem, situation) : { outcome: 'superseded' },
  causedBy: precedingOutage,
  notifies: 'faults',
  label: 'no response',
  name: () => 'the cluster database',
  wording: { ...NO_RESPONSE, recovering: is('not ready yet') },
  detail: ({ first, members }, { snapshot, quorum }) =>
    members.length === 0 && first.state === 'present'
      ? `${votersReachable(quorum, snapshot)}, ${quorum.needed} needed.`
      : undefined,
  sentence({ members }, { snapshot, quorum }) {
    if (isListOutdated(snapshot)) return LIST_OUTDATED;
    return members.length === 0
      ? `The cluster database does not respond: ${votersReachable(quorum, snapshot)}.`
      : `The cluster database does not respond, and ${namesWithBe(members)} unreachable.`;
  },
  nextStep: () => `An election takes up to a minute. If this lasts longer, check ${CHECK_VOTERS}.`,
};

const HEARTBEATS_KEY = 'cluster/heartbeats';

export const allOffline: ProblemKind = {
  detect(situation) {
    const isShown = isListReadable(situation) && allReportedOffline(situation.snapshot.members);
    return isShown || databaseFailure(situation) === 'all-offline'
      ? [
          {
            ...failing(situation, 'degraded'),
            params: clockParams(HEARTBEATS_KEY, situation),
            isPlanned: isHandoverOfRun(situation),
          },
        ]
      : [];
  },
  recovery: byMemberList,
  key: () => HEARTBEATS_KEY,
  causedBy: precedingOutage,
  notifies: 'uncaused',
  label: 'no heartbeats',
  wording: {
    present: is('missing all heartbeats'),
    past: was('missing all heartbeats'),
    resolved: is('recording heartbeats again'),
  },
  sentence: (_group, situation) =>
    isListReadable(situation)
      ? `${situation.product} shows every member as Offline, even the responding one. No heartbeats are recorded.`
      : 'The member list is outdated: it shows even the responding member as Offline. No heartbeats are recorded.',
  nextStep: ({ params }) =>
    params.clocksAgree
      ? "Check the log of the leader's daemon."
      : "Check the clocks of the members and the log of the leader's daemon.",
};
