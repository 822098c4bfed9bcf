/** Database roles that are vacant, badly spread or have just changed. */

import { isMemberListCurrent } from '#core/domain/database/reachability.ts';
import { isLeader, isVoter, mayVote, usesVoterRole } from '#core/domain/database/roles.ts';
import { failureDomains, isSinglePointOfFailure } from '#core/domain/database/voter-spread.ts';
import { failsProbe } from '#core/domain/disruptions/outage.ts';
import { isEvacuatedByOperator } from '#core/domain/maintenance/maintenance.ts';
import {
  isInService,
  awaitsHeartbeat,
  hasRespondedSinceStatus,
  shapeOf,
} from '#core/domain/members/member-status.ts';
import { isStandalone } from '#core/domain/members/standalone.ts';
import { VOTE_GRACE_MS, heartbeatLagMs } from '#core/domain/server-timings.ts';
import { formatDuration } from '#core/domain/text/duration.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
import type { Quorum } from '#core/wire/verdict.ts';
import type { Described, Finding } from '../finding.ts';
import { isHandoverOfRun, precedingOutage } from '../handover.ts';
import {
  CLUSTER,
  type Predicate,
  type ProblemKind,
  did,
  has,
  is,
  seenAt,
  subjectOf,
  textParam,
  was,
} from '../kind.ts';
import { namesOf, namesWithBe, namesWithHave, singularOrPlural } from '../phrases.ts';
import { memberDownKey, openWithCode } from '../record.ts';
import { atOnce, byMemberList } from '../recovery.ts';
import type { Situation } from '../situation.ts';

/** Whether the member was restarted, restored or added so recently that it may not have its vote yet. */
function hasJustReturned(member: Member, { snapshot: { cluster }, nowMs }: Situation): boolean {
  const { status, statusSince, probe, maintenance } = member;
  if (status === 'Offline')
    return probe.since.witnessed && hasRespondedSinceStatus(member) && awaitsHeartbeat(probe, nowMs, cluster);
  if (!isInService(status) || probe.state === 'silent' || probe.state === 'wrong') return false;
  const times = [statusSince, ...(probe.state === 'answering' ? [probe.since] : [])].flatMap(
    ({ atMs, witnessed }) => (witnessed ? [atMs] : []),
  );
  if (maintenance?.kind === 'restore') times.push(maintenance.endedAtMs ?? nowMs);
  return times.some((atMs) => nowMs - atMs <= VOTE_GRACE_MS + heartbeatLagMs(cluster));
}

/** `null` means that nothing explains why the member does not vote. */
type Cause = 'returning' | 'shutting down' | 'evacuated' | 'offline' | 'unreachable' | null;

function causeOf(member: Member, situation: Situation): Cause {
  const { phase, cause } = member.disruption ?? {};
  if (phase === 'stopping') return 'shutting down';
  // LXD 6 takes the vote away before the member list shows the evacuation.
  if (phase === 'working' && cause === 'evacuation') return 'evacuated';
  if (hasJustReturned(member, situation)) return 'returning';
  const shape = shapeOf(member.status);
  if (shape === 'evacuated' || shape === 'offline') return shape;
  if (phase === 'starting' && awaitsHeartbeat(member.probe, situation.nowMs, situation.snapshot.cluster))
    return 'returning';
  return failsProbe(member.probe) ? 'unreachable' : null;
}

/**
 * Returns the members that could fill a vacant vote, or an empty list if no vote is vacant. LXD 6 demotes
 * evacuated and offline voters, and a small cluster has no replacement to promote. An even number of voters
 * always means that one is missing.
 */
function candidatesOf({ members }: ClusterSnapshot, { voters }: Quorum): Member[] {
  if (members.length < 3 || voters === 0 || (voters >= 3 && voters % 2 === 1)) return [];
  return mayVote(members).filter(({ roles }) => !isVoter(roles));
}

/** Returns the members that are back in service and should get a vacant vote within seconds. */
export const awaitingVote = (situation: Situation): Member[] =>
  candidatesOf(situation.snapshot, situation.quorum).filter((member) => hasJustReturned(member, situation));

function describe(members: readonly Member[], cause: Cause): string {
  const doesNotVote = `${singularOrPlural(members, 'does', 'do')} not vote`;
  if (cause === 'returning') return `${namesWithHave(members)} just come online and ${doesNotVote} yet`;
  if (cause === null)
    // LXD 6 takes a failed member's vote before it lists it as Offline, so only a probe shows that it is available.
    return members.every(({ probe }) => probe.state === 'answering')
      ? `${namesWithBe(members)} available but ${doesNotVote}`
      : `${namesOf(members)} ${doesNotVote}`;
  return `${namesWithBe(members)} ${cause} and ${doesNotVote}`;
}

const candidatesByCause = (situation: Situation): Map<Cause, Member[]> =>
  Map.groupBy(candidatesOf(situation.snapshot, situation.quorum), (member) => causeOf(member, situation));

/**
 * A daemon of LXD 6 gives up its vote just before it exits. Only the next round of probes shows whether the member is
 * still available, and reports it if it is not.
 */
function awaitsProbe(members: readonly Member[], snapshot: ClusterSnapshot): boolean {
  const { problems, probeIntervalMs, observedAtMs } = snapshot;
  if (problems === undefined || members.length === 0 || !usesVoterRole(snapshot.members)) return false;
  const open = openWithCode('few-voters', snapshot);
  const vacantSinceMs = Math.min(observedAtMs, ...open.map(({ seenAtMs }) => seenAtMs));
  return (
    open.every(({ level }) => level === 'notice') &&
    members.every(
      ({ probe }) =>
        probe.state === 'answering' && (probe.observedAtMs ?? 0) < vacantSinceMs + probeIntervalMs,
    )
  );
}

function findVacantVotes(situation: Situation): Finding[] {
  const { snapshot, quorum, nowMs } = situation;
  const { members } = snapshot;
  if (!isMemberListCurrent(snapshot, nowMs) || members.length === 0 || isStandalone(snapshot)) return [];
  const byCause = candidatesByCause(situation);
  if (byCause.size > 0 && !byCause.has(null)) {
    // The member's disruption is reported or planned, so its lost vote is only a notice.
    return [...byCause].flatMap(([cause, group]) =>
      group.map((member) => ({
        subject: subjectOf(member),
        level: 'notice',
        params: { cause },
        isPlanned: isEvacuatedByOperator(member),
      })),
    );
  }
  if (quorum.voters >= 3) return [];
  // A cluster of one or two members cannot have three voters, so this is not a fault.
  const isMinor = members.length < 3 || awaitsProbe(byCause.get(null) ?? [], snapshot);
  const level = isMinor && quorum.voters > 0 ? 'notice' : 'degraded';
  return [{ subject: CLUSTER, level, isPlanned: isHandoverOfRun(situation) }];
}

const bySubject =
  (cluster: Predicate, member: Predicate) =>
  ({ subject }: Described): Predicate =>
    subject.member === null ? cluster : member;

export const fewVoters: ProblemKind = {
  detect: findVacantVotes,
  recovery(problem, situation) {
    const isStillVacant = findVacantVotes(situation).some(
      ({ subject }) =>
        subject.member === null || subject.member === (problem.subject.member ?? subject.member),
    );
    return isStillVacant ? { outcome: 'superseded' } : byMemberList(problem, situation);
  },
  key: ({ subject: { member } }) => (member === null ? 'cluster/voters' : `few-voters/${member}`),
  causedBy(problem, others, nowMs) {
    const { member } = problem.subject;
    if (member === null) return precedingOutage(problem, others, nowMs);
    return others.get(memberDownKey(member)) ?? others.get(`healed/${member}`);
  },
  notifies: 'uncaused',
  label: 'no vote',
  name: ({ subject }) => (subject.member === null ? 'the cluster database' : undefined),
  wording: {
    present: bySubject(is('short of voters'), is('not voting')),
    past: bySubject(was('short of voters'), did('did not vote')),
    resolved: bySubject(has('enough voters again'), is('voting again or replaced')),
  },
  groupBy: ({ params }) => params.cause,
  sentence({ members }, situation) {
    const { headroom, voters } = situation.quorum;
    const [member] = members;
    if (member !== undefined) {
      const outcome =
        headroom === 0
          ? `losing ${voters === 1 ? 'the only voter' : 'one more voter'} stops the cluster database`
          : `the cluster database can lose ${headroom} more ${headroom === 1 ? 'voter' : 'voters'}`;
      return `${describe(members, causeOf(member, situation))}: ${outcome}.`;
    }
    if (voters === 0) return `${situation.product} lists no voter of the cluster database.`;
    const only = voters === 1 ? 'Only 1 voter: losing it' : 'Only 2 voters: losing either';
    const causes = [...candidatesByCause(situation)].map(([cause, group]) => ` ${describe(group, cause)}.`);
    return `${only} stops the cluster database.${causes.join('')}`;
  },
  nextStep: ({ subject: { member } }) =>
    member === null
      ? "Check cluster.max_voters and the log of the leader's daemon."
      : `Keep the other voters running until ${member} is back in service.`,
};

export const noLeader: ProblemKind = {
  detect: (situation) =>
    situation.quorum.state === 'holds' && !situation.snapshot.members.some(({ roles }) => isLeader(roles))
      ? [{ subject: CLUSTER, level: 'degraded', isPlanned: isHandoverOfRun(situation) }]
      : [],
  recovery: byMemberList,
  key: () => 'cluster/leader',
  causedBy: precedingOutage,
  notifies: 'uncaused',
  label: 'no leader',
  name: () => 'the cluster database',
  wording: {
    present: is('without a leader'),
    past: was('without a leader'),
    resolved: has('a leader again'),
  },
  sentence: (_group, { product }) => `${product} lists no leader of the cluster database.`,
  nextStep: () => "Check the logs of the voters' daemons.",
};

/** A failure domain whose loss would break quorum. Applies only if there are several domains. */
export const failureDomain: ProblemKind = {
  detect({ snapshot, quorum }) {
    const domains = failureDomains(snapshot.members);
    if (domains.length < 2 || quorum.voters < 3) return [];
    return domains
      .filter((domain) => isSinglePointOfFailure(domain, quorum.voters))
      .map(({ name, voters }) => ({
        subject: CLUSTER,
        level: 'notice',
        params: { domain: name },
        members: voters.map(({ server_name }) => server_name),
      }));
  },
  recovery: atOnce,
  key: (problem) => `failure-domain/${textParam(problem, 'domain')}`,
  notifies: 'none',
  label: 'voters concentrated',
  name: (problem) => `failure domain ${textParam(problem, 'domain')}`,
  wording: {
    present: is('needed for quorum'),
    past: was('needed for quorum'),
    resolved: did('can now fail without a loss of quorum'),
  },
  groupBy: ({ key }) => key,
  sentence: ({ first, members }, { quorum }) =>
    `Failure domain ${textParam(first, 'domain')} holds ${members.length} of ${quorum.voters} voters: losing it stops the cluster database.`,
  nextStep: () => 'Spread the members over at least three failure domains.',
};

const LEADER_NOTICE_MS = 5 * 60_000;

export const leaderChanged: ProblemKind = {
  detect({ snapshot: { leadership }, nowMs }) {
    if (
      leadership === null ||
      leadership.previous === null ||
      nowMs - leadership.since.atMs > LEADER_NOTICE_MS
    )
      return [];
    return [
      {
        subject: CLUSTER,
        level: 'notice',
        members: [leadership.member],
        since: seenAt(leadership.since.atMs),
      },
    ];
  },
  recovery: atOnce,
  notifies: 'none',
  label: 'new leader',
  name: () => 'the leader',
  wording: { present: has('changed'), past: did('changed'), resolved: is('stable') },
  sentence: (_group, { snapshot: { leadership: lead }, nowMs }) =>
    lead &&
    `The leader changed ${formatDuration(nowMs - lead.since.atMs)} ago, from ${lead.previous} to ${lead.member}.`,
  nextStep: null,
};
