/** Upgrades and version differences. `members/upgrade.ts` has decided their phase and each member's role. */

import { GRACE_MS } from '#core/domain/disruptions/grace.ts';
import { countOf, listParams, namesIn } from '#core/domain/instances/instance-lists.ts';
import { hasNoRoute } from '#core/domain/members/member-status.ts';
import {
  isUpgradeDisruptive,
  leftBehind,
  membersIn,
  membersToUpgrade,
} from '#core/domain/members/upgrade-roles.ts';
import { areAllProbed, compareVersions, isRestarting } from '#core/domain/members/upgrade.ts';
import { ROUTINE_RESTART_MS, UPGRADE_STALL_MS } from '#core/domain/server-timings.ts';
import { formatDuration } from '#core/domain/text/duration.ts';
import { HOUR_MS } from '#core/domain/time.ts';
import type { ProblemParams } from '#core/wire/problem-params.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { Member } from '#core/wire/snapshot.ts';
import type { Upgrade } from '#core/wire/upgrade.ts';
import type { Described, Finding } from '../finding.ts';
import { CLUSTER, type Predicate, type ProblemKind, did, is, subjectOf, was } from '../kind.ts';
import {
  earliestSince,
  nameList,
  namesOf,
  namesWithBe,
  namesWithHave,
  singularOrPlural,
} from '../phrases.ts';
import { UPGRADE_KEY, isMemberOutage, isOpenProblem, isUnknownWorkload, openWithKey } from '../record.ts';
import { byMemberList, isListReadable } from '../recovery.ts';
import type { Situation } from '../situation.ts';
import { describeLeftBehind, describeProgress, isUndecided } from '../upgrade-progress.ts';
import { accessFailure } from './access.ts';
import { serverMessages, withUnusualStatus } from './unknown-status.ts';

/** An upgrade that takes longer has been forgotten, even if the cluster works. */
const OVERDUE_MS = HOUR_MS;

const namesOfAll = (members: readonly Member[]): string[] => members.map(({ server_name }) => server_name);
const isUpgrade = ({ subject }: Described): boolean => subject.member === null;
const isStalled = ({ params }: Described): boolean => params.isStalled === true;

const isOverdue = ({ phase, blockedAtMs }: Upgrade, nowMs: number): boolean =>
  phase === 'working' && blockedAtMs !== null && nowMs - blockedAtMs >= OVERDUE_MS;

const stalledParams = ({ snapshot }: Situation): ProblemParams => ({
  isStalled: true,
  ...listParams('outdated', namesOfAll(membersToUpgrade(snapshot))),
  ...listParams('waiting', namesOfAll(membersIn(snapshot, 'waiting'))),
});

/** An upgrade is one problem of the cluster. Only members that wait for over an hour get their own. */
function findUpgrade(upgrade: Upgrade, situation: Situation): Finding[] {
  const { snapshot, nowMs } = situation;
  const { since } = upgrade;
  const finding: Finding = {
    subject: CLUSTER,
    level: 'degraded',
    members: namesOfAll(snapshot.members),
    since,
  };
  const behind = leftBehind(snapshot);
  if (behind.length === 0 && isOverdue(upgrade, nowMs))
    return [
      {
        ...finding,
        members: namesOfAll(membersToUpgrade(snapshot)),
        // The first hour was only a notice, so this time is just a bound for the start of the upgrade.
        since: { atMs: (upgrade.blockedAtMs ?? nowMs) + OVERDUE_MS, witnessed: false },
        params: stalledParams(situation),
      },
    ];
  // A member that was reported as blocked has not recovered until it is seen unblocked.
  if (behind.length === 0 && upgrade.phase === 'working')
    return withUnusualStatus(situation, true).filter(
      ({ subject }) => openWithKey(`blocked/${subject.member}`, snapshot) !== undefined,
    );
  if (!areAllProbed(snapshot) && snapshot.members.every(({ status }) => status !== 'Blocked')) return [];
  const failure = accessFailure(situation);
  // Another problem says why the cluster cannot be read.
  if (failure !== null && failure !== 'blocked' && failure !== 'list-failing') return [];
  const level = failure === 'blocked' ? 'unknown' : 'degraded';
  if (upgrade.phase === 'starting') return [{ ...finding, level, state: 'recovering' }];
  // Once it needs an operator, it keeps naming the members that are left.
  const wasStalled = snapshot.problems?.some(
    (each) => each.key === UPGRADE_KEY && isOpenProblem(each) && isStalled(each),
  );
  // While the cluster does not work, the operator has something more urgent to do.
  const isLate = isListReadable(situation) && nowMs - upgrade.progressAtMs >= UPGRADE_STALL_MS;
  // A member that is left behind responds with errors at once, even if its own upgrade is seconds away.
  const isShutOut = behind.some(
    ({ probe }) => probe.state === 'wrong' && nowMs - probe.since.atMs >= ROUTINE_RESTART_MS,
  );
  const isHeldUp = wasStalled === true || isLate || isShutOut;
  const waiting = membersIn(snapshot, 'waiting');
  const involved = snapshot.members.filter(
    (each) => isUndecided(each) || (each.upgrade ?? 'upgraded') !== 'upgraded',
  );
  const waitingSince = earliestSince(waiting, ({ probe }) =>
    probe.state === 'silent' ? probe.since : undefined,
  );
  const overdue =
    membersToUpgrade(snapshot).length > 0 && nowMs - (waitingSince?.atMs ?? nowMs) >= OVERDUE_MS
      ? waiting
      : [];
  return [
    {
      ...finding,
      members: namesOfAll(involved),
      level,
      ...(isHeldUp && { params: stalledParams(situation) }),
    },
    ...overdue.map((member): Finding => ({
      subject: subjectOf(member),
      level: 'degraded',
      since: waitingSince,
    })),
  ];
}

/** Whether this problem of a member or its workload is no more than the restart that an upgrade needs. */
export function isPartOfUpgrade(
  problem: ProblemRecord,
  { snapshot, memberNamed, nowMs }: Situation,
): boolean {
  const member = memberNamed(problem.subject.member);
  const { upgrade } = snapshot;
  if (upgrade === undefined || member?.upgrade === undefined) return false;
  // A daemon can also fail while the versions differ for weeks.
  if (upgrade.phase === 'working' && nowMs - upgrade.since.atMs >= OVERDUE_MS) return false;
  const { outage } = member.disruption ?? {};
  const isBack = outage?.backAtMs !== null && outage?.rebooted !== true && outage?.shutDownAtMs === undefined;
  if (!isRestarting(member) && !isBack) return false;
  if (problem.code === 'workload-down') return isUnknownWorkload(problem);
  return (
    isMemberOutage(problem) &&
    (problem.state !== 'present' || nowMs - member.probe.since.atMs < GRACE_MS.start)
  );
}

/** The server unblocks its members only if their schemas match, so their versions can still differ. */
const withVersion: ProblemKind['recovery'] = (problem, situation) => {
  const { snapshot, product } = situation;
  if (!isUpgrade(problem))
    return snapshot.upgrade !== undefined && isOverdue(snapshot.upgrade, situation.nowMs)
      ? { outcome: 'superseded' }
      : byMemberList(problem, situation);
  const recovery = isUpgradeDisruptive(snapshot) ? 'unobserved' : byMemberList(problem, situation);
  if (typeof recovery === 'string') return recovery;
  // Behind a load balancer, a member keeps the version from the last time that it happened to respond.
  const probes = snapshot.members.map(({ probe }) => probe).filter((probe) => !hasNoRoute(probe));
  const [version, other] = new Set(probes.flatMap((probe) => probe.version ?? []));
  // The member list can still show the mismatch after the last member has responded with the new version.
  const isNoneLeft =
    snapshot.upgrade === undefined || snapshot.members.every(({ upgrade }) => upgrade === 'upgraded');
  const isComplete = version !== undefined && other === undefined && isNoneLeft;
  return {
    ...recovery,
    params: { isStalled: false, ...(isComplete && { version: `${product} ${version}` }) },
  };
};

function describeVersions({ snapshot }: Situation): string {
  const known = snapshot.members.filter(({ probe }) => probe.version !== null);
  const parts = [...Map.groupBy(known, ({ probe }) => probe.version ?? '')]
    .toSorted(([a], [b]) => compareVersions(a, b))
    .map(([version, members]) => `${version} on ${namesOf(members)}`);
  return parts.length > 1
    ? `Members run different versions: ${parts.join('; ')}.`
    : 'Members run different versions.';
}

const listIn = (problem: Described, list: string): string =>
  nameList(namesIn(problem, list), { total: countOf(problem, list) });

function stalledPredicate(problem: Described): Predicate {
  const waiting = countOf(problem, 'waiting');
  const impact =
    waiting === 0 ? '' : `; ${listIn(problem, 'waiting')} ${waiting === 1 ? 'serves' : 'serve'} no requests`;
  return did(`waits for ${listIn(problem, 'outdated') || 'the remaining members'}${impact}`);
}

export const blocked: ProblemKind = {
  detect(situation) {
    const { upgrade } = situation.snapshot;
    return upgrade === undefined ? withUnusualStatus(situation, true) : findUpgrade(upgrade, situation);
  },
  recovery: withVersion,
  key: (problem) => (isUpgrade(problem) ? UPGRADE_KEY : `blocked/${problem.subject.member}`),
  cause: (problem) => (isUpgrade(problem) ? 'upgrade' : 'blocked'),
  notifies: 'faults',
  label: 'upgrade',
  name: (problem) => (isStalled(problem) ? 'the upgrade' : undefined),
  wording: {
    present: (problem) =>
      isStalled(problem) ? stalledPredicate(problem) : is(isUpgrade(problem) ? 'being upgraded' : 'blocked'),
    past(problem) {
      if (problem.params.version) return was(`being upgraded to ${problem.params.version}`);
      return was(isStalled(problem) ? 'unfinished' : isUpgrade(problem) ? 'being upgraded' : 'blocked');
    },
    recovering: (problem) => is(isStalled(problem) ? 'finishing' : 'being upgraded'),
    resolved(problem) {
      if (problem.params.version) return did(`runs ${problem.params.version} on all members`);
      if (isStalled(problem)) return is('no longer held up');
      return isUpgrade(problem) ? is('no longer held up by its upgrade') : is('unblocked');
    },
  },
  groupBy: isUpgrade,
  detail: ({ first }, situation) =>
    isStalled(first) && situation.snapshot.upgrade?.phase === 'waiting'
      ? describeProgress(situation, true)
      : undefined,
  sentence({ first, members }, situation) {
    const { snapshot, nowMs } = situation;
    const { upgrade } = snapshot;
    if (upgrade?.phase === 'waiting' && !isUpgrade(first)) {
      const duration = formatDuration(nowMs - (first.since?.atMs ?? nowMs));
      return `${namesWithHave(members)} been waiting for ${duration}: ${singularOrPlural(members, 'it', 'they')} will not respond until ${namesWithBe(membersToUpgrade(snapshot))} upgraded.`;
    }
    if (!isUpgrade(first)) return `${namesWithBe(members)} blocked${serverMessages(members)}.`;
    if (upgrade === undefined || upgrade.phase === 'starting') return 'The upgraded members are starting.';
    return upgrade.phase === 'waiting'
      ? describeProgress(situation, false)
      : describeLeftBehind(situation) ||
          `${describeVersions(situation)} The upgrade began ${formatDuration(nowMs - upgrade.since.atMs)} ago.`;
  },
  nextStep(problem) {
    if (isStalled(problem) && countOf(problem, 'outdated') > 0)
      return `Upgrade ${listIn(problem, 'outdated')}, or check the daemon's log if that was done.`;
    return isUpgrade(problem)
      ? 'Upgrade the remaining members if they do not follow by themselves.'
      : 'Upgrade all members to the same version.';
  },
};

export const mixedVersions: ProblemKind = {
  detect(situation) {
    const { snapshot, nowMs } = situation;
    const { upgrade } = snapshot;
    if (upgrade?.phase !== 'working' || isOverdue(upgrade, nowMs) || !isListReadable(situation)) return [];
    if (membersToUpgrade(snapshot).length === 0 || leftBehind(snapshot).length > 0) return [];
    // Incus can list the higher version as Blocked, because it counts API extensions.
    const params = listParams('outdated', namesOfAll(membersToUpgrade(snapshot)));
    return [{ subject: CLUSTER, level: 'notice', since: upgrade.since, params }];
  },
  recovery: byMemberList,
  notifies: 'none',
  label: 'mixed versions',
  wording: {
    present: is('running different versions'),
    past: did('ran different versions'),
    resolved: is('running one version'),
  },
  sentence: (_group, situation) => `${describeVersions(situation)} The cluster works meanwhile.`,
  nextStep: (problem) =>
    countOf(problem, 'outdated') > 0
      ? `Upgrade ${listIn(problem, 'outdated')}.`
      : 'Upgrade all members to the same version.',
};
