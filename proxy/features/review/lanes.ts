/** Builds the chart of a review: one lane for each affected subject. */

import { MAX_INSTANCE_NAMES, isInstanceOutage, watchedIn } from '#core/domain/account/instance-groups.ts';
import { formatLongest } from '#core/domain/account/topics.ts';
import { downtimeOf } from '#core/domain/instances/downtime.ts';
import { instancesIn } from '#core/domain/instances/instance-lists.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { DETECTION_MS } from '#core/domain/members/reboot.ts';
import {
  formatLength,
  indexByKey,
  indexProblems,
  isReported,
  knownDuration,
  overlaps,
  problemsWithin,
} from '#core/domain/problems/interval.ts';
import { areAllDaemonsDown } from '#core/domain/problems/kinds/access.ts';
import { failureWordOf } from '#core/domain/problems/kinds/member-phase.ts';
import { isAbandoned } from '#core/domain/problems/outcomes.ts';
import { UPGRADE_KEY, endOf, knownUntil, isMemberOutage } from '#core/domain/problems/record.ts';
import { KINDS } from '#core/domain/problems/registry.ts';
import { isFromSensor } from '#core/domain/problems/sensor-reading.ts';
import { POOL_USERS } from '#core/domain/resources/pool-users.ts';
import { type CountedOutage, describeOutages, totalOf } from '#core/domain/summary/downtime.ts';
import { type EpisodeProblem, worstFirst } from '#core/domain/summary/episodes.ts';
import { impactLabel } from '#core/domain/summary/incident-impact.ts';
import { formatBounds, formatSpan } from '#core/domain/summary/incident-span.ts';
import { unrecordedIn } from '#core/domain/summary/intervals.ts';
import { formatPreciseDuration } from '#core/domain/text/duration.ts';
import { type TimeIndex, indexByTime } from '#core/domain/time-index.ts';
import { type Interruption, type Period, hostDowntimeOf } from '#core/history/read/transitions.ts';
import type { InstanceGroup } from '#core/wire/account.ts';
import type { ProblemSubject } from '#core/wire/incident.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { AffectedInstance, ReviewBar, ReviewLane } from '#core/wire/review.ts';
import type { Findings } from './findings.ts';
import type { Report } from './report-data.ts';

/** `problems` are those of the incident, and `records` all that were recorded during it. */
type LaneSources = {
  problems: readonly EpisodeProblem[];
  records: readonly ProblemRecord[];
  instances: readonly AffectedInstance[];
  outages: Findings['outages'];
  interruptions: readonly Interruption[];
  /** Those of the account, which knows whether the instances of a member that is still away are down. */
  groups: readonly InstanceGroup[];
  /** The periods without history, oldest first. */
  gaps: readonly Period[];
  nowMs: number;
};

/** An instance keeps its lane when it moves to another member. */
const laneKey = ({ kind, name, project = 'default', member }: ProblemSubject): string =>
  `${kind} ${qualifiedName({ project, name: name ?? '' })} ${kind === 'instance' ? '' : member}`;

const isOutage = (problem: ProblemRecord): boolean => isMemberOutage(problem) || problem.code === 'rebooted';
const isWorkload = ({ code }: ProblemRecord): boolean => code === 'workload-down';
const isUnavailable = ({ code, subject }: ProblemRecord): boolean => code === `${subject.kind}-unavailable`;

/** A list of users that was cut can have left out any instance. */
function mayUse(instance: AffectedInstance, problem: ProblemRecord): boolean {
  const { instances, count } = instancesIn(problem, POOL_USERS, [instance.project]);
  return count > instances.length || instances.some(({ name }) => name === instance.name);
}

function stateOf(problem: ProblemRecord): ReviewBar['state'] {
  if (areAllDaemonsDown(problem)) return 'down';
  // A short time without a response must not make the whole upgrade unknown.
  if (problem.level === 'unknown' && problem.key !== UPGRADE_KEY) return 'unknown';
  if (problem.subject.kind === 'instance') return isFromSensor(problem) ? 'degraded' : 'down';
  return isOutage(problem) || isUnavailable(problem) || problem.level === 'critical' ? 'down' : 'degraded';
}

const bar = (state: ReviewBar['state'], fromMs: number, toMs: number): ReviewBar[] =>
  fromMs < toMs ? [{ state, fromMs, toMs: toMs === Infinity ? null : toMs }] : [];

/** The state is unknown within the bounds of the start, and between the last evidence and the end. */
function barsOf(problem: ProblemRecord, state = stateOf(problem), endMs = endOf(problem)): ReviewBar[] {
  const knownMs = Math.min(knownUntil(problem, Infinity), endMs);
  const { atMs, afterMs = atMs } = problem.since;
  if (knownMs <= atMs) return bar('unknown', afterMs, endMs);
  return [...bar('unknown', afterMs, atMs), ...bar(state, atMs, knownMs), ...bar('unknown', knownMs, endMs)];
}

/** A problem that was seen before and after a data gap may not have lasted through it. */
function splitAtGaps({ state, fromMs, toMs }: ReviewBar, gapsIn: TimeIndex<Period>): ReviewBar[] {
  const endMs = toMs ?? Infinity;
  const inside = gapsIn(fromMs, endMs).filter((gap) => gap.fromMs > fromMs && gap.toMs < endMs);
  const starts = [fromMs, ...inside.flatMap((gap) => [gap.fromMs, gap.toMs])];
  return starts.flatMap((atMs, index) =>
    bar(index % 2 === 0 ? state : 'unknown', atMs, starts[index + 1] ?? endMs),
  );
}

/** Omits the bars that lie within a downtime of `others`. */
function uncovered(bars: readonly ReviewBar[], others: readonly ReviewBar[]): ReviewBar[] {
  const downIn = indexByTime(
    others.filter(({ state }) => state === 'down'),
    (each) => each,
  );
  return bars.filter(({ fromMs, toMs }) =>
    downIn(fromMs, fromMs + 1).every((each) => (each.toMs ?? Infinity) < (toMs ?? Infinity)),
  );
}

/** Joins the bars of one state that overlap, so that their time counts once. */
function joinBars(bars: readonly ReviewBar[]): ReviewBar[] {
  const result: ReviewBar[] = [];
  for (const next of bars.toSorted((a, b) => a.fromMs - b.fromMs)) {
    const last = result.findLast(({ state }) => state === next.state);
    if (last === undefined || (last.toMs ?? Infinity) <= next.fromMs) result.push({ ...next });
    else last.toMs = last.toMs === null || next.toMs === null ? null : Math.max(last.toMs, next.toMs);
  }
  return result;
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

/** A lane without its subject. */
type Course = Omit<ReviewLane, 'subject'>;
/** `word` is the label without a length. */
type WordedCourse = Course & { word: string };

const joined = (...parts: (string | null)[]): string => parts.filter(Boolean).join(', ');

/** An instance that has recovered is described by who started it. */
function wordOf({ key, code, params, end }: ProblemRecord): string {
  if (areAllDaemonsDown({ key, params }))
    return params.hasOneMember === true ? 'daemon down' : 'all daemons down';
  if (['offline', 'silent', 'evacuated-silent'].includes(code)) return failureWordOf({ code, params });
  if (!isInstanceOutage({ code }) || end?.outcome !== 'recovered') return KINDS[code].label;
  if (typeof params.by === 'string') return `started again by ${params.by}`;
  return code === 'instance-not-restarted' ? '' : KINDS[code].label;
}

/** Returns null while the problem is open. The subject may have been healthy during a data gap. */
function lengthOf(problem: ProblemRecord, { gaps, nowMs }: LaneSources): string | null {
  const { since, end } = problem;
  if (end === undefined) return null;
  if (isAbandoned(end.outcome)) return formatBounds({ minMs: knownDuration(problem, nowMs), maxMs: null });
  const isExact = since.witnessed && end.afterMs === undefined;
  const hasGap = gaps.some(({ fromMs, toMs }) => overlaps(problem, fromMs, toMs));
  return `${isExact && hasGap ? 'up to ' : ''}${formatLength(problem, nowMs)}`;
}

/** An outage that is recorded again at the moment of its end was never over. */
function joinAdjacent(records: readonly ProblemRecord[]): ProblemRecord[] {
  const outages: ProblemRecord[] = [];
  for (const record of records) {
    const last = outages.at(-1);
    const isContinued =
      last?.key === record.key && last.end?.atMs === record.since.atMs && stateOf(last) === stateOf(record);
    if (isContinued) {
      const { end: _end, ...unended } = last;
      outages.splice(-1, 1, { ...unended, ...(record.end && { end: record.end }) });
    } else outages.push(record);
  }
  return outages;
}

/** Returns undefined without problems. */
function courseOfProblems(records: readonly ProblemRecord[], sources: LaneSources): WordedCourse | undefined {
  const problems = joinAdjacent(records);
  const { nowMs } = sources;
  const [worst] = problems.toSorted(worstFirst(nowMs));
  if (worst === undefined) return undefined;
  const count = problems.filter(({ key }) => key === worst.key).length;
  const [longest] = problems
    .filter((each) => stateOf(each) === 'down')
    .toSorted((a, b) => knownDuration(b, nowMs) - knownDuration(a, nowMs));
  return {
    label:
      count > 1
        ? `${KINDS[worst.code].label}, ${count} times`
        : joined(lengthOf(worst, sources), wordOf(worst)),
    word: wordOf(worst),
    bars: records.flatMap((each) => barsOf(each)),
    ...(longest && { outage: lengthOf(longest, sources) }),
  };
}

/** Returns undefined unless the instance is known to have gone down with its host, and runs again. */
function courseOfRestart(interruption: Interruption): WordedCourse | undefined {
  const { by, state } = interruption.record;
  const [known] = hostDowntimeOf(interruption);
  if (known === undefined || state.is !== 'running' || by?.kind !== 'outage' || !by.downSince)
    return undefined;
  const { atMs } = state.since;
  const downtime = downtimeOf(interruption.record);
  const outage = formatSpan(downtime);
  const word = `restarted${state.result === 'healed' ? ` on ${state.on}` : ''}`;
  return {
    label: `${outage}, ${word}`,
    word,
    bars: [
      ...bar('unknown', downtime.startedAfterMs ?? known.fromMs, known.fromMs),
      ...bar('down', known.fromMs, known.toMs),
      ...bar('unknown', known.toMs, atMs),
    ],
    outage,
  };
}

/** Without a record of its own, the downtime of an instance is bounded by that of its member's workload. */
function courseOfMember(
  instance: AffectedInstance,
  bars: ReviewBar[],
  isDown: boolean,
  groups: readonly InstanceGroup[],
): Course {
  if (isDown)
    return {
      label: 'down',
      bars: bars.map((each) => (each.toMs === null ? { ...each, state: 'down' } : each)),
      outage: null,
    };
  const label = impactLabel(instance);
  const index = bars.findIndex(({ state }) => state === 'down');
  const [fromMs, toMs] = [bars[index]?.fromMs, bars.at(-1)?.toMs];
  if (fromMs === undefined || toMs === undefined) return { label, bars };
  if (toMs === null) return { label, bars, outage: null };
  if (instance.outcome !== 'restarted' && instance.outcome !== 'healed')
    return { label, bars, outage: 'an unknown time' };
  // The bars are no upper bound of an outage that may have begun earlier.
  const unbounded = groups.find(
    (each) =>
      each.member === instance.member &&
      each.state === 'restarted' &&
      !each.witnessed &&
      each.startedAfterMs === undefined,
  );
  const outage = unbounded ? formatLongest([unbounded]) : `up to ${formatPreciseDuration(toMs - fromMs)}`;
  return { label: `${outage}, ${label}`, bars, outage };
}

/** States the downtime that the timeline has. Without one, the history has expired or never had the instance's state. */
function withDowntime(
  { word, ...course }: WordedCourse,
  outages: readonly CountedOutage[] | undefined,
): Course {
  if (outages === undefined || course.outage === null) return course;
  const total = formatBounds(totalOf(outages));
  const label = outages.length > 1 ? `${total} in ${outages.length} outages` : joined(total, word);
  return { ...course, label, outage: describeOutages(outages) };
}

const timeIn = ({ bars }: Pick<ReviewLane, 'bars'>, state: ReviewBar['state'], nowMs: number): number =>
  bars.reduce((sum, each) => sum + (each.state === state ? (each.toMs ?? nowMs) - each.fromMs : 0), 0);

/** Sorts by the time down, then by the time in an unknown state, then by the time degraded. */
export const byImpact =
  (nowMs: number) =>
  (a: Pick<ReviewLane, 'bars'>, b: Pick<ReviewLane, 'bars'>): number =>
    (['down', 'unknown', 'degraded'] as const).reduce(
      (order, state) => order || timeIn(b, state, nowMs) - timeIn(a, state, nowMs),
      0,
    );

/** Returns the cluster's lanes first, and then each member followed by what it hosts, both sorted by impact. In a long list, watched instances come first. */
export function lanesOf(sources: LaneSources): ReviewLane[] {
  const { problems, records, instances, outages, interruptions, groups, gaps, nowMs } = sources;
  const recordsOf = indexByKey(records);
  const gapsIn = indexByTime(gaps, (gap) => gap);
  // An incident joins the occurrences of a problem, and does not store when an open one was last observed.
  const occurrences = problems
    .filter((each) => !isWorkload(each))
    .flatMap((problem) => {
      const own = recordsOf(problem.key, problem);
      return own.length > (problem.end === undefined ? 0 : 1) ? own : [problem];
    });
  const lanes = new Map<string, ReviewLane>();
  const bySubject = Map.groupBy(occurrences, ({ subject }) => laneKey(subject));
  for (const [key, own] of bySubject) {
    const course = courseOfProblems(own, sources);
    if (own[0] && course) lanes.set(key, { subject: own[0].subject, ...withDowntime(course, undefined) });
  }
  const byMember = Map.groupBy(
    [...occurrences, ...records.filter(isWorkload)],
    ({ subject }) => subject.member,
  );
  const problemsOn = new Map([...byMember].map(([member, own]) => [member, indexProblems(own)]));
  // An instance that is not watched has records, but no problem in the incident.
  const recorded = Map.groupBy(records.filter(isReported), ({ subject }) => laneKey(subject));
  const interrupted = Map.groupBy(interruptions, ({ record }) => `${record.member} ${qualifiedName(record)}`);
  const storageFaults = occurrences.filter(({ params }) => POOL_USERS in params);
  const lost = new Set(groups.flatMap((each) => (each.state === 'down' && !each.problem ? each.member : [])));
  /** A reboot shows that these instances were down, even during a data gap. */
  const inferred = new Set<string>();
  for (const instance of instances) {
    const { project, name, member, outcome, effect } = instance;
    const subject: ProblemSubject = { kind: 'instance', project, name, member };
    const key = laneKey(subject);
    const ofMember = byMember.get(member) ?? [];
    const problemsIn = problemsOn.get(member) ?? (() => []);
    const storage = effect === 'dependent' ? storageFaults.filter((each) => mayUse(instance, each)) : [];
    const inherited = [
      ...inheritedBars(instance, ofMember, nowMs),
      ...storage.flatMap((each) => barsOf(each, 'degraded')),
    ];
    const own = courseOfProblems(bySubject.get(key) ?? recorded.get(key) ?? [], sources);
    const restarts = (interrupted.get(`${member} ${qualifiedName(instance)}`) ?? []).filter((each) =>
      courseOfRestart(each)?.bars.some(({ fromMs, toMs }) => problemsIn(fromMs, toMs ?? Infinity).length > 0),
    );
    const [restart, ...others] = restarts
      .flatMap((each) => courseOfRestart(each) ?? [])
      .toSorted(byImpact(nowMs));
    const isDown = lost.has(member) && outcome === undefined && effect !== 'dependent';
    const course = own
      ? { ...own, bars: [...uncovered(inherited, own.bars), ...own.bars] }
      : restart
        ? { ...restart, bars: [restart, ...others].flatMap(({ bars }) => bars) }
        : { ...courseOfMember(instance, inherited, isDown, groups), word: impactLabel(instance) };
    lanes.set(key, { ...withDowntime(course, outages.get(qualifiedName(instance))), subject });
    if (restart && !own) inferred.add(key);
  }
  const watched = watchedIn(groups);
  const isWatched = ({ subject: { kind, name, project = 'default' } }: ReviewLane): number =>
    Number(kind === 'instance' && watched.has(qualifiedName({ project, name: name ?? '' })));
  const sorted = [...lanes]
    .map(([key, lane]) => ({
      ...lane,
      bars: joinBars(lane.bars).flatMap((each) =>
        inferred.has(key) || each.state === 'unknown' ? each : splitAtGaps(each, gapsIn),
      ),
    }))
    .toSorted(
      (a, b) =>
        Number(b.subject.member === null) - Number(a.subject.member === null) || byImpact(nowMs)(a, b),
    );
  const isMember = ({ subject }: ReviewLane): number => Number(subject.kind === 'member');
  return [...Map.groupBy(sorted, ({ subject }) => subject.member).values()].flatMap((own) =>
    own.toSorted(
      (a, b) =>
        isMember(b) - isMember(a) || (own.length > MAX_INSTANCE_NAMES ? isWatched(b) - isWatched(a) : 0),
    ),
  );
}

/** An instance that an incident affects can have an unrelated problem at the same time. */
function ownRecords({ incident, findings, rangeHistory, fromMs, toMs }: Report): ProblemRecord[] {
  const records = problemsWithin(rangeHistory.statusHistory, fromMs, toMs);
  if (incident === null) return records;
  const keys = new Set(incident.problems.map(({ key }) => key));
  const lostHosts = new Set(
    findings.instances.flatMap(({ member, outcome }) => (outcome === 'failed' ? member : [])),
  );
  return records.filter(
    ({ key, causedBy = key, subject, since }) =>
      subject.kind !== 'instance' ||
      keys.has(key) ||
      keys.has(causedBy) ||
      (lostHosts.has(subject.member) && since.atMs >= fromMs - DETECTION_MS),
  );
}

export function lanesOfReport(report: Report): ReviewLane[] {
  const { fromMs, toMs, findings, rangeHistory, interruptions = [], madeAtMs: nowMs } = report;
  return lanesOf({
    problems: findings.episodes.flatMap((episode) => episode.problems),
    records: ownRecords(report),
    instances: findings.instances,
    outages: findings.outages,
    interruptions,
    groups: findings.accounts[0]?.instances ?? [],
    gaps: unrecordedIn(rangeHistory.statusHistory, fromMs, toMs),
    nowMs,
  });
}
