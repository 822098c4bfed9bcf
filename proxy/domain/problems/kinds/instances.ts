/** Instances that stopped, failed or restart in a loop. */
import type { InstanceProblem, InstanceProblemKind } from '../../../wire/instance-problem.ts';
import { qualifiedName } from '../../instance-name.ts';
import { instanceLabel } from '../../instance.ts';
import { type Described, type ProblemKind, is, was } from '../kind.ts';
import { nameList } from '../phrases.ts';
import { byMember, byReading } from '../recovery.ts';
import type { FormatTime } from '../situation.ts';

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

function describe(problems: Group, formatTime: FormatTime): string {
  const [{ kind, since, restarts }] = problems;
  const isOne = problems.length === 1;
  const names = namesOf(problems);
  const members = nameList([...new Set(problems.map(({ member }) => member))]);
  if (kind === 'stopped') return stoppedText(problems, formatTime);
  if (kind === 'not-restarted') return `${names} did not come back after ${members} restarted`;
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

const instanceKind = (kind: InstanceProblemKind, state: string): Omit<ProblemKind, 'label' | 'nextStep'> => ({
  detect: ({ snapshot: { instanceProblems = [] } }) =>
    instanceProblems
      .filter((problem) => problem.kind === kind)
      .map(({ name, project, member, watched, since }) => ({
        subject: { kind: 'instance', name, project, member },
        level: watched ? 'degraded' : 'notice',
        since,
      })),
  recovery: byMember((_member, { snapshot: { rings }, nowMs }) =>
    byReading(rings.instances.observedAtMs, rings.instances, nowMs),
  ),
  // An instance has one problem at a time, and keeps it when it moves to another member.
  key: (problem) => `instance/${nameOf(problem)}`,
  notifies: 'faults',
  wording: { present: is(state), past: was(state), resolved: is('running again') },
  sentence({ problems }, { snapshot: { instanceProblems = [] }, formatTime }) {
    const names = new Set(problems.map(nameOf));
    const [first, ...others] = instanceProblems.filter((problem) => names.has(qualifiedName(problem)));
    return first === undefined
      ? null
      : `${describe([first, ...others], formatTime)}${memorySuffix([first, ...others])}.`;
  },
});

export const instanceStopped: ProblemKind = {
  ...instanceKind('stopped', 'stopped'),
  label: 'stopped',
  nextStep: (problem) =>
    `Check the log of ${nameOf(problem)} for the cause, then start it. If the stop was intended, dismiss the problem on its page.`,
};

export const instanceNotRestarted: ProblemKind = {
  ...instanceKind('not-restarted', 'stopped after a member restart'),
  label: 'not restarted',
  nextStep: (problem) =>
    `Start ${nameOf(problem)}. If it should start with its member, check its boot.autostart option and its log.`,
};

export const instanceError: ProblemKind = {
  ...instanceKind('error', 'in Error'),
  label: 'in error',
  nextStep: (problem) => `Check the log of ${nameOf(problem)} for the cause of the error.`,
};

export const instanceRestartLoop: ProblemKind = {
  ...instanceKind('restart-loop', 'restarting in a loop'),
  label: 'restarting',
  nextStep: (problem) => `Check the console log of ${nameOf(problem)} to see why it keeps restarting.`,
};
