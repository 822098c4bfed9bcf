/** Upgrades, version differences and statuses that Rollcall does not know. */

import type { ProblemRecord } from '../../../wire/problem.ts';
import type { Member } from '../../../wire/snapshot.ts';
import { mayBeElecting } from '../../database/quorum.ts';
import { isReturning, isUpgradeRestart } from '../../disruptions/phase.ts';
import { isFresh, isProbeFresh } from '../../freshness.ts';
import { type Upgrade, isFinishingUpgrade, runsOldDaemon, upgradeOf } from '../../members/upgrade.ts';
import { formatDuration } from '../../text/duration.ts';
import { HOUR_MS } from '../../time.ts';
import type { Described, Finding } from '../finding.ts';
import { CLUSTER, type ProblemKind, did, has, is, seenAt, subjectOf, textParam, was } from '../kind.ts';
import { earliestSince, namesOf, namesWithBe, namesWithHave, singularOrPlural } from '../phrases.ts';
import { UPGRADE_KEY, isMemberOutage, isOpenProblem } from '../record.ts';
import { byMemberList, isListReadable } from '../recovery.ts';
import { type Situation, membersWhere } from '../situation.ts';
import { accessFailure, lastResponseTime } from './access.ts';

/**
 * The maximum number of distinct server messages to quote. Additional messages usually differ only in
 * timestamps or names.
 */
const MAX_MESSAGES = 2;

function serverMessages(members: readonly Member[]): string {
  const messages = [...new Set(members.map((member) => member.message.replace(/\.$/, '')))].filter(
    (text) => text !== '',
  );
  return messages.length === 0 || messages.length > MAX_MESSAGES ? '' : `: ${messages.join('; ')}`;
}

function progressOf({ waiting, left }: Upgrade): string {
  const todo = 'still to be upgraded';
  if (waiting.length === 0)
    return left.length === 0 ? 'the members run different versions' : `${namesWithBe(left)} ${todo}`;
  const done = `${namesOf(waiting)} ${singularOrPlural(waiting, 'runs', 'run')} the newer version`;
  if (left.length === 0) return done;
  const waits = `${singularOrPlural(waiting, 'waits', 'wait')} for ${namesOf(left)}`;
  return `${done} and ${waits}, ${singularOrPlural(left, 'which is', 'which are')} ${todo}`;
}

const withUnusualStatus = (situation: Situation, isBlocked: boolean): Finding[] =>
  membersWhere(
    situation,
    ({ shape, word }) => shape === 'attention' && (word === 'Blocked') === isBlocked,
  ).map((member) => ({
    subject: subjectOf(member),
    level: 'degraded',
    since: member.statusSince,
    params: { status: member.status },
  }));

const namesIn = (members: readonly Member[]): string[] => members.map(({ server_name }) => server_name);

/** An upgrade is one problem of the cluster. Only members that wait for over an hour get their own. */
function findUpgrade({ waiting, left }: Upgrade, situation: Situation): Finding[] {
  const { snapshot, nowMs } = situation;
  if (accessFailure(situation) === 'blocked') {
    const level = isFresh(snapshot.parts.members, snapshot, nowMs) ? 'degraded' : 'unknown';
    // The short outage at the end of an upgrade is no escalation.
    return [
      {
        subject: CLUSTER,
        level,
        members: namesIn(left),
        since: seenAt(lastResponseTime(snapshot)),
        state: 'recovering',
      },
    ];
  }
  // The database fails for a moment whenever its leader restarts.
  if (!isListReadable(situation)) {
    const state = runsOldDaemon({ waiting, left }, snapshot) ? 'present' : 'recovering';
    return mayBeElecting(snapshot, nowMs)
      ? [{ subject: CLUSTER, level: 'degraded', members: namesIn(snapshot.members), state }]
      : [];
  }
  const start = earliestSince(snapshot.members, ({ status, statusSince }) =>
    status === 'Blocked' ? statusSince : undefined,
  );
  const since = earliestSince(waiting, ({ probe }) => (probe.state === 'silent' ? probe.since : undefined));
  const overdue = since !== undefined && left.length > 0 && nowMs - since.atMs >= HOUR_MS ? waiting : [];
  return [
    { subject: CLUSTER, level: 'degraded', members: namesIn(snapshot.members), since: start },
    ...overdue.map((member): Finding => ({ subject: subjectOf(member), level: 'degraded', since })),
  ];
}

const isUpgrade = ({ subject }: Described): boolean => subject.member === null;

export function isPartOfUpgrade(problem: ProblemRecord, { memberNamed, nowMs }: Situation): boolean {
  const member = memberNamed(problem.subject.member);
  const isOwn = isMemberOutage(problem) || problem.code === 'workload-down';
  return isOwn && member !== undefined && isUpgradeRestart(problem, member, nowMs);
}

/** An upgrade lasts until the daemons that it has restarted are back. */
function findLastStarts(situation: Situation): Finding[] {
  const { snapshot, memberNamed, nowMs } = situation;
  const open = snapshot.problems?.filter(isOpenProblem) ?? [];
  if (!open.some(({ key }) => key === UPGRADE_KEY)) return [];
  const starting = open
    .flatMap((each) => (isPartOfUpgrade(each, situation) && memberNamed(each.subject.member)) || [])
    .filter((member) => isReturning(member, nowMs));
  const isFinishing =
    mayBeElecting(snapshot, nowMs) ||
    snapshot.members.some((each) => isFinishingUpgrade(each, snapshot, nowMs));
  return starting.length === 0 && !isFinishing
    ? []
    : [{ subject: CLUSTER, level: 'degraded', members: namesIn(snapshot.members), state: 'recovering' }];
}

/** The server unblocks its members only if their schemas match, so their versions can still differ. */
const withVersion: ProblemKind['recovery'] = (problem, situation) => {
  const recovery = byMemberList(problem, situation);
  const { snapshot, product } = situation;
  const [version, other] = new Set(snapshot.members.map(({ probe }) => probe.version));
  if (typeof recovery === 'string' || !isUpgrade(problem) || !version || other !== undefined) return recovery;
  return { ...recovery, params: { version: `${product} ${version}` } };
};

export const blocked: ProblemKind = {
  detect(situation) {
    const upgrade = upgradeOf(situation.snapshot);
    return upgrade === null
      ? [...withUnusualStatus(situation, true), ...findLastStarts(situation)]
      : findUpgrade(upgrade, situation);
  },
  recovery: withVersion,
  key: (problem) => (isUpgrade(problem) ? UPGRADE_KEY : `blocked/${problem.subject.member}`),
  cause: (problem) => (isUpgrade(problem) ? 'upgrade' : 'blocked'),
  notifies: 'faults',
  label: 'blocked',
  wording: {
    present: (problem) => is(isUpgrade(problem) ? 'being upgraded' : 'blocked'),
    past: (problem) =>
      was(
        isUpgrade(problem)
          ? `being upgraded${problem.params.version ? ` to ${problem.params.version}` : ''}`
          : 'blocked',
      ),
    recovering: is('being upgraded'),
    resolved: ({ params }) =>
      params.version ? did(`runs ${params.version} on all members`) : is('unblocked'),
  },
  groupBy: isUpgrade,
  sentence({ first, members }, { snapshot, nowMs }) {
    const upgrade = upgradeOf(snapshot);
    if (upgrade === null && isUpgrade(first)) return 'The upgraded members are starting.';
    if (upgrade === null) return `${namesWithBe(members)} blocked${serverMessages(members)}.`;
    const { left } = upgrade;
    if (!isUpgrade(first)) {
      const duration = formatDuration(nowMs - (first.since?.atMs ?? nowMs));
      return `${namesWithHave(members)} been waiting for ${duration}: ${singularOrPlural(members, 'it', 'they')} will not respond until ${namesWithBe(left)} upgraded.`;
    }
    if (first.state === 'present') return `Upgrade in progress: ${progressOf(upgrade)}.`;
    const last = left.length === 0 ? 'the last one' : `${namesOf(left)}, the last one,`;
    return `Upgrade in progress: no member responds until ${last} has been restarted.`;
  },
  nextStep: (problem) =>
    isUpgrade(problem)
      ? 'Upgrade the remaining members if they do not follow by themselves.'
      : 'Upgrade all members to the same version.',
};

export const unknownStatus: ProblemKind = {
  detect: (situation) => withUnusualStatus(situation, false),
  recovery: byMemberList,
  notifies: 'faults',
  label: 'unknown status',
  wording: {
    present: is('in an unrecognized status'),
    past: was('in an unrecognized status'),
    resolved: has('a known status again'),
  },
  groupBy: ({ params }) => params,
  sentence: ({ first, members }, { product }) =>
    `${product} reports that ${namesWithBe(members)} "${textParam(first, 'status')}"${serverMessages(members)}.`,
  nextStep: ({ subject }) => `Check the log of the daemon on ${subject.member}.`,
};

/** Members that have just recovered are skipped, because their new version may not have been read yet. */
function membersByVersion(situation: Situation): Map<string, Member[]> {
  const { snapshot, nowMs } = situation;
  const settled = membersWhere(situation, (_lxd, { state }) => state === 'answering').filter(
    ({ probe }) =>
      probe.version !== null && !isProbeFresh({ observedAtMs: probe.since.atMs }, snapshot, nowMs),
  );
  return Map.groupBy(settled, ({ probe }) => probe.version ?? '');
}

export const mixedVersions: ProblemKind = {
  detect: (situation) =>
    membersByVersion(situation).size > 1 ? [{ subject: CLUSTER, level: 'notice' }] : [],
  recovery: byMemberList,
  notifies: 'none',
  label: 'mixed versions',
  wording: {
    present: is('running different versions'),
    past: did('ran different versions'),
    resolved: is('running one version'),
  },
  sentence(_group, situation) {
    const parts = [...membersByVersion(situation)]
      .toSorted(([a], [b]) => a.localeCompare(b, 'en', { numeric: true }))
      .map(([version, members]) => `${version} on ${namesOf(members)}`);
    return `Members run different versions: ${parts.join('; ')}.`;
  },
  nextStep: () => 'Upgrade all members to the same version.',
};
