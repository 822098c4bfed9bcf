/** Detects and words each phase of a member's outage. */

import { rejectsOwnMembers } from '#core/domain/access/cluster-certificate.ts';
import { changedCertificate } from '#core/domain/access/trust.ts';
import { isRunning } from '#core/domain/activity/operation.ts';
import { memberCondition, allReportedOffline } from '#core/domain/conditions.ts';
import { isMemberListCurrent } from '#core/domain/database/reachability.ts';
import {
  MAX_REBOOT_MS,
  type UnplannedDowntime,
  allowsDowntime,
  unplannedDowntime,
} from '#core/domain/maintenance/maintenance-run.ts';
import { isDownForMaintenance } from '#core/domain/maintenance/maintenance.ts';
import {
  isInService,
  type ReportedStatus,
  awaitsHeartbeat,
  failureLabel,
  hasRespondedSinceStatus,
} from '#core/domain/members/member-status.ts';
import { statusStart } from '#core/domain/members/outage-start.ts';
import { isStandalone } from '#core/domain/members/standalone.ts';
import { adviceFor } from '#core/domain/members/unreachable.ts';
import { isAwayForUpgrade, leftBehind } from '#core/domain/members/upgrade-roles.ts';
import { formatDuration } from '#core/domain/text/duration.ts';
import type { Member } from '#core/wire/snapshot.ts';
import type { Finding } from '../finding.ts';
import { type ProblemKind, textParam } from '../kind.ts';
import {
  downSince,
  earliest,
  durationSuffix,
  namesOf,
  namesWithBe,
  namesWithHave,
  singularOrPlural,
} from '../phrases.ts';
import { WITHDRAWN, memberDownKey, openWithKey } from '../record.ts';
import { byMember } from '../recovery.ts';
import { type Situation, membersWhere } from '../situation.ts';
import { clockParams } from './clock-skew.ts';
import { coveredByElection } from './database.ts';
import { findingOf, memberRecovery, outageOf, phase, withBound } from './member-phase.ts';
import { standaloneDetail, standaloneOutage, standaloneSentence } from './standalone.ts';

const unreachableFor = (members: readonly Member[], nowMs: number): string =>
  `${namesOf(members)} unreachable${durationSuffix(members, ({ probe }) => probe.since, nowMs)}`;

function listedOffline(situation: Situation, isResponding: boolean): Member[] {
  const { snapshot, nowMs } = situation;
  if (allReportedOffline(snapshot.members)) return [];
  return membersWhere(situation, (lxd) => lxd.shape === 'offline').filter(
    (member) =>
      (memberCondition(member, snapshot, nowMs) === 'suspect' &&
        (hasRespondedSinceStatus(member) || member.disruption?.phase === 'starting')) === isResponding,
  );
}

/** If the status changed unseen, as during an election, the outage can be older than the failed probe. */
function offlineSince(member: Member): Finding['since'] {
  const since = downSince(member);
  return since && { ...since, witnessed: since.witnessed && member.statusSince.witnessed };
}

/** It precedes the other phases, because such a daemon also loses its heartbeat and responds with errors. */
export const shuttingDown: ProblemKind = {
  ...phase(() => 'shutting down'),
  detect: (situation) =>
    membersWhere(situation, (_lxd, { state }) => state === 'answering' || state === 'wrong')
      .filter(({ disruption }) => disruption?.phase === 'stopping')
      .map((member) => outageOf(member, {})),
  recovery: byMember(({ disruption }, situation, problem) =>
    disruption?.outage === undefined
      ? { outcome: 'superseded', params: WITHDRAWN }
      : memberRecovery(problem, situation),
  ),
  label: 'shutting down',
  detail: () => '',
  sentence({ members }, { product }) {
    const reported = members.every(({ status }) => status === 'Offline')
      ? `; ${product} already reports Offline`
      : '';
    return `${namesWithBe(members)} shutting down${reported}.`;
  },
  nextStep: ({ subject }) => adviceFor('no-response', [subject.member ?? ''], true),
};

export const offline: ProblemKind = {
  ...phase(),
  detect(situation) {
    return listedOffline(situation, false)
      // An upgraded member has no heartbeat at first, as after any restart.
      .filter(({ upgrade }) => upgrade !== 'waiting')
      .map((member) =>
        outageOf(member, {
          since: offlineSince(member),
          state: member.probe.failure?.kind === 'untrusted' ? 'unobserved' : 'present',
        }),
      )
      .map(withBound(situation));
  },
  label: 'offline',
  sentence({ members }, { snapshot, nowMs }) {
    const duration = durationSuffix(members, (member) => statusStart(member, snapshot), nowMs);
    return duration === ''
      ? `${namesWithBe(members)} offline.`
      : `${namesWithHave(members)} been offline${duration}.`;
  },
};

/** The cluster does not report that an evacuated member has lost contact with it. */
const findPartitioned = (situation: Situation): Finding[] =>
  membersWhere(situation, ({ shape }, { state }) => shape === 'evacuated' && state === 'answering')
    .filter((member) => memberCondition(member, situation.snapshot, situation.nowMs) === 'suspect')
    .map((member) =>
      findingOf(member, {
        since: member.probe.database?.since,
        isPlanned: isReleasedByRun(member, situation),
        params: { isPartitioned: true },
      }),
    );

/** Whether the status describes an outage that has already ended. */
const isReportedLate = ({ server_name, disruption }: Member, { snapshot }: Situation): boolean =>
  disruption?.phase === 'starting' &&
  (snapshot.problems ?? []).some(
    ({ key, end }) => key === memberDownKey(server_name) && end?.atMs === disruption.outage?.backAtMs,
  );

/**
 * A daemon that is told to stop rejects heartbeats, but responds until its operations have ended. The other members
 * omit those from their lists once it is Offline, so the record remembers one.
 */
function operationParams({ server_name }: Member, { snapshot }: Situation): Finding['params'] {
  const key = memberDownKey(server_name);
  const operation =
    [...snapshot.operations, ...(snapshot.vanishedOperations ?? [])].findLast(
      (each) => each.location === server_name && isRunning(each),
    )?.description ?? openWithKey(key, snapshot)?.params.operation;
  return operation ? { operation } : {};
}

/** The member has just recovered, is waiting to stop, or its heartbeats fail. */
export const offlineYetAnswering: ProblemKind = {
  ...phase(({ params }) =>
    params.isPartitioned ? 'reachable but cut off from the cluster' : 'reachable but reported as offline',
  ),
  detect: (situation) => [
    ...listedOffline(situation, true).map((member) =>
      // The cluster can report a short outage after it has ended.
      findingOf(
        member,
        awaitsHeartbeat(member.probe, situation.nowMs, situation.snapshot.cluster)
          ? {
              ...(isReportedLate(member, situation) && { level: 'notice' }),
              state: 'recovering',
              since: earliest([
                member.statusSince,
                ...(member.probe.since.witnessed ? [member.probe.since] : []),
              ]),
            }
          : {
              params: {
                ...operationParams(member, situation),
                ...clockParams(memberDownKey(member.server_name), situation),
              },
            },
      ),
    ),
    ...findPartitioned(situation),
  ],
  label: 'no heartbeat',
  detail: ({ first }) =>
    first.params.isPartitioned ? 'It responds to Rollcall, but cannot read the cluster database.' : undefined,
  sentence({ first, members }, { product, snapshot, nowMs }) {
    if (first.params.isPartitioned)
      return `${namesWithBe(members)} reachable, but cannot read the cluster database.`;
    if (first.state === 'recovering')
      return `${namesWithBe(members)} back, waiting for ${singularOrPlural(members, 'its', 'their')} next heartbeat.`;
    const { operation, clocksAgree } = first.params;
    const suspected = operation
      ? `a daemon that is stopping may be waiting for the operation "${operation}"`
      : `heartbeats do not arrive${clocksAgree ? '' : ', or a clock is wrong'}`;
    const why = rejectsOwnMembers(snapshot, nowMs)
      ? 'heartbeats fail with an expired cluster certificate'
      : suspected;
    return `${product} reports that ${namesWithBe(members)} offline, but ${singularOrPlural(members, 'it is', 'they are')} reachable: ${why}.`;
  },
  nextStep({ subject: { member }, params: { operation, isPartitioned, clocksAgree } }) {
    const clocks = isPartitioned || clocksAgree ? '' : ', and compare their clocks';
    const network = `the network between ${member} and the other members${clocks}`;
    return operation
      ? `If the daemon on ${member} was told to stop or restart, end its operation "${operation}", or wait for core.shutdown_timeout (5 min by default). Otherwise, check ${network}.`
      : `Check ${network}.`;
  },
};

/** Returns the members that fail their probe, unless a total outage, maintenance or an upgrade explains it. */
function unreachableWhere(situation: Situation, test: (lxd: ReportedStatus) => boolean): Member[] {
  const { snapshot, nowMs } = situation;
  if (isStandalone(snapshot)) return [];
  return membersWhere(situation, (lxd, { state }) => state === 'silent' && test(lxd)).filter(
    (member) =>
      ['suspect', 'down'].includes(memberCondition(member, snapshot, nowMs)) &&
      !isAwayForUpgrade(member, snapshot, nowMs),
  );
}

/** The run has verified the evacuation, whose result polling no longer knows after a restart of Rollcall. */
function isReleasedByRun(member: Member, { snapshot, nowMs }: Situation): boolean {
  const { maintenanceRun: run } = snapshot;
  if (run?.member !== member.server_name || !allowsDowntime(run)) return false;
  return (
    member.evacuatedBy === undefined &&
    member.leftRunning === undefined &&
    unplannedDowntime(member, snapshot, nowMs) === null
  );
}

/** Omits the members that the sentence about the election names. */
function outsideElection(members: readonly Member[], situation: Situation): Member[] {
  const covered = new Set(coveredByElection(situation));
  return members.filter((member) => !covered.has(member));
}

export const silent: ProblemKind = {
  ...phase(),
  detect(situation) {
    const { snapshot, nowMs } = situation;
    const outage = standaloneOutage(situation);
    if (outage !== null) return outage.level === 'unknown' ? [] : [outage];
    const lacksHeartbeats = allReportedOffline(snapshot.members);
    return [
      ...unreachableWhere(situation, ({ shape }) => shape === 'online' || shape === 'attention').map(
        (member) => outageOf(member, { params: { status: member.status } }),
      ),
      ...unreachableWhere(situation, ({ stale }) => stale || lacksHeartbeats).map((member) =>
        outageOf(member, { isPlanned: isDownForMaintenance(member, snapshot, nowMs) }),
      ),
    ].map(withBound(situation));
  },
  label: 'unreachable',
  detail: standaloneDetail,
  sentence(group, situation) {
    const members = outsideElection(group.members, situation);
    if (members.length === 0) return null;
    const status = textParam(group.first, 'status');
    const reported = status === '' ? '' : `; ${situation.product} reports ${status}`;
    return standaloneSentence(group, situation) ?? `${unreachableFor(members, situation.nowMs)}${reported}.`;
  },
};

const evacuationLabel = ({ status, evacuatedBy }: Member): string =>
  evacuatedBy === undefined
    ? status.toLowerCase()
    : `${status === 'Evacuating' ? 'being ' : ''}evacuated by the cluster itself`;

const describeUnplanned = (cause: UnplannedDowntime): string =>
  ({
    evacuating: 'it failed during its evacuation',
    restoring: 'it failed during its restore',
    overdue: `a reboot for maintenance should take less than ${formatDuration(MAX_REBOOT_MS)}`,
    aborted: 'its maintenance run was aborted',
  })[cause];

const CANNOT_TELL = 'Rollcall cannot tell whether this is maintenance or a failure.';

/** LXD reports an evacuated member as Evacuated even when it is down, so only the probe detects the failure. */
export const evacuatedSilent: ProblemKind = {
  ...phase(),
  detect: (situation) =>
    unreachableWhere(situation, ({ shape }) => shape === 'evacuated')
      .map((member) =>
        outageOf(member, {
          isPlanned: isReleasedByRun(member, situation),
          params: {
            status: member.status,
            isHealed: member.evacuatedBy !== undefined,
            ...(member.disruption?.cause === 'unknown' && { isUnexplained: true }),
            run: unplannedDowntime(member, situation.snapshot, situation.nowMs),
          },
        }),
      )
      .map(withBound(situation)),
  label: 'unreachable',
  detail: ({ first }) => (first.params.isUnexplained === undefined ? undefined : CANNOT_TELL),
  sentence(group, situation) {
    const { snapshot, nowMs, product } = situation;
    const members = outsideElection(group.members, situation);
    const [member] = members;
    if (member === undefined) return null;
    if (group.first.params.isUnexplained !== undefined)
      return `${namesWithBe(members)} evacuated and unreachable. ${CANNOT_TELL}`;
    const cause =
      unplannedDowntime(member, snapshot, nowMs) ??
      (member.disruption?.cause === 'restore' && !member.disruption.work?.end ? 'restoring' : null);
    const hidden = `so ${product} does not show ${singularOrPlural(members, 'it', 'them')} as Offline`;
    const why =
      cause === null
        ? `${singularOrPlural(members, 'it is', 'they are')} ${evacuationLabel(member)}, ${hidden}`
        : describeUnplanned(cause);
    return `${unreachableFor(members, nowMs)}; ${why}.`;
  },
};

export const wrongAnswer: ProblemKind = {
  ...phase(() => 'sending unexpected responses'),
  detect(situation) {
    const { snapshot } = situation;
    return membersWhere(situation, (_lxd, { state }) => state === 'wrong').flatMap((member) => {
      const failure = member.probe.failure?.kind ?? null;
      const params = { failure };
      if (failure !== 'pin-mismatch' && failure !== 'untrusted') return outageOf(member, { params });
      // An outdated daemon cannot read the identities from the migrated database. The upgrade reports it.
      if (failure === 'untrusted' && leftBehind(snapshot).includes(member)) return [];
      // A certificate that fails everywhere is one problem of the cluster, and no part of a member's outage.
      const isClusterWide =
        (failure === 'pin-mismatch' && changedCertificate(snapshot) !== null) ||
        (snapshot.parts.members.failure?.kind === failure && !isMemberListCurrent(snapshot, situation.nowMs));
      return isClusterWide ? [] : outageOf(member, { params, since: undefined });
    });
  },
  recovery: byMember(({ probe }, situation, problem) =>
    probe.state === 'wrong' ? { outcome: 'superseded', at: probe.since } : memberRecovery(problem, situation),
  ),
  label: 'unexpected response',
  sentence: ({ members }) =>
    `Unexpected response from ${namesOf(members)}: ${failureLabel(members[0]?.probe.failure?.kind ?? 'garbage')}.`,
  // A daemon that is shutting down or starting responds with errors.
  nextStep: ({ subject, params }) =>
    ['pin-mismatch', 'untrusted', 'other-member', 'not-clustered', 'garbage'].includes(String(params.failure))
      ? `Check which server responds at the address of ${subject.member}, and its certificates.`
      : `If the daemon on ${subject.member} is not restarting, check its log.`,
};

/** A member is not healthy again until its pools and networks were found available. */
export const checkingResources: ProblemKind = {
  ...phase(() => 'being checked'),
  detect: (situation) =>
    membersWhere(situation, (lxd, { state }) => isInService(lxd.word) && state === 'answering')
      .filter(({ awaitsCheck }) => awaitsCheck)
      .map((member) => findingOf(member, { state: 'recovering', since: member.probe.since })),
  notifies: 'none',
  label: 'checking',
  sentence: ({ members }) =>
    `${namesWithBe(members)} back; checking ${singularOrPlural(members, 'its', 'their')} storage pools and networks.`,
  nextStep: null,
};
