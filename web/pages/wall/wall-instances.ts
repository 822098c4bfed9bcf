/** Builds the marks and labels for the instances on a member's tile. */
import { areInstancesLive, isReadingFresh } from '~domain/freshness.ts';
import { isLimitedToProjects } from '~domain/access/grant.ts';
import { instanceLabel, totalInstances } from '~domain/instances/instance.ts';
import type { InstanceProblem, InstanceProblemKind } from '~wire/instance-problem.ts';
import type { InstanceCounts } from '~wire/member-metrics.ts';
import type { SnapshotFrame } from '~wire/snapshot.ts';
import { formatCount } from '../../lib/units.ts';

/** `failing` is an unexpected stop or a restart loop. `other` is a transient status, such as Starting. */
export type InstanceState = 'error' | 'failing' | 'unknown' | 'running' | 'frozen' | 'other' | 'stopped';
export type InstanceGroup = { state: InstanceState; count: number };

/** Lists of labels are ordered from longest to shortest. */
export type WallInstances = {
  /** Problems first. Empty groups are omitted. */
  groups: InstanceGroup[];
  total: number;
  countLabels: string[];
  /** Names the instances with problems. Empty if there are none. */
  problemLabels: string[];
  /** Whether one of the problems affects the verdict. */
  hasWatchedProblem: boolean;
  /** The last known state of unknown instances. */
  lastKnownLabel: string | null;
};

const PROBLEM_WORDS: Readonly<Record<InstanceProblemKind, string>> = {
  stopped: 'stopped',
  'not-restarted': 'not restarted',
  error: 'in error',
  'restart-loop': 'restarting',
};

/** No tile is wide enough for more names. */
const MAX_NAMES = 4;

const NO_DETAILS = {
  groups: [],
  total: 0,
  problemLabels: [],
  hasWatchedProblem: false,
  lastKnownLabel: null,
};

type InstanceContext = {
  frame: Pick<SnapshotFrame, 'rings' | 'trust'>;
  nowMs: number;
  /** False if the member is unreachable or its status is stale. */
  isObserved: boolean;
  /** The member's open problems, most important first. */
  problems: readonly InstanceProblem[];
};

/** Returns null if the instances were never read or Rollcall may not read them. */
export function wallInstances(
  counts: InstanceCounts | null,
  { frame, nowMs, isObserved, problems }: InstanceContext,
): WallInstances | null {
  const poll = frame.rings.instances;
  if (counts === null || poll.status === 'refused') return null;
  const total = totalInstances(counts);
  if (!isObserved || counts.unknown !== undefined || !isReadingFresh(poll.observedAtMs, poll, nowMs))
    return unknownInstances(counts, total);
  const named = {
    problemLabels: nameProblems(problems),
    hasWatchedProblem: problems.some(({ watched }) => watched),
  };
  if (!areInstancesLive(poll, nowMs)) {
    // The tile has one line for details, and open problems matter more than the last known state.
    return {
      ...unknownInstances(counts, total),
      ...(problems.length > 0 && { ...named, lastKnownLabel: null }),
    };
  }
  if (total === 0) {
    const countLabels = isLimitedToProjects(frame.trust.grant)
      ? ['No visible instances', 'None visible']
      : ['No instances'];
    return { ...NO_DETAILS, countLabels };
  }
  const groups = groupsOf(counts, problems);
  const parts = groups.map(groupLabel);
  return {
    groups,
    total,
    countLabels: [
      ...parts.map((_, dropped) => parts.slice(0, parts.length - dropped).join(', ')),
      formatCount(total),
    ],
    ...named,
    lastKnownLabel: null,
  };
}

export const groupLabel = ({ state, count }: InstanceGroup): string =>
  `${formatCount(count)} ${state === 'error' ? 'in error' : state}`;

function unknownInstances(counts: InstanceCounts, total: number): WallInstances {
  if (total === 0) return { ...NO_DETAILS, countLabels: ['Instances unknown', 'Unknown'] };
  const running = counts.unknown === undefined ? counts.running : counts.lastKnown?.running;
  const count = formatCount(total);
  return {
    ...NO_DETAILS,
    groups: [{ state: 'unknown', count: total }],
    total,
    countLabels: [`${count} ${total === 1 ? 'instance' : 'instances'} unknown`, `${count} unknown`, count],
    lastKnownLabel:
      running === undefined
        ? null
        : `${running === 0 ? 'none' : formatCount(running)} ${running === 1 ? 'was' : 'were'} running`,
  };
}

function groupsOf(counts: InstanceCounts, problems: readonly InstanceProblem[]): InstanceGroup[] {
  const countOf = (...kinds: InstanceProblemKind[]): number =>
    problems.filter(({ kind }) => kinds.includes(kind)).length;
  // The counts do not identify instances, so each problem is taken from the status that it implies.
  const stopped = Math.min(counts.stopped, countOf('stopped', 'not-restarted'));
  const looping = Math.min(counts.running, countOf('restart-loop'));
  const groups: InstanceGroup[] = [
    { state: 'error', count: counts.error },
    { state: 'failing', count: stopped + looping },
    { state: 'running', count: counts.running - looping },
    { state: 'frozen', count: counts.frozen },
    { state: 'other', count: counts.other },
    { state: 'stopped', count: counts.stopped - stopped },
  ];
  return groups.filter(({ count }) => count > 0);
}

function nameProblems(problems: readonly InstanceProblem[]): string[] {
  const [first] = problems;
  if (first === undefined) return [];
  const names = problems
    .filter(({ kind }) => kind === first.kind)
    .slice(0, MAX_NAMES)
    .map((problem) => instanceLabel(problem, problems));
  const more = (named: number): string => (named < problems.length ? `, +${problems.length - named}` : '');
  const word = PROBLEM_WORDS[first.kind];
  return [
    ...names.map((_, dropped) => {
      const shown = names.slice(0, names.length - dropped);
      return `${shown.join(', ')} ${word}${more(shown.length)}`;
    }),
    `${first.name} ${word}${more(1)}`,
    `${first.name}${more(1)}`,
  ];
}
