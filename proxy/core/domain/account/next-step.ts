/** Decides what the operator has to do about an incident. */

import type { Account, AccountProblem, NextStep } from '#core/wire/account.ts';
import { isLimitedToProjects } from '../access/grant.ts';
import { isVoter } from '../database/roles.ts';
import { adviceFor, isHostUp } from '../members/unreachable.ts';
import { membersToUpgrade } from '../members/upgrade-roles.ts';
import { instanceRefOf, textParam } from '../problems/kind.ts';
import { certificateAdvice } from '../problems/kinds/certificates.ts';
import { instanceCount, nameList } from '../problems/phrases.ts';
import { isMemberOutage } from '../problems/record.ts';
import { KINDS } from '../problems/registry.ts';
import { type Situation, cannotSeeInstances } from '../problems/situation.ts';
import { orderAdvice, standstillAdvice } from '../problems/upgrade-progress.ts';
import { countsByProject } from './by-project.ts';
import { failedDomainOf } from './failed-domain.ts';
import { isShutdown } from './hosts.ts';
import { tally } from './instance-groups.ts';
import { isRemoval, lossesOf } from './losses.ts';
import { isClusterOutage } from './seriousness.ts';
import { isUnexpectedStop } from './why-down.ts';

/**
 * `id` stays the same while the work does, although the advice can change. A step is not due while its problem
 * recovers or cannot be observed.
 */
export type Step = { id: string; key: string; isDue: boolean; step: NextStep };

const RESTORABLE: ReadonlySet<string> = new Set(['healed', 'evacuated-at-shutdown', 'evacuated-too-long']);

export const needsRestore = ({ code }: Pick<AccountProblem, 'code'>): boolean => RESTORABLE.has(code);

const membersOf = (problems: readonly AccountProblem[]): string[] =>
  problems.flatMap(({ subject }) => subject.member ?? []);

function outageStep(problem: AccountProblem, hosts: readonly AccountProblem[]): NextStep | null {
  const { host, params, subject } = problem;
  if (params.isUnexplained !== undefined && subject.member !== null)
    return {
      text: `If this is planned work, dismiss the problem. Otherwise, check ${subject.member}.`,
      action: { kind: 'dismiss', member: subject.member },
    };
  if (host === undefined)
    return problem.starting
      ? { text: adviceFor('booting', membersOf([problem]), false), action: null }
      : null;
  const alike = hosts.filter((each) => each.host === host && isShutdown(each) === isShutdown(problem));
  const domain = failedDomainOf(alike)?.name;
  return { text: adviceFor(host, membersOf(alike), isShutdown(problem), domain), action: null };
}

function quorumStep(voters: readonly AccountProblem[], { spareVoters = -1 }: Account): NextStep | null {
  const down = voters.filter(({ host }) => host !== undefined && host !== 'daemon-starting');
  const names = membersOf(down);
  if (names.length === 0) return null;
  const which =
    -spareVoters >= names.length
      ? nameList(names, { max: 5 })
      : names.length === 2
        ? names.join(' or ')
        : `${-spareVoters} of ${nameList(names, { max: 5 })}`;
  const areUp = down.every(
    ({ host }) => host !== undefined && host !== 'booting' && isHostUp({ cause: host }),
  );
  return { text: areUp ? `Start the daemon on ${which}.` : `Start ${which}.`, action: null };
}

function restoreStep(member: string, { instances }: Account): NextStep {
  const down = instances.filter((each) => each.state === 'down' && each.member === member);
  const { names, total } = tally(down);
  // The impact, which precedes the step, has the counts of the projects.
  const which = countsByProject(down) === null ? nameList(names, { total }) : instanceCount(total);
  const purpose = total === 0 ? 'when it is ready to run instances' : `to start ${which}`;
  return { text: `Restore ${member} ${purpose}.`, action: { kind: 'restore', member } };
}

/** Whether starting the instance is all that it needs. */
const isStartable = ({ code, params }: AccountProblem): boolean =>
  (code === 'instance-stopped' || code === 'instance-not-restarted') &&
  params.needs === undefined &&
  params.status === undefined &&
  params.failed !== true;

function startStep(problem: AccountProblem, startable: readonly AccountProblem[]): NextStep {
  const instances = startable.map(instanceRefOf);
  // The advice to restore the member no longer applies.
  const { cause, ...params } = problem.params;
  const jobs = startable.every(isUnexpectedStop) ? ' Unwatch any that are jobs.' : '';
  const forAll = startable.some((each) => each.params.startError ?? each.params.error)
    ? `Fix the cause, then start the ${instances.length} instances.`
    : `Start the ${instances.length} instances, and check their logs to see why they were stopped.${jobs}`;
  const text =
    instances.length > 1
      ? forAll
      : (KINDS[problem.code].nextStep?.(cause === 'healing' ? { ...problem, params } : problem) ?? '');
  return { text, action: { kind: 'start', instances } };
}

function recreateStep(account: Account): Step[] {
  const { outages, groups } = lossesOf(account);
  const [one, them] = tally(groups).total === 1 ? ['instance', 'it'] : ['instances', 'them'];
  const text = `Recreate the lost ${one}, or restore ${them} from a backup.`;
  return outages.map(({ key }) => ({ id: `${key}/lost`, key, isDue: true, step: { text, action: null } }));
}

/** Whether anything was lost is unknown, so this only joins the last message and never causes one. */
function unseenLossStep({ open, ended }: Account, situation: Situation | null): Step[] {
  if (open.length > 0 || situation === null) return [];
  if (!cannotSeeInstances(situation) && !isLimitedToProjects(situation.snapshot.trust.grant)) return [];
  const removals = ended.filter(isRemoval);
  const text = `Rollcall cannot read all instances. Recreate any that were on ${nameList(membersOf(removals))}, or restore them from a backup.`;
  return removals.map(({ key }) => ({ id: `${key}/lost`, key, isDue: true, step: { text, action: null } }));
}

/** An outage that was over when it was found leaves only the search for its cause. */
function toInvestigate({ ended, instances }: Account): readonly AccountProblem[] {
  const observed = ended.filter(({ code }) => !('detectPast' in KINDS[code]));
  if (observed.length === 0) return ended;
  // After a crash of its own host, Rollcall can be back before the daemons, and observe the end of the same outage.
  const crash = ended.find(
    ({ code, params, causedBy }) =>
      code === 'cluster-down' || (params.isUnclean === true && causedBy === undefined),
  );
  if (crash === undefined || instances.some(({ endedAtMs }) => endedAtMs === null)) return [];
  if (crash.code === 'cluster-down') return [crash];
  const isSameOutage = (each: AccountProblem): boolean =>
    isMemberOutage(each) && each.subject.member === crash.subject.member && !each.recurred;
  return observed.every(isSameOutage) ? [crash] : [];
}

/** The order matters during an upgrade, because each member stops serving requests when it is upgraded. */
function upgradeAdvice({ code, host, subject }: AccountProblem, situation: Situation): string | null {
  if (code === 'unreachable') return standstillAdvice(situation);
  if (code === 'blocked') return orderAdvice(situation);
  const { snapshot } = situation;
  const isOutdated = membersToUpgrade(snapshot).some(({ server_name }) => server_name === subject.member);
  return host?.startsWith('daemon-down') && isOutdated && snapshot.upgrade?.phase === 'waiting'
    ? `Start the daemon on ${subject.member} with the newer version.`
    : null;
}

/** A stall gives the operator something new to do, and so does the first error of a member's failed starts. */
function stepIdOf(problem: AccountProblem): string {
  const { key, subject, params } = problem;
  if (needsRestore(problem)) return `restore/${subject.member ?? ''}`;
  if (params.isStalled) return `${key}/stalled`;
  return params.startError ? `failed-start/${subject.member ?? ''}` : key;
}

/** Returns a step for each problem that has one, most urgent first. */
export function stepsOf(account: Account, situation: Situation | null): Step[] {
  const { open } = account;
  const outages = open.filter(isMemberOutage);
  const hosts = outages.filter(({ state }) => state === 'present');
  const away = new Set(membersOf(outages));
  const evacuated = new Set(membersOf(open.filter(needsRestore)));
  /** Whether a restore will start the instance, or is about to. */
  const awaitsMember = (problem: AccountProblem): boolean => {
    const member = textParam(problem, 'causeMember') || problem.subject.member;
    const { cause, phase } = situation?.memberNamed(member)?.disruption ?? {};
    const isRestoring = cause === 'restore' && (phase === 'working' || phase === 'starting');
    if (problem.params.cause === 'healing') return evacuated.has(member ?? '') || isRestoring;
    return isRestoring && phase === 'working' && isStartable(problem);
  };
  const startable = open.filter(
    (each) => isStartable(each) && each.state === 'present' && !awaitsMember(each),
  );
  const voters = hosts.filter(({ subject }) => {
    const member = situation?.memberNamed(subject.member);
    return member !== undefined && isVoter(member.roles);
  });
  const isClusterDown = open.some((each) => isClusterOutage(each) && each.state === 'present');
  let start: NextStep | undefined;

  const specificStepOf = (problem: AccountProblem): NextStep | null => {
    const { code, subject } = problem;
    const advice = situation && (certificateAdvice(problem, situation) ?? upgradeAdvice(problem, situation));
    if (advice !== null) return { text: advice, action: null };
    if (isMemberOutage(problem)) return outageStep(problem, hosts);
    if (code === 'quorum-lost') return quorumStep(voters, account);
    // Nobody would retry an evacuation that the cluster began by itself.
    const isUnfinished = code === 'evacuation-incomplete' && evacuated.has(subject.member ?? '');
    if (code === 'evacuated-too-long' && subject.member !== null)
      return {
        text: `Restore ${subject.member}, or silence it if the work is not finished.`,
        action: { kind: 'restore', member: subject.member },
      };
    if (needsRestore(problem) || isUnfinished) return restoreStep(subject.member ?? '', account);
    if (!isStartable(problem) || problem.state !== 'present') return null;
    // The server starts no instance on an evacuated member.
    if (situation?.memberNamed(subject.member)?.status === 'Evacuated')
      return restoreStep(subject.member ?? '', account);
    return (start ??= startStep(problem, startable));
  };
  const steps = (open.length > 0 ? open : toInvestigate(account)).flatMap((problem): Step[] => {
    const { key, code, subject, state } = problem;
    const member = subject.member ?? '';
    if (awaitsMember(problem) || (needsRestore(problem) && away.has(member))) return [];
    const text = KINDS[code].nextStep?.(problem);
    if (!text) return [];
    const action = code === 'maintenance-failed' ? ({ kind: 'resume', member } as const) : null;
    return [
      {
        id: stepIdOf(problem),
        key,
        isDue: (state === 'present' && !(code === 'blocked' && isClusterDown)) || open.length === 0,
        step: specificStepOf(problem) ?? { text, action },
      },
    ];
  });
  return [...steps, ...recreateStep(account), ...unseenLossStep(account, situation)];
}
