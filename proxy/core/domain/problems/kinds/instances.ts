/** Instances that stopped, failed, stay frozen or restart in a loop. */

import { GRACE_MS } from '#core/domain/disruptions/grace.ts';
import { isReadingFresh } from '#core/domain/freshness.ts';
import { boundedSince } from '#core/domain/instances/downtime.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { operationNoun } from '#core/domain/instances/instance-requests.ts';
import { instanceId, instanceLabel } from '#core/domain/instances/instance.ts';
import { stepsToEvacuateAgain, workErrorOf } from '#core/domain/maintenance/maintenance.ts';
import { isOutOfSpace, poolSpacesOf } from '#core/domain/resources/pools.ts';
import { timeRange } from '#core/domain/text/time-range.ts';
import type { InstanceProblem, InstanceProblemKind } from '#core/wire/instance-problem.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { Described } from '../finding.ts';
import { type ProblemKind, instanceNameOf, instanceRefOf, is, textParam, was } from '../kind.ts';
import { afterCause, nameList } from '../phrases.ts';
import { WITHDRAWN, isOpenProblem, withDoubt } from '../record.ts';
import { byMember, byReading, isListReadable } from '../recovery.ts';
import type { FormatTime, Situation } from '../situation.ts';
import { outageBehind, workloadKey } from './workload.ts';

/** The most names that a sentence shows. */
const MAX_NAMES = 3;

type Group = readonly [InstanceProblem, ...InstanceProblem[]];

const namesOf = (problems: readonly InstanceProblem[]): string =>
  nameList(
    problems.map((problem, index) => (index < MAX_NAMES ? instanceLabel(problem, problems) : problem.name)),
  );

function timeSpan(times: readonly number[], formatTime: FormatTime): string {
  const sorted = times.toSorted((a, b) => a - b);
  return timeRange(sorted[0] ?? 0, sorted.at(-1) ?? 0, formatTime);
}

function stoppedText(problems: Group, formatTime: FormatTime): string {
  const when = timeSpan(
    problems.flatMap(({ since, lastRunningAtMs }) => [lastRunningAtMs ?? since.atMs, since.atMs]),
    formatTime,
  );
  const unobserved = problems.filter(({ since }) => !since.witnessed);
  const stopped = `${namesOf(problems)} stopped ${when}`;
  if (unobserved.length === 0) return `${stopped} without a request`;
  const subject = unobserved.length === problems.length ? '' : ` for ${unobserved.length} of them`;
  return `${stopped}; Rollcall saw no event${subject} and cannot tell whether that was requested`;
}

/** Returns a phrase such as ` after the failed evacuation of node-2`, or an empty string. */
function causeSuffix(problem: Described): string {
  const [cause, member] = [textParam(problem, 'cause'), textParam(problem, 'causeMember')];
  const operation = textParam(problem, 'operation');
  if (operation !== '')
    return ` after ${problem.params.error !== undefined ? 'a failed' : 'an unfinished'} ${operation}`;
  return cause === '' ? '' : ` ${afterCause(cause, member, problem.params.failed === true)}`;
}

const resourceOf = (problem: Described): string =>
  `${problem.params.needsKind === 'pool' ? 'storage pool' : 'network'} ${textParam(problem, 'needs')}`;

function resourceSuffix(problem: Described): string {
  if (problem.params.needs !== undefined) return ` (${resourceOf(problem)} unavailable)`;
  const pool = textParam(problem, 'fullPool');
  return pool === '' ? '' : ` (storage pool ${pool} probably ran out of space)`;
}

function describe(problems: Group, after: string, formatTime: FormatTime): string {
  const [{ kind, since, restarts, cause, unresponsive, operation }] = problems;
  const isOne = problems.length === 1;
  const names = namesOf(problems);
  const members = nameList([...new Set(problems.map(({ member }) => member))]);
  if (kind !== 'error' && cause !== undefined && cause.kind !== 'outage')
    return `${names} ${isOne ? 'is' : 'are'} still stopped${after}`;
  if (kind === 'stopped' && operation !== undefined) {
    const error = operation.error === null ? '' : ` ("${operation.error}")`;
    return `${names} ${isOne ? 'is' : 'are'} stopped${after}${error}`;
  }
  if (kind === 'frozen')
    return `${names} ${isOne ? 'is' : 'are'} frozen on ${members}, and no request or running operation explains it`;
  if (kind === 'stopped') return stoppedText(problems, formatTime);
  if (kind === 'not-restarted')
    return `${names} did not come back after ${cause?.member ?? members} restarted`;
  if (unresponsive) return `${names} ${isOne ? 'does' : 'do'} not respond on ${members}`;
  if (kind === 'error') return `${names} ${isOne ? 'is' : 'are'} in Error on ${members}`;
  return isOne
    ? `${names} restarts in a loop: ${restarts} restarts since ${formatTime(since.atMs)}`
    : `${names} restart in a loop`;
}

function memorySuffix(problems: Group): string {
  const affected = problems.filter(({ outOfMemory }) => outOfMemory);
  if (affected.length === 0) return '';
  return affected.length === problems.length ? ' (out of memory)' : ` (out of memory: ${namesOf(affected)})`;
}

const paramsOf = ({
  cause,
  needs,
  unresponsive,
  outOfMemory,
  operation,
  failedStart,
}: InstanceProblem): ProblemRecord['params'] => ({
  ...(outOfMemory && { outOfMemory }),
  ...(unresponsive && { unresponsive }),
  ...(operation && { operation: operationNoun(operation.description), requestor: operation.by }),
  ...(operation?.error && { error: operation.error }),
  ...(cause && { cause: cause.kind, causeMember: cause.member, failed: cause.failed === true }),
  ...(failedStart && { startError: failedStart.error }),
  ...(needs && { needs: needs.name, needsKind: needs.kind }),
});

export const openRecordOf = (
  { kind, name, project }: InstanceProblem,
  records: readonly ProblemRecord[] = [],
): ProblemRecord | undefined =>
  records.find(
    (each) =>
      each.subject.name === name &&
      each.subject.project === project &&
      each.code === `instance-${kind}` &&
      isOpenProblem(each),
  );

function fullPoolOf(pools: readonly string[], member: string, situation: Situation): string | undefined {
  const { snapshot, memberNamed, nowMs } = situation;
  const vitals = memberNamed(member)?.vitals;
  if (vitals === undefined || !isReadingFresh(vitals.poolsAtMs, snapshot.rings.pools, nowMs))
    return undefined;
  const driverOf = (pool: string) => snapshot.pools.find(({ name }) => name === pool)?.driver ?? null;
  return poolSpacesOf(vitals).find(
    (space) => pools.includes(space.name) && isOutOfSpace(space, driverOf(space.name)),
  )?.name;
}

/**
 * A VM needs other advice than a container. QEMU pauses it when a write finds the pool full, and the server
 * reports only Error. Freeing space does not resume it, so the recorded pool stays the likely cause.
 */
function vmParamsOf(problem: InstanceProblem, situation: Situation): ProblemRecord['params'] {
  const { kind, member } = problem;
  if (kind !== 'error' && kind !== 'restart-loop') return {};
  const { findInstance, problems } = situation.snapshot;
  const recorded = openRecordOf(problem, problems)?.params;
  const instance = findInstance?.(problem);
  if (instance?.type !== 'virtual-machine' && recorded?.['isVm'] !== true) return {};
  const fullPool =
    kind === 'error'
      ? (fullPoolOf(instance?.pools ?? [], member, situation) ?? recorded?.['fullPool'])
      : undefined;
  return { isVm: true, ...(fullPool !== undefined && { fullPool }) };
}

function bootParamsOf(problem: InstanceProblem, { snapshot }: Situation): ProblemRecord['params'] {
  if (problem.cause?.kind !== 'outage') return {};
  const noAutostart = snapshot.findInstance
    ? snapshot.findInstance(problem)?.placement?.noAutostart
    : openRecordOf(problem, snapshot.problems)?.params.noAutostart;
  return noAutostart === true ? { noAutostart } : {};
}

/** A failed evacuation leaves its member evacuated only on LXD 6. */
function workParamsOf(
  { cause, member: location }: InstanceProblem,
  { memberNamed, snapshot }: Situation,
): ProblemRecord['params'] {
  if (cause?.kind !== 'evacuate' && cause?.kind !== 'restore') return {};
  const member = memberNamed(cause.member);
  if (cause.failed !== true) {
    const isInDoubt =
      member?.status === 'Evacuated' && (member.maintenance?.state ?? 'unknown') === 'unknown';
    return isInDoubt && location === cause.member ? { status: member.status } : {};
  }
  return {
    ...workErrorOf(member, snapshot),
    ...(member?.status === 'Evacuated' && { status: member.status }),
  };
}

const byList = byMember((_member, { snapshot: { rings: slowPolls }, nowMs }) =>
  byReading(slowPolls.instances.observedAtMs, slowPolls.instances, nowMs),
);

const recovery: ProblemKind['recovery'] = (problem, situation) => {
  const { instanceEvidence, instanceProblems } = situation.snapshot;
  const { name, project = 'default' } = problem.subject;
  const end = instanceEvidence?.ends.get(instanceId(instanceRefOf(problem)));
  if (end !== undefined)
    return end.by === undefined ? end : { ...end, params: { ...problem.params, by: end.by } };
  // A notice has its own key, so the record changes when the instance becomes watched or unwatched.
  const open = instanceProblems?.find((each) => each.name === name && each.project === project);
  return open === undefined
    ? byList(problem, situation)
    : { outcome: open.watched ? 'superseded' : 'unmonitored' };
};

/** Only its last event shows that a stop was a reboot, and a busy host can send that after the stop was reported. */
function amend(
  { code, subject, params, since, end }: ProblemRecord,
  { snapshot }: Situation,
): ProblemRecord['params'] | undefined {
  if (snapshot.instanceEvidence === undefined || end?.outcome !== 'recovered') return undefined;
  const { guestReboots, undecided } = snapshot.instanceEvidence;
  const id = instanceId(instanceRefOf({ subject }));
  const wasReboot =
    code === 'instance-stopped' &&
    guestReboots.get(id) === since.atMs &&
    end.atMs - since.atMs < GRACE_MS.guestReboot;
  return wasReboot ? WITHDRAWN : withDoubt(params, undecided.has(id));
}

function causedBy(
  problem: ProblemRecord,
  others: ReadonlyMap<string, ProblemRecord>,
): ProblemRecord | undefined {
  const {
    params: { cause, needs, needsKind },
    subject,
    since,
  } = problem;
  if (cause === undefined && needs === undefined) return undefined;
  const member = textParam(problem, 'causeMember');
  const workload = others.get(workloadKey(member));
  // The member's record can have expired during a long boot.
  const outage =
    cause === 'outage' || cause === 'healing'
      ? (outageBehind(member, Math.min(since.atMs, workload?.since.atMs ?? Infinity), others) ?? workload)
      : undefined;
  return (
    outage ??
    [...others.values()].find(
      ({ code, subject: other, end }) =>
        end === undefined &&
        (code === 'evacuation-incomplete' || code === 'maintenance-failed'
          ? other.member === member
          : code === `${String(needsKind)}-unavailable` &&
            other.name === needs &&
            other.member === subject.member),
    )
  );
}

/** Returns the step that removes the cause, if the problem has one that needs action. */
function stepForCause(problem: Described): string | undefined {
  const { cause, needs, failed } = problem.params;
  const [name, member] = [instanceNameOf(problem), textParam(problem, 'causeMember')];
  if (needs !== undefined)
    return `Make ${resourceOf(problem)} available on ${problem.subject.member}, then start ${name}.`;
  if (problem.params.startError !== undefined && problem.params.status === undefined)
    return `Fix the cause, then start ${name}.`;
  if (problem.params.operation !== undefined)
    return problem.params.error !== undefined ? `Fix the cause, then start ${name}.` : `Start ${name}.`;
  if (cause === 'healing') return `Restore ${member}, then start ${name} if it is still stopped.`;
  if (cause !== 'evacuate' && cause !== 'restore') return undefined;
  if (failed !== true && problem.params.status === 'Evacuated')
    return `Check the operations on ${member}, because Rollcall cannot tell whether the work there has failed. If none is running, restore ${member} and start any instance that stays stopped.`;
  if (failed !== true) return `Start ${name}. If it should stay stopped, dismiss the problem on its page.`;
  if (problem.params.status === 'Evacuated')
    return cause === 'evacuate'
      ? stepsToEvacuateAgain(member)
      : `Fix the cause, restore ${member} again, and start any instance that stays stopped.`;
  return `Fix the cause and start each instance that was left stopped.${cause === 'evacuate' ? ` Then evacuate ${member} again.` : ''}`;
}

const stateOf = (problem: Described, state: string, defaultCause: string): string =>
  (problem.params.unresponsive !== undefined ? 'unresponsive' : state) +
  (causeSuffix(problem) || defaultCause) +
  resourceSuffix(problem);

const instanceKind = (
  kind: InstanceProblemKind,
  state: string,
  defaultCause = '',
): Omit<ProblemKind, 'label' | 'nextStep'> => ({
  detect(situation) {
    const { instanceProblems = [], instanceEvidence, problems } = situation.snapshot;
    return instanceProblems
      .filter((problem) => problem.kind === kind)
      .map((problem) => {
        const { name, project, member, watched } = problem;
        // A snapshot that is published again has no new evidence, so its records still apply.
        const lacksReading =
          instanceEvidence?.hidden.has(instanceId(problem)) ??
          openRecordOf(problem, problems)?.state === 'unobserved';
        const isObserved = !lacksReading && isListReadable(situation);
        return {
          subject: { kind: 'instance', name, project, member },
          level: watched ? 'degraded' : 'notice',
          params: {
            ...paramsOf(problem),
            ...vmParamsOf(problem, situation),
            ...bootParamsOf(problem, situation),
            ...workParamsOf(problem, situation),
          },
          since: boundedSince(problem),
          state: isObserved ? 'present' : 'unobserved',
        };
      });
  },
  recovery,
  amend,
  causedBy,
  // An instance has one problem at a time, and keeps it when it moves to another member.
  key: (problem) => `instance/${instanceNameOf(problem)}`,
  notifies: 'faults',
  wording: {
    present: (problem) => is(stateOf(problem, state, defaultCause)),
    past: (problem) => was(stateOf(problem, state, defaultCause)),
    resolved: is('running again'),
  },
  groupBy: ({
    params: { isVm: _isVm, outOfMemory: _oom, noAutostart: _noAutostart, startError: _error, ...described },
  }) => described,
  sentence({ first: described, problems }, { snapshot: { instanceProblems = [] }, formatTime }) {
    const names = new Set(problems.map(instanceNameOf));
    const [first, ...others] = instanceProblems.filter((problem) => names.has(qualifiedName(problem)));
    return first === undefined
      ? null
      : `${describe([first, ...others], causeSuffix(described), formatTime)}${resourceSuffix(described)}${memorySuffix([first, ...others])}.`;
  },
});

export const instanceStopped: ProblemKind = {
  ...instanceKind('stopped', 'stopped'),
  label: 'stopped',
  nextStep: (problem) =>
    stepForCause(problem) ??
    (problem.params.outOfMemory !== undefined
      ? `Raise the memory limit of ${instanceNameOf(problem)} or reduce its memory use, then start it.`
      : `Check the log of ${instanceNameOf(problem)}, then start it. If it is a job, unwatch it.`),
};

export const instanceNotRestarted: ProblemKind = {
  ...instanceKind('not-restarted', 'stopped', ' after a host restart'),
  label: 'not restarted',
  nextStep: (problem) =>
    stepForCause(problem) ??
    (problem.params.noAutostart !== undefined
      ? `Start ${instanceNameOf(problem)}.`
      : `Start ${instanceNameOf(problem)}, and check its log to see why it did not start.`),
};

/** The server refuses to start, restart or cleanly stop an instance in Error. */
function stepForError(problem: Described): string {
  const { params, subject } = problem;
  const name = instanceNameOf(problem);
  const restart = `force a stop of ${name}, which loses its unsaved data, and start it.`;
  if (params.unresponsive !== undefined)
    return `Check the ${params.isVm === true ? 'QEMU process' : 'processes'} and the storage of ${name} on ${subject.member}. If it stays unresponsive, ${restart}`;
  if (params.needs !== undefined)
    return `Make ${resourceOf(problem)} available on ${subject.member}. If the error remains, ${restart}`;
  if (params.fullPool !== undefined)
    return `Free space in pool ${textParam(problem, 'fullPool')} on ${subject.member}. Then ${restart}`;
  const afterHealing = params.cause === 'healing' ? stepForCause(problem) : undefined;
  return (
    afterHealing ??
    (params.isVm === true
      ? `Check the log of ${name} and the free space of its storage pools. After fixing the cause, ${restart}`
      : `Check the log of ${name} for the cause of the error.`)
  );
}

export const instanceError: ProblemKind = {
  ...instanceKind('error', 'in Error'),
  label: 'in error',
  nextStep: stepForError,
};

export const instanceFrozen: ProblemKind = {
  ...instanceKind('frozen', 'frozen'),
  label: 'frozen',
  nextStep: (problem) =>
    `Start ${instanceNameOf(problem)} to resume it. An interrupted snapshot or copy can have left it frozen. If this is intended, dismiss the problem.`,
};

export const instanceRestartLoop: ProblemKind = {
  ...instanceKind('restart-loop', 'restarting in a loop'),
  label: 'restarting',
  nextStep: (problem) =>
    problem.params.outOfMemory !== undefined
      ? `Raise the memory limit of ${instanceNameOf(problem)} or reduce its memory use.`
      : `Check the ${problem.params.isVm === true ? 'logs' : 'console log'} of ${instanceNameOf(problem)} to see why it keeps restarting.`,
};
