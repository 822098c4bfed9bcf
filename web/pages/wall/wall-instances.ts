/** Builds the names, marks and counts for the instances on a member's tile. */
import { areInstancesLive, isReadingFresh } from '~domain/freshness.ts';
import { isLimitedToProjects } from '~domain/access/grant.ts';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import { UNKNOWN, totalInstances } from '~domain/instances/instance.ts';
import type { Detected } from '~domain/problems/kind.ts';
import { instanceCount } from '~domain/problems/phrases.ts';
import { KINDS } from '~domain/problems/registry.ts';
import type { InstanceState } from '~wire/instance-states.ts';
import type { InstanceCounts } from '~wire/member-metrics.ts';
import type { SnapshotFrame } from '~wire/snapshot.ts';
import { compareNatural } from '../../lib/natural.ts';
import { formatCount } from '../../lib/units.ts';
import { hostedProblemLabels } from './hosted-problems.ts';

/** Besides the server's statuses, `status` can be Failing for a problem and Other for a transient status. */
type InstanceGroup = { status: string; count: number };
export type NamedInstance = { name: string; status: string; note: string; isFault: boolean };

/** Instances with problems come first. Labels are ordered from longest to shortest. */
export type WallInstances = {
  groups: InstanceGroup[];
  total: number;
  /** Empty unless the instance list agrees with the counts, which arrive first. */
  named: NamedInstance[];
  countLabels: string[];
  problemLabels: string[];
  hasWatchedProblem: boolean;
};

type InstanceContext = {
  frame: Pick<SnapshotFrame, 'rings' | 'trust'>;
  nowMs: number;
  /** False if the member is unreachable or its status is stale. */
  isObserved: boolean;
  problems: readonly Detected[];
  list: readonly InstanceState[];
};

/** Returns null if the instances were never read or Rollcall may not read them. */
export function wallInstances(counts: InstanceCounts | null, context: InstanceContext): WallInstances | null {
  const { frame, nowMs, isObserved, list } = context;
  const poll = frame.rings.instances;
  if (counts === null || poll.status === 'refused') return null;
  const total = totalInstances(counts);
  const isRecent =
    isObserved && counts.unknown === undefined && isReadingFresh(poll.observedAtMs, poll, nowMs);
  const isLive = isRecent && areInstancesLive(poll, nowMs);
  const problems = isRecent ? context.problems : [];
  const groups = isLive ? groupsOf(counts, problems) : [{ status: UNKNOWN, count: total }];
  const running = list.filter(({ status }) => status === 'Running').length;
  const agrees = list.length === total && (!isLive || running === counts.running);
  const none = isLimitedToProjects(frame.trust.grant)
    ? ['No visible instances', 'None visible']
    : ['No instances'];
  return {
    groups,
    total,
    named: agrees ? nameInstances(list, problems, isLive) : [],
    countLabels: isLive ? (total === 0 ? none : groupLabels(groups, total)) : unknownLabels(counts, total),
    problemLabels: hostedProblemLabels(problems),
    hasWatchedProblem: problems.some(({ level }) => level !== 'notice'),
  };
}

function groupLabels(groups: readonly InstanceGroup[], total: number): string[] {
  const parts = groups.map(
    ({ status, count }) => `${formatCount(count)} ${status === 'Error' ? 'in error' : status.toLowerCase()}`,
  );
  return [
    ...parts.map((_, dropped) => parts.slice(0, parts.length - dropped).join(', ')),
    formatCount(total),
  ];
}

function unknownLabels(counts: InstanceCounts, total: number): string[] {
  if (total === 0) return ['Instances unknown', 'Unknown'];
  const running = counts.unknown === undefined ? counts.running : counts.lastKnown?.running;
  const count = formatCount(total);
  const labels = [`${instanceCount(total)} unknown`, `${count} unknown`, count];
  if (running === undefined) return labels;
  return [`${count} unknown, ${formatCount(running)} ${running === 1 ? 'was' : 'were'} running`, ...labels];
}

function groupsOf(counts: InstanceCounts, problems: readonly Detected[]): InstanceGroup[] {
  const countOf = (...codes: Detected['code'][]): number =>
    problems.filter(({ code }) => codes.includes(code)).length;
  // The counts do not identify instances, so each problem is taken from the status that it implies.
  const stopped = Math.min(counts.stopped, countOf('instance-stopped', 'instance-not-restarted'));
  const looping = Math.min(counts.running, countOf('instance-restart-loop'));
  return [
    { status: 'Error', count: counts.error },
    { status: 'Failing', count: stopped + looping },
    { status: 'Running', count: counts.running - looping },
    { status: 'Frozen', count: counts.frozen },
    { status: 'Other', count: counts.other },
    { status: 'Stopped', count: counts.stopped - stopped },
  ].filter(({ count }) => count > 0);
}

function nameInstances(
  list: readonly InstanceState[],
  problems: readonly Detected[],
  isLive: boolean,
): NamedInstance[] {
  const named = list.map(({ project, name, status, lastKnown }) => {
    const problem = problems.find(({ subject }) => subject.name === name && subject.project === project);
    const last = lastKnown?.status ?? status;
    const prefix = isLive && status !== UNKNOWN ? '' : 'was ';
    const note = last === 'Running' || last === UNKNOWN ? '' : prefix + last.toLowerCase();
    return {
      name: qualifiedName({ project, name }),
      status: isLive ? (problem && status !== 'Error' ? 'Failing' : status) : UNKNOWN,
      note: problem ? KINDS[problem.code].label : note,
      isFault: problem !== undefined && problem.level !== 'notice',
    };
  });
  return named.toSorted((a, b) => rankOf(a) - rankOf(b) || compareNatural(a.name, b.name));
}

const rankOf = ({ isFault, status, note }: NamedInstance): number =>
  [isFault, status === 'Error' || status === 'Failing', note === '', true].indexOf(true);
