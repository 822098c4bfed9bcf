/** Instances that stopped, failed or restart in a loop. */
import type { InstanceProblem, InstanceProblemKind } from '../../../wire/instance-problem.ts';
import type { ProblemRecord } from '../../../wire/problem.ts';
import { areInstancesLive } from '../../freshness.ts';
import { qualifiedName } from '../../instances/instance-name.ts';
import { instanceId, instanceLabel } from '../../instances/instance.ts';
import { type Described, type ProblemKind, is, textParam, was } from '../kind.ts';
import { afterCause, nameList } from '../phrases.ts';
import { byMember, byReading } from '../recovery.ts';
import type { FormatTime } from '../situation.ts';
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
  const [from, to] = [formatTime(sorted[0] ?? 0), formatTime(sorted.at(-1) ?? 0)];
  return from === to ? `at ${from}` : `between ${from} and ${to}`;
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
  return cause === '' ? '' : ` ${afterCause(cause, member, problem.params['failed'] === true)}`;
}

const resourceOf = (problem: Described): string =>
  `${problem.params['needsKind'] === 'pool' ? 'storage pool' : 'network'} ${textParam(problem, 'needs')}`;

const resourceSuffix = (problem: Described): string =>
  'needs' in problem.params ? ` (${resourceOf(problem)} unavailable)` : '';

function describe(problems: Group, after: string, formatTime: FormatTime): string {
  const [{ kind, since, restarts, cause }] = problems;
  const isOne = problems.length === 1;
  const names = namesOf(problems);
  const members = nameList([...new Set(problems.map(({ member }) => member))]);
  if (kind !== 'error' && cause !== undefined && cause.kind !== 'outage')
    return `${names} ${isOne ? 'is' : 'are'} still stopped${after}`;
  if (kind === 'stopped') return stoppedText(problems, formatTime);
  if (kind === 'not-restarted')
    return `${names} did not come back after ${cause?.member ?? members} restarted`;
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

const nameOf = ({ subject: { name, project = 'default' } }: Described): string =>
  qualifiedName({ name: name ?? '', project });

const paramsOf = ({ cause, needs }: InstanceProblem): ProblemRecord['params'] => ({
  ...(cause && { cause: cause.kind, causeMember: cause.member, failed: cause.failed === true }),
  ...(needs && { needs: needs.name, needsKind: needs.kind }),
});

const byList = byMember((_member, { snapshot: { rings }, nowMs }) =>
  byReading(rings.instances.observedAtMs, rings.instances, nowMs),
);

const recovery: ProblemKind['recovery'] = (problem, situation) => {
  const { instanceEvidence, instanceProblems } = situation.snapshot;
  const { name, project = 'default' } = problem.subject;
  const end = instanceEvidence?.ends.get(instanceId({ project, name: name ?? '' }));
  if (end !== undefined) return end;
  // A notice has its own key, so the record changes when the instance becomes watched or unwatched.
  const open = instanceProblems?.find((each) => each.name === name && each.project === project);
  return open === undefined
    ? byList(problem, situation)
    : { outcome: open.watched ? 'superseded' : 'unmonitored' };
};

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
  const [name, member] = [nameOf(problem), textParam(problem, 'causeMember')];
  if (needs !== undefined)
    return `Make ${resourceOf(problem)} available on ${problem.subject.member}, then start ${name}.`;
  if (cause === 'healing') return `Restore ${member}, then start ${name} if it is still stopped.`;
  if (cause !== 'evacuate' && cause !== 'restore') return undefined;
  return failed === true
    ? `Fix the error of the failed operation. Then restore ${member} if it is evacuated, or start ${name}.`
    : `Start ${name}. If it should stay stopped, dismiss the problem on its page.`;
}

const instanceKind = (
  kind: InstanceProblemKind,
  state: string,
  defaultCause = '',
): Omit<ProblemKind, 'label' | 'nextStep'> => ({
  detect: ({ snapshot: { instanceProblems = [], rings }, memberNamed, nowMs }) =>
    instanceProblems
      .filter((problem) => problem.kind === kind)
      .map((problem) => {
        const { name, project, member, watched, since } = problem;
        const isObserved =
          areInstancesLive(rings.instances, nowMs) &&
          memberNamed(member)?.vitals.instances?.unknown === undefined;
        return {
          subject: { kind: 'instance', name, project, member },
          level: watched ? 'degraded' : 'notice',
          params: paramsOf(problem),
          since,
          state: isObserved ? 'present' : 'unobserved',
        };
      }),
  recovery,
  causedBy,
  // An instance has one problem at a time, and keeps it when it moves to another member.
  key: (problem) => `instance/${nameOf(problem)}`,
  notifies: 'faults',
  wording: {
    present: (problem) => is(state + (causeSuffix(problem) || defaultCause) + resourceSuffix(problem)),
    past: (problem) => was(state + (causeSuffix(problem) || defaultCause) + resourceSuffix(problem)),
    resolved: is('running again'),
  },
  groupBy: ({ params }) => params,
  sentence({ first: described, problems }, { snapshot: { instanceProblems = [] }, formatTime }) {
    const names = new Set(problems.map(nameOf));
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
    `Check the log of ${nameOf(problem)} for the cause, then start it. If the stop was intended, dismiss the problem on its page.`,
};

export const instanceNotRestarted: ProblemKind = {
  ...instanceKind('not-restarted', 'stopped', ' after a member restart'),
  label: 'not restarted',
  nextStep: (problem) =>
    stepForCause(problem) ??
    `Start ${nameOf(problem)}. If it should start with its member, check its boot.autostart option and its log.`,
};

export const instanceError: ProblemKind = {
  ...instanceKind('error', 'in Error'),
  label: 'in error',
  nextStep: (problem) =>
    stepForCause(problem) ?? `Check the log of ${nameOf(problem)} for the cause of the error.`,
};

export const instanceRestartLoop: ProblemKind = {
  ...instanceKind('restart-loop', 'restarting in a loop'),
  label: 'restarting',
  nextStep: (problem) => `Check the console log of ${nameOf(problem)} to see why it keeps restarting.`,
};
