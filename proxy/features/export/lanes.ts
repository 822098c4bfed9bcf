/** Builds the chart of a review: one lane for each affected subject. */
import { qualifiedName } from '../../domain/instances/instance-name.ts';
import {
  endOf,
  formatLength,
  isMemberOutage,
  isReported,
  knownDuration,
  knownUntil,
  overlaps,
} from '../../domain/problems/interval.ts';
import { KINDS } from '../../domain/problems/registry.ts';
import { isSensed } from '../../domain/problems/sensed.ts';
import { type EpisodeProblem, worstFirst } from '../../domain/summary/episodes.ts';
import { impactLabel } from '../../domain/summary/incident-impact.ts';
import type { ProblemSubject } from '../../wire/incident.ts';
import type { ProblemRecord } from '../../wire/problem.ts';
import type { AffectedInstance, ReviewBar, ReviewLane } from '../../wire/review.ts';

/** `problems` are those of the incident, and `records` all that were recorded during it. */
type LaneSources = {
  problems: readonly EpisodeProblem[];
  records: readonly ProblemRecord[];
  instances: readonly AffectedInstance[];
  /** The periods without history, oldest first. */
  gaps: readonly { fromMs: number; toMs: number }[];
  nowMs: number;
};

/** An instance keeps its lane when it moves to another member. */
const laneKey = ({ kind, name, project = 'default', member }: ProblemSubject): string =>
  `${kind} ${qualifiedName({ project, name: name ?? '' })} ${kind === 'instance' ? '' : member}`;

const isOutage = (problem: ProblemRecord): boolean => isMemberOutage(problem) || problem.code === 'rebooted';
const isWorkload = ({ code }: ProblemRecord): boolean => code === 'workload-down';
const isUnavailable = ({ code, subject }: ProblemRecord): boolean => code === `${subject.kind}-unavailable`;

function stateOf(problem: ProblemRecord): ReviewBar['state'] {
  if (problem.level === 'unknown') return 'unknown';
  if (problem.subject.kind === 'instance') return isSensed(problem) ? 'degraded' : 'down';
  return isOutage(problem) || isUnavailable(problem) || problem.level === 'critical' ? 'down' : 'degraded';
}

const bar = (state: ReviewBar['state'], fromMs: number, toMs: number): ReviewBar[] =>
  fromMs < toMs ? [{ state, fromMs, toMs: toMs === Infinity ? null : toMs }] : [];

/** The time between the last evidence and the end is unknown. */
function barsOf(problem: ProblemRecord, state = stateOf(problem), endMs = endOf(problem)): ReviewBar[] {
  const knownMs = Math.min(knownUntil(problem, Infinity), endMs);
  return [...bar(state, problem.since.atMs, knownMs), ...bar('unknown', knownMs, endMs)];
}

/** A problem that was seen before and after a data gap may not have lasted through it. */
function splitAtGaps({ state, fromMs, toMs }: ReviewBar, gaps: LaneSources['gaps']): ReviewBar[] {
  const endMs = toMs ?? Infinity;
  const inside = gaps.filter((gap) => gap.fromMs > fromMs && gap.toMs < endMs);
  const starts = [fromMs, ...inside.flatMap((gap) => [gap.fromMs, gap.toMs])];
  return starts.flatMap((atMs, index) =>
    bar(index % 2 === 0 ? state : 'unknown', atMs, starts[index + 1] ?? endMs),
  );
}

/** Returns the bars that an instance gets from the problems of its member. */
function inheritedBars(
  { effect, outcome }: AffectedInstance,
  ofMember: readonly ProblemRecord[],
  nowMs: number,
): ReviewBar[] {
  if (effect === 'problem' || effect === 'degraded') return [];
  if (effect === 'dependent')
    return ofMember.filter(isUnavailable).flatMap((each) => barsOf(each, 'degraded'));
  const workloads = ofMember.filter(isWorkload);
  // The outcome describes the longest outage. If all members fail together, only their workloads are recorded.
  const [longest, ...others] = (ofMember.some(isOutage) ? ofMember.filter(isOutage) : workloads).toSorted(
    (a, b) => knownDuration(b, nowMs) - knownDuration(a, nowMs),
  );
  const rest = others.flatMap((each) => barsOf(each, 'unknown'));
  if (longest === undefined || outcome === 'keptRunning') return rest;
  // Only the return of the member's last instance is recorded, and that of the last healed one.
  const workload =
    workloads.findLast((each) => overlaps(each, longest.since.atMs, endOf(longest))) ?? longest;
  const { healedAfterMs } = workload.params;
  const backMs =
    outcome === 'healed' && typeof healedAfterMs === 'number'
      ? workload.since.atMs + healedAfterMs
      : endOf(workload);
  return [
    ...rest,
    ...barsOf(longest, outcome !== undefined || effect === 'stopped' ? 'down' : 'unknown', backMs),
  ];
}

function labelOf(problems: readonly ProblemRecord[], nowMs: number): string {
  const [worst] = problems.toSorted(worstFirst(nowMs));
  if (worst === undefined) return '';
  const { label } = KINDS[worst.code];
  const count = problems.filter(({ key }) => key === worst.key).length;
  if (count > 1) return `${label}, ${count} times`;
  return worst.end === undefined ? label : `${label}, ${formatLength(worst, nowMs)}`;
}

/** Returns the cluster's lanes first, and then each member followed by what it hosts. */
export function lanesOf({ problems, records, instances, gaps, nowMs }: LaneSources): ReviewLane[] {
  const byKey = Map.groupBy(records, ({ key }) => key);
  // An incident joins the occurrences of a problem, and does not store when an open one was last observed.
  const occurrences = problems
    .filter((each) => !isWorkload(each))
    .flatMap((problem) => {
      const own =
        byKey.get(problem.key)?.filter((each) => overlaps(each, problem.since.atMs, endOf(problem))) ?? [];
      return own.length > (problem.end === undefined ? 0 : 1) ? own : [problem];
    });
  const lanes = new Map<string, ReviewLane>();
  for (const [key, own] of Map.groupBy(occurrences, ({ subject }) => laneKey(subject)))
    if (own[0] !== undefined)
      lanes.set(key, {
        subject: own[0].subject,
        label: labelOf(own, nowMs),
        bars: own.flatMap((each) => barsOf(each)),
      });
  const byMember = Map.groupBy(
    [...occurrences, ...records.filter(isWorkload)],
    ({ subject }) => subject.member,
  );
  // An instance that is not watched has records, but no problem in the incident.
  const recorded = Map.groupBy(records.filter(isReported), ({ subject }) => laneKey(subject));
  for (const instance of instances) {
    const { project, name, member } = instance;
    const subject: ProblemSubject = { kind: 'instance', project, name, member };
    const key = laneKey(subject);
    const { label = impactLabel(instance), bars = recorded.get(key)?.flatMap((each) => barsOf(each)) ?? [] } =
      lanes.get(key) ?? {};
    lanes.set(key, {
      subject,
      label,
      bars: [...inheritedBars(instance, byMember.get(member) ?? [], nowMs), ...bars],
    });
  }
  const rankOf = ({ subject }: ReviewLane): number =>
    subject.member === null ? 0 : subject.kind === 'member' ? 1 : 2;
  const sorted = [...lanes.values()].toSorted((a, b) => rankOf(a) - rankOf(b));
  return [...Map.groupBy(sorted, ({ subject }) => subject.member).values()]
    .flat()
    .map((lane) => ({ ...lane, bars: lane.bars.flatMap((each) => splitAtGaps(each, gaps)) }));
}
