/** Computes the account of an incident from its recorded problems, which hold the results of the transitions. */

import type { Account, AccountProblem, InstanceGroup } from '#core/wire/account.ts';
import type { AffectedInstance } from '#core/wire/review.ts';
import type { Member } from '#core/wire/snapshot.ts';
import type { Span } from '#core/wire/span.ts';
import { SAME_CHANGE_MS } from '../database/cut-off.ts';
import { hasRestarted, isReturning } from '../disruptions/phase.ts';
import { diagnoseUnreachable } from '../members/unreachable.ts';
import { isOutweighed } from '../problems/kinds/ceph-health.ts';
import { DATABASE_KEY, isMemberOutage } from '../problems/record.ts';
import type { Situation } from '../problems/situation.ts';
import { isPartOfFoundOutage } from './hosts.ts';
import {
  groupOfProblem,
  groupOfUnseen,
  groupOfUsers,
  groupsOfHistory,
  groupsOfSurvivors,
  groupsOfWorkload,
  isInstanceOutage,
  withoutFalseSurvivors,
} from './instance-groups.ts';
import { groupsOfUnlisted } from './losses.ts';
import { stepsOf } from './next-step.ts';
import { compareSeriousness } from './seriousness.ts';
import { spareVotersOf } from './spare-voters.ts';
import { countUnawaited, groupsOfUnawaited, outagesWithoutWorkload, withUnawaited } from './unawaited.ts';

export type AccountSources = {
  /** The current state of the cluster. Omit it for the past. */
  situation?: Situation | null;
  affected?: readonly AffectedInstance[];
};

export const isOpenSpan = ({ endedAtMs }: Span): boolean => endedAtMs === null;

/** Sorts what is still open first, and then by the time that is known to have passed. */
export const longestFirst = (a: Span, b: Span): number => {
  const lengthOf = (span: Span): number =>
    (span.endedAfterMs ?? span.endedAtMs ?? Number.MAX_SAFE_INTEGER) - span.startedAtMs;
  return lengthOf(b) - lengthOf(a);
};

/** Whether the member's daemon was already running while the other host was still silent. */
function startedBefore({ disruption }: Member, other: Member): boolean {
  const atMs = disruption?.outage?.acceptingAtMs ?? disruption?.outage?.backAtMs ?? Infinity;
  const { bootingAtMs, silentSince, backAtMs } = other.disruption?.outage ?? {};
  // A host can boot between two probes.
  const bootedAtMs = silentSince && hasRestarted(other) ? backAtMs : null;
  return atMs < (bootingAtMs ?? bootedAtMs ?? -Infinity);
}

/** Adds what the probe and the disruption of an unreachable member show. */
function withHost(problem: AccountProblem, situation: Situation | null): AccountProblem {
  const member = situation?.memberNamed(problem.subject.member);
  if (!situation || !member || !isMemberOutage(problem) || !isOpenSpan(problem)) return problem;
  const { snapshot, quorum, nowMs } = situation;
  // A daemon that waits for an upgrade has not finished starting, however long that takes.
  const isWaiting = member.upgrade === 'waiting' && problem.state === 'recovering';
  // Without quorum, it is the outage of the cluster that goes on.
  const starting =
    isWaiting || (isReturning(member, nowMs) && hasRestarted(member) && quorum.state !== 'lost');
  const host =
    problem.state === 'present' && member.probe.state === 'silent'
      ? diagnoseUnreachable([member], snapshot, nowMs)[0]?.cause
      : undefined;
  const startedEarlier =
    starting &&
    snapshot.members.some(
      (other) => other.server_name !== member.server_name && startedBefore(member, other),
    );
  return {
    ...problem,
    ...(host && { host }),
    ...(starting && { starting }),
    ...(startedEarlier && { startedEarlier }),
  };
}

/** The outage that was seen stands for the reboot behind it, unless it does not name the member. */
const isSeenReboot = (problem: AccountProblem, all: readonly AccountProblem[]): boolean =>
  problem.code === 'rebooted' &&
  problem.causedBy !== DATABASE_KEY &&
  all.some(
    (each) =>
      each.key === problem.causedBy &&
      each.code !== 'cluster-down' &&
      !isPartOfFoundOutage(
        problem,
        each,
        all.filter(({ code }) => code === 'rebooted'),
      ),
  );

/** The database can fail a moment before the probes show the members that caused it. */
const onsetOf = ({ key, code, startedAtMs }: AccountProblem): number =>
  startedAtMs + (key === DATABASE_KEY || code === 'cluster-down' ? SAME_CHANGE_MS : 0);

export const byOnset = (a: AccountProblem, b: AccountProblem): number => onsetOf(a) - onsetOf(b);

const isDownFirst = (a: InstanceGroup, b: InstanceGroup): number =>
  Number(b.state === 'down') - Number(a.state === 'down') || longestFirst(a, b);

export function accountOf(
  problems: readonly AccountProblem[],
  { situation = null, affected = [] }: AccountSources = {},
): Account {
  const all = problems.map((problem) => withHost(problem, situation));
  const own = all.filter((each) => each.code !== 'workload-down' && !isSeenReboot(each, all));
  const present = own.filter(isOpenSpan);
  const sorted = own
    .filter((each) => !isOpenSpan(each) || !isOutweighed(each, present))
    .toSorted((a, b) => compareSeriousness(a, b) || longestFirst(a, b));
  const open = sorted.filter(isOpenSpan);
  const recorded = [
    ...own.filter(isInstanceOutage).flatMap(groupOfProblem),
    ...own.flatMap(groupOfUsers),
    ...own.flatMap((each) => groupsOfSurvivors(each, all)),
    ...[
      ...all.filter(({ code }) => code === 'workload-down'),
      ...own.filter(({ code }) => code === 'rebooted'),
    ].flatMap((workload) =>
      withUnawaited(groupsOfWorkload(workload, { open, affected }), workload, situation),
    ),
  ];
  const membersWith = (param: 'hostRebooted' | 'wereShutDown', value: boolean): Set<string> =>
    new Set(all.flatMap(({ params, subject }) => (params[param] === value && subject.member) || []));
  const failed = membersWith('wereShutDown', false);
  const shutDown = [...membersWith('wereShutDown', true)].filter((member) => !failed.has(member));
  const [trigger] = sorted.toSorted(
    (a, b) => Number(a.causedBy !== undefined) - Number(b.causedBy !== undefined) || byOnset(a, b),
  );
  const spareVoters = situation === null ? undefined : spareVotersOf(situation);
  const groups = [
    ...withoutFalseSurvivors(recorded),
    ...open.flatMap((each) => groupOfUnseen(each, recorded)),
    ...groupsOfUnawaited(all, recorded),
    ...groupsOfHistory(affected, all, recorded, outagesWithoutWorkload(all)),
  ];
  const unawaited = countUnawaited(all);
  const facts: Account = {
    open,
    ended: sorted.filter((each) => !isOpenSpan(each)),
    instances: [...groups, ...groupsOfUnlisted(own, groups)].toSorted(isDownFirst),
    ...(unawaited > 0 && { unawaited }),
    rebooted: [...membersWith('hostRebooted', true)],
    ...(shutDown.length > 0 && { shutDown }),
    trigger: trigger?.key ?? null,
    ...(spareVoters !== undefined && { spareVoters }),
    nextStep: null,
  };
  return { ...facts, nextStep: stepsOf(facts, situation).find(({ isDue }) => isDue)?.step ?? null };
}
