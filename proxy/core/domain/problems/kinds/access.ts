/** The member list cannot be read, for a reason other than a failure of the database. */

import { refusesConnections } from '#core/domain/database/cut-off.ts';
import { mayBeElecting } from '#core/domain/database/quorum.ts';
import {
  anyServerResponds,
  isDatabaseFailing,
  isMemberListCurrent,
} from '#core/domain/database/reachability.ts';
import { isHostSilent, isDaemonOnly } from '#core/domain/disruptions/outage.ts';
import { isFresh } from '#core/domain/freshness.ts';
import { failureLabel, hasNoRoute } from '#core/domain/members/member-status.ts';
import { isStandalone } from '#core/domain/members/standalone.ts';
import { termsOf } from '#core/domain/members/terms.ts';
import { diagnoseUnreachable, isHostUp } from '#core/domain/members/unreachable.ts';
import { isUpgradeDisruptive, missingMembers } from '#core/domain/members/upgrade-roles.ts';
import { ROUTINE_RESTART_MS, SNAP_FOLLOWS_MS, UPGRADE_PAUSE_MS } from '#core/domain/server-timings.ts';
import { paragraph } from '#core/domain/text/clause.ts';
import { formatDuration } from '#core/domain/text/duration.ts';
import type { ProblemParams } from '#core/wire/problem-params.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { ReasonCode } from '#core/wire/verdict.ts';
import type { Described, Detected, Finding } from '../finding.ts';
import {
  CLUSTER,
  type Predicate,
  type ProblemGroup,
  type ProblemKind,
  did,
  has,
  is,
  seenAt,
  was,
} from '../kind.ts';
import { crashAdvice, crashParams, crashTitle, followsCrash } from '../own-crash.ts';
import { namesOf, singularOrPlural } from '../phrases.ts';
import { UNREACHABLE_KEY, memberDownKey } from '../record.ts';
import { RECOVERED, byMemberList, isListReadable } from '../recovery.ts';
import type { Situation } from '../situation.ts';
import { describeStandstill } from '../upgrade-progress.ts';
import { memberRecovery } from './member-phase.ts';
import { standaloneDetail, standaloneOutage, standaloneSentence } from './standalone.ts';

/** Returns why the member list is unreadable, or null if it is readable or another kind explains it. */
export function accessFailure(situation: Situation): ReasonCode | null {
  const { snapshot, quorum, nowMs } = situation;
  if (standaloneOutage(situation) !== null) return null;
  if (isMemberListCurrent(snapshot, nowMs)) return snapshot.members.length === 0 ? 'list-failing' : null;
  if (isDatabaseFailing(snapshot, nowMs) && quorum.voters > 0) return null;
  const { members, server } = snapshot.parts;
  const kind = (members.failure ?? server.failure)?.kind;
  if (kind === undefined && members.status === 'pending') return 'waiting';
  if (kind === 'pin-mismatch') return 'certificate-mismatch';
  if (kind === 'untrusted' || kind === 'forbidden') return 'not-trusted';
  if (kind === 'not-clustered') return kind;
  if (anyServerResponds(snapshot, nowMs)) return 'list-failing';
  return isLastRestartOfUpgrade(situation) ? 'blocked' : 'unreachable';
}

/** No member responds while the last outdated ones are replaced. A silent host or a longer outage has another cause. */
function isLastRestartOfUpgrade({ snapshot, nowMs }: Situation): boolean {
  const silentMs = nowMs - (lastResponseTime(snapshot) ?? -Infinity);
  // Several daemons restart together only while the snap follows. The last one also migrates the database.
  const isRecent =
    snapshot.members.filter(refusesConnections).length > 1
      ? silentMs <= ROUTINE_RESTART_MS && nowMs - (snapshot.upgrade?.since.atMs ?? 0) <= SNAP_FOLLOWS_MS
      : silentMs <= UPGRADE_PAUSE_MS;
  const isAnyDown =
    snapshot.members.some(isHostSilent) ||
    missingMembers(snapshot).some(({ probe }) => nowMs - probe.since.atMs > UPGRADE_PAUSE_MS);
  return isUpgradeDisruptive(snapshot) && isRecent && !isAnyDown;
}

/**
 * Time of the last response from any server, or null if there was none. For an unreachable member, uses the
 * time its probe began to fail.
 */
function lastResponseTime({ parts, members }: ClusterSnapshot): number | null {
  const times = [parts.members.observedAtMs, parts.server.observedAtMs].filter((time) => time !== null);
  for (const { probe } of members) {
    if (probe.state === 'answering' && probe.observedAtMs !== null) times.push(probe.observedAtMs);
    if (probe.state === 'silent' && probe.since.witnessed) times.push(probe.since.atMs);
  }
  return times.length === 0 ? null : Math.max(...times);
}

/** A response from before Rollcall started says nothing about the time in which it was stopped. */
const sinceResponse = (atMs: number | null, { watchedSinceMs }: ClusterSnapshot): Finding['since'] =>
  atMs !== null && atMs < watchedSinceMs ? { atMs: watchedSinceMs, witnessed: false } : seenAt(atMs);

function listFailingText(snapshot: ClusterSnapshot, nowMs: number): string {
  const { observedAtMs, failure } = snapshot.parts.members;
  const why = failure === null ? '' : `: ${failureLabel(failure.kind)}`;
  if (isStandalone(snapshot)) return `The server is running but does not complete requests${why}.`;
  if (observedAtMs === null) return `The member list has never been read${why}.`;
  return `The member list has not been read for ${formatDuration(nowMs - observedAtMs)}${why}.`;
}

function unreachableText(snapshot: ClusterSnapshot, lastResponseMs: number | null, nowMs: number): string {
  if (lastResponseMs === null) return 'No member of the cluster is responding.';
  const age = formatDuration(nowMs - lastResponseMs);
  if (isStandalone(snapshot) || snapshot.members.length === 1) return `No data from the server for ${age}.`;
  // A stale snapshot only shows that no data arrived, not that the members failed to respond.
  if (isFresh(snapshot, snapshot, nowMs) && lastResponseMs < snapshot.watchedSinceMs)
    return 'No member of the cluster has responded since Rollcall started.';
  return isFresh(snapshot, snapshot, nowMs)
    ? `No member of the cluster has responded for ${age}.`
    : `No data from the cluster for ${age}.`;
}

/** Like `unreachableText`, but without the duration, which the pages add. */
function unreachableDetail({ snapshot, nowMs }: Situation): string {
  if (isStandalone(snapshot) || snapshot.members.length === 1) return 'No data arrives from the server.';
  const lastResponseMs = lastResponseTime(snapshot);
  if (lastResponseMs !== null && !isFresh(snapshot, snapshot, nowMs))
    return 'No data arrives from the cluster.';
  return lastResponseMs !== null && lastResponseMs < snapshot.watchedSinceMs
    ? 'No member of the cluster has responded since Rollcall started.'
    : 'No member of the cluster is responding.';
}

const unreadable = (
  code: ReasonCode,
): Pick<ProblemKind, 'detect' | 'recovery' | 'key' | 'cause' | 'notifies'> => ({
  detect(situation) {
    if (accessFailure(situation) !== code) return [];
    const { snapshot, nowMs } = situation;
    // An empty list is current, and does not show when it became empty.
    const since = isMemberListCurrent(snapshot, nowMs)
      ? undefined
      : sinceResponse(snapshot.parts.members.observedAtMs, snapshot);
    const isAlone = code === 'list-failing' && snapshot.members.length === 1;
    return [
      { subject: CLUSTER, level: 'unknown', since, ...(isAlone && { params: { hasOneMember: true } }) },
    ];
  },
  recovery: byMemberList,
  key: () => 'cluster/unreadable',
  cause: () => 'cluster-unreadable',
  notifies: 'faults',
});

export const waiting: ProblemKind = {
  ...unreadable('waiting'),
  notifies: 'none',
  label: 'connecting',
  wording: {
    present: has('not responded yet'),
    past: did('had not responded yet'),
    resolved: has('responded'),
  },
  sentence: () => 'Waiting for the first response.',
  nextStep: null,
};

export const notTrusted: ProblemKind = {
  ...unreadable('not-trusted'),
  label: 'not trusted',
  name: () => "Rollcall's certificate",
  wording: { present: is('rejected'), past: was('rejected'), resolved: is('accepted again') },
  sentence: (_group, { snapshot }) =>
    (snapshot.parts.members.failure ?? snapshot.parts.server.failure)?.kind === 'forbidden'
      ? `Rollcall's certificate is not allowed to read the ${isStandalone(snapshot) ? "server's status" : 'member list'}.`
      : `The ${termsOf(isStandalone(snapshot)).cluster} does not trust Rollcall's certificate.`,
  nextStep: () => "Add Rollcall's certificate to the trust store again, or renew the enrollment.",
};

export const notClustered: ProblemKind = {
  ...unreadable('not-clustered'),
  label: 'not clustered',
  name: () => 'the server',
  wording: {
    present: is('not part of a cluster'),
    past: was('not part of a cluster'),
    resolved: is('monitored again'),
  },
  sentence: () => 'The server responds but is not part of a cluster.',
  nextStep: () => "Add the address of a current member to the cluster's endpoints.",
};

export const listFailing: ProblemKind = {
  ...unreadable('list-failing'),
  label: 'unreadable',
  name: ({ params }) => (params.hasOneMember === true ? "the server's status" : 'the member list'),
  wording: { present: is('unreadable'), past: was('unreadable'), resolved: is('readable again') },
  detail(_group, { snapshot }) {
    const { failure } = snapshot.parts.members;
    return failure === null || isStandalone(snapshot)
      ? undefined
      : `The last request failed: ${failureLabel(failure.kind)}.`;
  },
  sentence: (_group, { snapshot, nowMs, product }) =>
    isMemberListCurrent(snapshot, nowMs)
      ? `${product} lists no members at all.`
      : listFailingText(snapshot, nowMs),
  nextStep: ({ params }) => `Check the daemon's log${params.hasOneMember === true ? '' : ' on a member'}.`,
};

/** A host that refuses connections is up. If it was silent before, the outage was not one of the daemons alone. */
function refusalOf({ snapshot, nowMs }: Situation): ProblemParams {
  const hosts = diagnoseUnreachable(snapshot.members, snapshot, nowMs);
  const outages = snapshot.members.map(({ disruption }) => disruption?.outage);
  if (hosts.length === 0 || !hosts.every(isHostUp) || outages.some((each) => each?.silentSince)) return {};
  const isIntact = outages.every(isDaemonOnly);
  return { wasRefused: true, ...(isIntact && { isDaemonOnly: true }) };
}

/** Names the only member to which Rollcall has a route. Its failure hides the others. */
function gatewayOf({ snapshot: { members } }: Situation): ProblemParams {
  const [only, ...others] = members.filter(({ probe }) => !hasNoRoute(probe));
  return only === undefined || others.length > 0 || members.length === 1 ? {} : { gateway: only.server_name };
}

export const areAllDaemonsDown = ({ key, params }: Pick<Detected, 'key' | 'params'>): boolean =>
  key === UNREACHABLE_KEY && params.wasRefused === true;

const wordedAs =
  (refused: Predicate, other: Predicate) =>
  ({ params }: Described): Predicate =>
    params.wasRefused === true ? did(refused[params.hasOneMember === true ? 0 : 1]) : other;

function refusedText({ params }: Described, { snapshot }: Situation): string {
  const { refusing = [], starting = [] } = Object.groupBy(snapshot.members, (each) =>
    refusesConnections(each) ? 'refusing' : 'starting',
  );
  const [hosts, their] = params.hasOneMember === true ? ['host is', 'its'] : ['hosts are', 'their'];
  const outlook = params.isDaemonOnly === true ? `, and ${their} instances are probably still running` : '';
  return paragraph(
    refusing.length === 0
      ? ''
      : `${namesOf(refusing)} ${singularOrPlural(refusing, 'refuses', 'refuse')} connections.`,
    starting.length === 0 ? '' : `The daemon on ${namesOf(starting)} is starting.`,
    `The ${hosts} up${outlook}.`,
  );
}

function knownCauseText({ first }: ProblemGroup, situation: Situation): string | null {
  const standstill = describeStandstill(situation);
  if (standstill !== null) return standstill;
  if (areAllDaemonsDown(first)) return refusedText(first, situation);
  const { gateway } = first.params;
  return typeof gateway === 'string'
    ? `Rollcall reaches the cluster only through ${gateway}, which does not respond. The other members may be running.`
    : null;
}

/** For a standalone server, this is an outage of its only member. */
export const unreachable: ProblemKind = {
  detect(situation) {
    const outage = standaloneOutage(situation);
    if (outage?.level === 'unknown') return [outage];
    if (accessFailure(situation) !== 'unreachable') return [];
    return [
      {
        subject: CLUSTER,
        level: 'unknown',
        params: {
          ...refusalOf(situation),
          ...gatewayOf(situation),
          ...crashParams(situation),
          ...(situation.snapshot.members.length === 1 && { hasOneMember: true }),
        },
        since: sinceResponse(lastResponseTime(situation.snapshot), situation.snapshot),
      },
    ];
  },
  recovery(problem, situation) {
    if (problem.subject.member !== null) return memberRecovery(problem, situation);
    if (!anyServerResponds(situation.snapshot, situation.nowMs)) return 'unobserved';
    return mayBeElecting(situation.snapshot, situation.nowMs) ? 'recovering' : RECOVERED;
  },
  key: ({ subject: { member } }) => (member === null ? UNREACHABLE_KEY : memberDownKey(member)),
  cause: ({ subject: { member } }) => (member === null ? 'cluster-unreachable' : 'member-down'),
  notifies: 'faults',
  label: 'unreachable',
  title: ({ first }) => (followsCrash(first) ? crashTitle(first) : undefined),
  name: ({ params }) =>
    params.wasRefused === true ? (params.hasOneMember === true ? 'the daemon' : 'all daemons') : undefined,
  wording: {
    present: wordedAs(is('down'), is('unreachable')),
    past: wordedAs(was('down'), was('unreachable')),
    recovering: wordedAs(is('back'), is('recovering')),
    resolved: wordedAs(is('back'), is('reachable again')),
  },
  detail: (group, situation) =>
    knownCauseText(group, situation) ?? standaloneDetail(group, situation) ?? unreachableDetail(situation),
  sentence(group, situation) {
    const { snapshot, nowMs } = situation;
    return (
      knownCauseText(group, situation) ??
      standaloneSentence(group, situation) ??
      unreachableText(snapshot, lastResponseTime(snapshot), nowMs)
    );
  },
  nextStep(problem) {
    const { params } = problem;
    if (followsCrash(problem)) return crashAdvice(problem);
    if (typeof params.gateway === 'string') return `Check ${params.gateway} and the network path to it.`;
    const [daemons, servers, stayDown] =
      params.hasOneMember === true
        ? ['daemon', 'server', 'it does not start by itself']
        : ['daemons', 'servers', 'they do not start by themselves'];
    if (params.isDaemonOnly === true) return `Start the ${daemons}. A reboot would stop the instances.`;
    return params.wasRefused === true
      ? `Start the ${daemons} if ${stayDown}.`
      : `Check the network from Rollcall's host, then the power and the ${daemons} of the ${servers}.`;
  },
};

export const groupsFailing: ProblemKind = {
  detect(situation) {
    const { snapshot, nowMs } = situation;
    const { groups } = snapshot.parts;
    // An unreadable member list is reported as a more serious problem.
    if (groups.status !== 'failed' || isFresh(groups, snapshot, nowMs) || !isListReadable(situation))
      return [];
    return [{ subject: CLUSTER, level: 'notice', since: seenAt(groups.failingSinceMs) }];
  },
  recovery: byMemberList,
  notifies: 'none',
  label: 'groups unreadable',
  name: () => 'the list of cluster groups',
  wording: { present: is('unreadable'), past: was('unreadable'), resolved: is('readable again') },
  sentence(_group, { snapshot }) {
    const { failure } = snapshot.parts.groups;
    return failure && `Cluster groups could not be read: ${failureLabel(failure.kind)}.`;
  },
  nextStep: null,
};
