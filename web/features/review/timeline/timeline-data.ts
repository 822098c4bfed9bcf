/** Builds the data model that all timeline components share. */

import { isFresh } from '~domain/freshness.ts';
import { reportedStatusOf } from '~domain/members/member-status.ts';
import { nameAt, underLastNames } from '~domain/members/renames.ts';
import { knownUntil, latestProblems } from '~domain/problems/record.ts';
import { levelsOf } from '~domain/summary/availability.ts';
import { memberDowntime, problemDowntime } from '~domain/summary/downtime.ts';
import { spanBetween } from '~domain/summary/incident-span.ts';
import { unseenTime } from '~domain/summary/known-parts.ts';
import { looksOf, unreachablePeriods } from '~domain/summary/unreachable.ts';
import type { Look } from '~domain/verdict/look.ts';
import { isUnrecordedGap } from '~domain/verdict/recording-gap.ts';
import type { ClusterView } from '~wire/delta.ts';
import type { DataGap } from '~wire/history-point.ts';
import type { InstanceSpans } from '~wire/instance-history.ts';
import type { ProblemRecord } from '~wire/problem.ts';
import type { MemberRename, StatusHistory } from '~wire/series.ts';
import type { Verdict } from '~wire/verdict.ts';
import { kindLabel } from '#web/core/components/lanes/kind-label.ts';
import { memberStates, problemsByMember, resourceStates } from '#web/core/components/lanes/lane-states.ts';
import {
  type Lane,
  endLane,
  lastSeen,
  lanesOf,
  silencesOf,
  waitsOf,
} from '#web/core/components/lanes/member-lanes.ts';
import { hasWords } from '#web/lib/rows.ts';
import { type Bounds, type ValueInterval, endedAt, toIntervals } from '#web/lib/time/intervals.ts';
import { type TimelineFilter, includesKind } from '../url/timeline-filter.ts';
import { collectEvents } from './events/collect-events.ts';
import type { EventSources } from './events/event-sources.ts';
import type { TimelineEvent } from './events/timeline-event.ts';
import { matchesEvent, matchesMember } from './filter.ts';
import { type InstanceTotals, instanceTotalsOf } from './instance-totals.ts';
import { HEAD_ROWS, type HeadRow } from './lanes/geometry.ts';
import { confirmedLeaders } from './lanes/leaders.ts';
import {
  type SubjectLane,
  countLanes,
  evidenceLanes,
  instanceLanes,
  resourceLanes,
  underMembers,
  withoutRenamed,
} from './lanes/subject-lanes.ts';

/** The part of the timeline data that does not change on each clock tick. */
export type TimelineHistory = {
  /** Whether the range extends to now and continues with live data. */
  live: boolean;
  /** Start of the loaded range, or null if the history begins there. */
  fromMs: number | null;
  /** End of the loaded range. */
  toMs: number;
  names: readonly string[];
  renames: readonly MemberRename[];
  laneOf(name: string): Lane;
  problemsOf(member: string): readonly ProblemRecord[];
  levels: readonly ValueInterval<Look>[];
  /** The time with an unknown status in which no server is known to have been down. */
  unseen: readonly Bounds[];
  leaders: readonly ValueInterval<string | null>[];
  dataGaps: readonly DataGap[];
  events: readonly TimelineEvent[];
  /** Cluster-wide events and problems are stored under the null key. */
  byMember: ReadonlyMap<string | null, TimelineEvent[]>;
  byRow: ReadonlyMap<HeadRow | 'lanes', TimelineEvent[]>;
  /** The warnings that last for the whole visible range. */
  lasting: readonly TimelineEvent[];
};

const EMPTY_HISTORY: Pick<StatusHistory, 'toMs' | 'blind' | 'members' | 'leaders'> = {
  toMs: 0,
  blind: [],
  members: {},
  leaders: [],
};

function rowOf({ kind, problem, incident }: TimelineEvent): HeadRow | 'lanes' {
  if (problem !== undefined) return problem.subject.kind === 'cluster' ? 'verdict' : 'lanes';
  if (kind === 'alerts') return incident === undefined ? 'verdict' : 'incidents';
  return kind === 'warnings' ? kind : 'events';
}

/** Combines the status history with the events that match the filter. */
export function buildHistory(
  statusHistory: StatusHistory | null,
  live: boolean,
  sources: EventSources,
  filter: TimelineFilter,
): TimelineHistory {
  const { toMs, members, leaders, blind: dataGaps } = statusHistory ?? EMPTY_HISTORY;
  const unreachable = unreachablePeriods(statusHistory ?? {});
  const problems = latestProblems(sources);
  // In a live range, an open problem outlasts the loaded history.
  const untilMs = live ? Infinity : toMs;
  const levels = statusHistory === null ? [] : levelsOf({ ...statusHistory, problems, toMs: untilMs });
  const looks = toIntervals(
    looksOf(levels, unreachable).filter(({ fromMs }) => fromMs < untilMs),
    ({ look }) => look,
  );
  const renames = statusHistory?.renames ?? [];
  const laneOf = lanesOf(statusHistory ?? EMPTY_HISTORY);
  const problemsOf = problemsByMember(underLastNames(problems, renames));
  // A filter that can hide a run must still find the events in it.
  const expandsRuns = filter.text !== '' || filter.member !== '' || !includesKind(filter, 'operations');
  const events = collectEvents(sources, expandsRuns, unreachable).filter((event) => {
    const member = laneNameOf(event, renames);
    return (
      matchesEvent(filter, event) || (member !== event.member && matchesEvent(filter, { ...event, member }))
    );
  });
  return {
    live,
    fromMs:
      statusHistory && statusHistory.fromMs > (statusHistory.firstMs ?? Infinity)
        ? statusHistory.fromMs
        : null,
    toMs,
    names: Object.keys(members),
    renames,
    laneOf,
    problemsOf,
    levels: looks,
    unseen: unseenTime(
      looks.filter(({ value }) => value === 'unknown'),
      problems.map((each) => ({
        ...each,
        ...spanBetween(each.since, each.end),
        endedAfterMs: knownUntil(each, Infinity),
      })),
    ),
    leaders: confirmedLeaders(
      leaders.map(({ fromMs, member }) => ({
        fromMs,
        member: member && nameAt(renames, member, fromMs, Infinity),
      })),
      laneOf,
      problemsOf,
    ),
    dataGaps,
    events,
    ...groupEvents(events, renames),
    lasting: [],
  };
}

const laneNameOf = ({ member, atMs }: TimelineEvent, renames: readonly MemberRename[]): string | null =>
  member === null || renames.length === 0 ? member : (nameAt(renames, member, atMs, Infinity) ?? member);

const groupEvents = (
  events: readonly TimelineEvent[],
  renames: readonly MemberRename[],
): Pick<TimelineHistory, 'byMember' | 'byRow'> => ({
  byMember: Map.groupBy(events, (event) => (event.problem === undefined ? laneNameOf(event, renames) : null)),
  byRow: Map.groupBy(events, rowOf),
});

/** Moves the warnings with these keys out of the rows. High-severity warnings are also still drawn. */
export function collapseWarnings(history: TimelineHistory, keys: readonly string[]): TimelineHistory {
  if (keys.length === 0) return history;
  const lasting = new Set(keys);
  return {
    ...history,
    ...groupEvents(
      history.events.filter(({ key, shape }) => !lasting.has(key) || shape === 'offline'),
      history.renames,
    ),
    lasting: history.events.filter(({ key }) => lasting.has(key)),
  };
}

export type LiveClusterState = { view: Pick<ClusterView, 'snapshot'>; verdict: Verdict; nowMs: number };

export type TimelineData = {
  /** Each member's evidence, as recorded and extended to `endMs`. */
  rows: readonly { name: string; lane: Lane; ended: Lane }[];
  /** A cursor's row counts `headRows` first, then these. */
  lanes: readonly SubjectLane[];
  /** Covers the whole cluster, like the rest of the headline. */
  instanceTotals: InstanceTotals;
  renames: TimelineHistory['renames'];
  headRows: readonly HeadRow[];
  /** Whether events and the leader's line are drawn. */
  showsTicks: boolean;
  levels: readonly ValueInterval<Look>[];
  unseen: TimelineHistory['unseen'];
  leaders: readonly ValueInterval<string | null>[];
  dataGaps: readonly ValueInterval<DataGap['cause']>[];
  /** The data gaps in which Rollcall collected no data at all. They are drawn over the lanes. */
  gaps: TimelineData['dataGaps'];
  events: readonly TimelineEvent[];
  lasting: TimelineHistory['lasting'];
  nowMs: number;
  startMs: TimelineHistory['fromMs'];
  /** End of the available data. */
  endMs: number;
  eventsIn(row: HeadRow): readonly TimelineEvent[];
};

const NO_EVENTS: readonly TimelineEvent[] = [];

/** Returns the cluster-wide rows to show. Notes are never filtered out. */
function headRowsOf(filter: TimelineFilter, { byRow }: TimelineHistory, showsTicks: boolean): HeadRow[] {
  const events = (['members', 'roles', 'config', 'events', 'operations'] as const).some((kind) =>
    includesKind(filter, kind),
  );
  const visible: Readonly<Record<HeadRow, boolean>> = {
    verdict: includesKind(filter, 'verdict'),
    incidents: byRow.has('incidents'),
    events: showsTicks && events,
    warnings: showsTicks && byRow.has('warnings'),
    notes: true,
  };
  return HEAD_ROWS.filter((row) => visible[row]);
}

/** Builds the timeline data for the current time, with one row per name in the given order. */
export function buildTimelineData(
  names: readonly string[],
  history: TimelineHistory,
  { view, verdict, nowMs }: LiveClusterState,
  filter: TimelineFilter,
  bounds: Bounds = { fromMs: 0, toMs: nowMs },
  expanded: readonly string[] = [],
  instances?: InstanceSpans,
  showsTicks = true,
): TimelineData {
  const { snapshot } = view;
  const { live, toMs: knownToMs } = history;
  const endMs = live ? nowMs : knownToMs;
  const present = new Map(snapshot.members.map((member) => [member.server_name, member]));
  const rows = names.map((name) => {
    const [member, lane] = [present.get(name), history.laneOf(name)];
    const seen =
      live && member ? lastSeen(member, snapshot, nowMs) : { lxdMs: knownToMs, probeMs: knownToMs };
    return { name, lane, ended: endLane(lane, seen, endMs) };
  });
  const dataGaps = history.dataGaps.map(({ fromMs, toMs, cause }) => ({
    fromMs,
    toMs: toMs ?? endMs,
    value: cause,
  }));
  const gaps = dataGaps.filter(({ value }) => isUnrecordedGap({ cause: value }));
  const elapsed = { fromMs: bounds.fromMs, toMs: Math.min(bounds.toMs, endMs) };
  const memberLanes = rows.flatMap(({ name, ended }) => {
    const lane: SubjectLane = {
      key: `member/${name}`,
      name,
      subject: { kind: 'member', name, member: name },
      hasLeft: !present.has(name),
      states: memberStates(ended, history.problemsOf(name), endMs, kindLabel),
      downtime: memberDowntime(history.problemsOf(name), gaps, elapsed, [
        ...waitsOf(ended),
        ...silencesOf(ended),
      ]),
      events: history.byMember.get(name) ?? NO_EVENTS,
    };
    return expanded.includes(name) ? [lane, ...evidenceLanes(lane, ended, filter)] : [lane];
  });
  const listMs = snapshot.parts.members.observedAtMs ?? snapshot.observedAtMs;
  const stale = snapshot.members.some((member) => reportedStatusOf(member, snapshot, nowMs).stale);
  const untilMs = (lost: boolean): number => (live ? (lost ? listMs : nowMs) : knownToMs);
  // An unreachable cluster has no member list, so that state is known for as long as the snapshot is fresh.
  const isUnreachable = live && history.levels.at(-1)?.value === 'unreachable';
  const snapshotMs = isFresh(snapshot, snapshot, nowMs) ? nowMs : snapshot.observedAtMs;
  const levelKnownMs = isUnreachable ? snapshotMs : untilMs(verdict.level === 'unknown');
  const unobserved = [...dataGaps, { fromMs: untilMs(stale), toMs: endMs }];
  const recorded = { fromMs: history.levels[0]?.fromMs ?? endMs, toMs: endMs };
  const problems = history.byRow.get('lanes')?.flatMap(({ problem }) => problem ?? []) ?? [];
  const others = resourceLanes(
    withoutRenamed(underLastNames(problems, history.renames), instances),
    bounds,
    (own) => ({
      states: resourceStates(own, unobserved, recorded, kindLabel),
      downtime: problemDowntime(
        own.filter(({ level }) => level === 'critical'),
        gaps,
        elapsed,
      ),
    }),
  );
  const allDown = instanceLanes(instances, bounds, live ? untilMs(stale) : null, history.renames);
  const down = allDown.filter(
    ({ name, subject }) => matchesMember(filter, `${subject.member} ${name}`) && hasWords(name, filter.text),
  );
  // Only the current number of instances is known, and a filter hides lanes.
  const isComplete = live && instances?.omitted === 0 && filter.text === '' && filter.member === '';
  return {
    rows,
    lanes: underMembers(memberLanes, [
      ...down,
      ...others.filter(({ key }) => down.every((each) => each.key !== key)),
      ...(isComplete
        ? countLanes(
            snapshot.members.filter(({ server_name }) => names.includes(server_name)),
            down,
          )
        : []),
    ]),
    instanceTotals: instanceTotalsOf([...others, ...allDown], instances?.omittedOutages, elapsed),
    renames: history.renames,
    headRows: headRowsOf(filter, history, showsTicks),
    showsTicks,
    levels: endedAt(history.levels, 'unknown', levelKnownMs, endMs),
    unseen: history.unseen,
    leaders: endedAt(includesKind(filter, 'leader') ? history.leaders : [], null, untilMs(stale), endMs),
    dataGaps,
    gaps,
    events: history.events,
    lasting: history.lasting,
    nowMs,
    startMs: history.fromMs,
    endMs,
    eventsIn: (row) => history.byRow.get(row) ?? NO_EVENTS,
  };
}
