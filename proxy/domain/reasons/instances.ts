/** Health rules for instances that stopped, failed or restart in a loop. */
import type { InstanceProblem, InstanceProblemKind } from '../../wire/instance-problem.ts';
import type { Reason, ReasonCode } from '../../wire/verdict.ts';
import { instanceLabel } from '../instance.ts';
import { earliest, nameList } from './phrases.ts';
import { type FormatTime, type VerdictRule, createReason } from './situation.ts';

const CODES: Readonly<Record<InstanceProblemKind, ReasonCode>> = {
  stopped: 'instance-stopped',
  'not-restarted': 'instance-not-restarted',
  error: 'instance-error',
  'restart-loop': 'instance-restart-loop',
};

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

/** Returns the sentence for problems of one kind. */
const describeProblems = (problems: Group, formatTime: FormatTime): string =>
  `${describe(problems, formatTime)}${memorySuffix(problems)}.`;

/** Returns one reason per kind of problem for watched instances, and one notice per kind for the others. */
export const instanceProblems: VerdictRule = ({ snapshot, seen, formatTime }) => {
  if (snapshot.instanceProblems === undefined) return [];
  // The verdict of a single member runs the rules with only that member in `seen`.
  const assessed = new Set(seen.map(({ member }) => member.server_name));
  const open = snapshot.instanceProblems.filter(({ member }) => assessed.has(member));
  const groups = Map.groupBy(open, ({ kind, watched }) => `${kind} ${watched}`);
  return [...groups.values()].flatMap(([first, ...others]): Reason[] => {
    if (first === undefined) return [];
    const problems: Group = [first, ...others];
    const hosts = new Set(problems.map(({ member }) => member));
    const reason = createReason(
      CODES[first.kind],
      first.watched ? 'degraded' : 'notice',
      snapshot.members.filter(({ server_name }) => hosts.has(server_name)),
      describeProblems(problems, formatTime),
      earliest(problems.map(({ since }) => since)),
    );
    const subjects = problems.map(({ name, project, member }) => ({
      kind: 'instance' as const,
      name,
      project,
      member,
    }));
    return [{ ...reason, subjects }];
  });
};
