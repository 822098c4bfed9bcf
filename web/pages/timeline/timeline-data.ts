/** Builds the data model that all timeline components share. */
import type { ClusterView } from '~wire/delta.ts';
import type { DataGap } from '~wire/history-point.ts';
import type { StatusHistory } from '~wire/series.ts';
import type { Member } from '~wire/snapshot.ts';
import type { Level, Verdict } from '~wire/verdict.ts';
import { isUnrecordedGap } from '~domain/verdict/recording-gap.ts';
import { reportedStatusOf } from '~domain/members/member-status.ts';
import { type Bounds, type ValueInterval, endedAt, toIntervals } from '../../lib/intervals.ts';
import { type TimelineFilter, type TimelineKind, includesKind } from '../../url/timeline-filter.ts';
import { HEAD_ROWS, type HeadRow } from './geometry.ts';
import type { TimelineEvent } from './timeline-event.ts';
import { type LastSeen, type Lane, endLane, lastSeen, lanesOf } from '../../components/lanes/member-lanes.ts';
import { collectEvents } from './collect-events.ts';
import { matchesEvent } from './filter.ts';
import type { EventSources } from './event-sources.ts';

/** `member` is null if the member is no longer in the cluster. */
export type TimelineMemberRow = { name: string; member: Member | null; lane: Lane };

export type TimelineRow = { kind: HeadRow } | { kind: 'member'; member: TimelineMemberRow };

/** The part of the timeline data that does not change on each clock tick. */
export type TimelineHistory = {
  /** Whether the range extends to now and continues with live data. */
  live: boolean;
  /** End of the loaded range. */
  toMs: number;
  names: readonly string[];
  laneOf(name: string): Lane;
  levels: readonly ValueInterval<Level>[];
  leaders: readonly ValueInterval<string | null>[];
  blind: readonly DataGap[];
  events: readonly TimelineEvent[];
  /** Cluster-wide events are stored under the null key. */
  byMember: ReadonlyMap<string | null, TimelineEvent[]>;
  byRow: ReadonlyMap<HeadRow, TimelineEvent[]>;
  /** The warnings that last for the whole visible range. */
  lasting: readonly TimelineEvent[];
};

const EMPTY_HISTORY: Pick<StatusHistory, 'toMs' | 'blind' | 'members' | 'leaders' | 'levels'> = {
  toMs: 0,
  blind: [],
  members: {},
  leaders: [],
  levels: [],
};

/** Operations, warnings and alerts have their own rows. All other kinds share the events row. */
const rowOf = (kind: TimelineKind): HeadRow =>
  kind === 'operations' || kind === 'warnings' || kind === 'alerts' ? kind : 'events';

/** Combines the status history with the events that match the filter. */
export function buildHistory(
  trails: StatusHistory | null,
  live: boolean,
  sources: EventSources,
  filter: TimelineFilter,
): TimelineHistory {
  const { toMs, members, levels, leaders, blind } = trails ?? EMPTY_HISTORY;
  const events = collectEvents(sources).filter((event) => matchesEvent(filter, event));
  return {
    live,
    toMs,
    names: Object.keys(members),
    laneOf: lanesOf(members),
    levels: toIntervals(levels, ({ level }) => level),
    leaders: toIntervals(leaders, ({ member }) => member),
    blind,
    events,
    ...groupEvents(events),
    lasting: [],
  };
}

const groupEvents = (events: readonly TimelineEvent[]): Pick<TimelineHistory, 'byMember' | 'byRow'> => ({
  byMember: Map.groupBy(events, ({ member }) => member),
  byRow: Map.groupBy(events, ({ kind }) => rowOf(kind)),
});

/** Moves the warnings with these keys out of the rows. High-severity warnings are also still drawn. */
export function collapseWarnings(history: TimelineHistory, keys: readonly string[]): TimelineHistory {
  if (keys.length === 0) return history;
  const lasting = new Set(keys);
  return {
    ...history,
    ...groupEvents(history.events.filter(({ key, shape }) => !lasting.has(key) || shape === 'offline')),
    lasting: history.events.filter(({ key }) => lasting.has(key)),
  };
}

export type LiveClusterState = { view: Pick<ClusterView, 'snapshot'>; verdict: Verdict; nowMs: number };

export type TimelineData = {
  rows: readonly TimelineMemberRow[];
  headRows: readonly HeadRow[];
  levels: readonly ValueInterval<Level>[];
  leaders: readonly ValueInterval<string | null>[];
  /** Data gaps. `open` is true if a gap has no known end. */
  blind: readonly (ValueInterval<DataGap['cause']> & { open: boolean })[];
  /** The data gaps in which Rollcall collected no data at all. They are drawn over the lanes. */
  gaps: TimelineData['blind'];
  events: readonly TimelineEvent[];
  lasting: TimelineHistory['lasting'];
  nowMs: number;
  /** End of the available data. */
  endMs: number;
  eventsOf(member: string): readonly TimelineEvent[];
  eventsIn(row: HeadRow): readonly TimelineEvent[];
  /** Returns the times of the member's latest reported status and latest probe. */
  lastSeen(row: TimelineMemberRow): LastSeen;
  /** Returns the member's status history, extended to `endMs`. */
  laneOf(row: TimelineMemberRow): Lane;
  rowCount: number;
  /**
   * Returns the row at `index`, counting from the first cluster-wide row, or null if the index is out of
   * range.
   */
  rowAt(index: number): TimelineRow | null;
};

const NO_EVENTS: readonly TimelineEvent[] = [];

/**
 * Returns the cluster-wide rows to show. Notes are never filtered out. Alerts are rare, so their row appears
 * only when there are any.
 */
function headRowsOf(filter: TimelineFilter, { byRow }: TimelineHistory): HeadRow[] {
  const events = (['members', 'roles', 'config', 'events'] as const).some((kind) =>
    includesKind(filter, kind),
  );
  const visible: Readonly<Record<HeadRow, boolean>> = {
    verdict: includesKind(filter, 'verdict'),
    events,
    operations: includesKind(filter, 'operations'),
    warnings: includesKind(filter, 'warnings'),
    alerts: (byRow.get('alerts') ?? NO_EVENTS).length > 0,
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
): TimelineData {
  const { snapshot } = view;
  const { live, toMs: knownToMs } = history;
  const endMs = live ? nowMs : knownToMs;
  const present = new Map(snapshot.members.map((member) => [member.server_name, member]));
  const rows = names.map((name): TimelineMemberRow => ({
    name,
    member: present.get(name) ?? null,
    lane: history.laneOf(name),
  }));
  const heard = ({ member }: TimelineMemberRow): LastSeen =>
    live && member !== null ? lastSeen(member, snapshot, nowMs) : { lxdMs: knownToMs, oursMs: knownToMs };
  const listMs = snapshot.parts.members.observedAtMs ?? snapshot.observedAtMs;
  const stale = snapshot.members.some((member) => reportedStatusOf(member, snapshot, nowMs).stale);
  const untilMs = (lost: boolean): number => (live ? (lost ? listMs : nowMs) : knownToMs);
  const headRows = headRowsOf(filter, history);
  const lanes = new Map<TimelineMemberRow, Lane>();
  const blind = history.blind.map(({ fromMs, toMs, cause }) => ({
    fromMs,
    toMs: toMs ?? endMs,
    value: cause,
    open: toMs === null,
  }));
  return {
    rows,
    levels: endedAt(history.levels, 'unknown', untilMs(verdict.level === 'unknown'), endMs),
    leaders: endedAt(history.leaders, null, untilMs(stale), endMs),
    blind,
    gaps: blind.filter(({ value }) => isUnrecordedGap({ cause: value })),
    events: history.events,
    lasting: history.lasting,
    nowMs,
    endMs,
    eventsOf: (name) => history.byMember.get(name) ?? NO_EVENTS,
    eventsIn: (row) => history.byRow.get(row) ?? NO_EVENTS,
    lastSeen: heard,
    laneOf(row) {
      const lane = lanes.get(row) ?? endLane(row.lane, heard(row), endMs);
      lanes.set(row, lane);
      return lane;
    },
    ...indexRows(headRows, rows),
  };
}

const indexRows = (
  headRows: readonly HeadRow[],
  rows: readonly TimelineMemberRow[],
): Pick<TimelineData, 'headRows' | 'rowCount' | 'rowAt'> => ({
  headRows,
  rowCount: headRows.length + rows.length,
  rowAt(index) {
    const head = headRows[index];
    if (head !== undefined) return { kind: head };
    const member = rows[index - headRows.length];
    return member === undefined ? null : { kind: 'member', member };
  },
});

/** Removes the cluster-wide rows that have nothing to draw within `bounds`. */
export function withoutEmptyRows(timeline: TimelineData, bounds: Bounds, hasNotes: boolean): TimelineData {
  const isVisible = ({ atMs, endMs }: TimelineEvent): boolean =>
    atMs <= bounds.toMs && (endMs ?? Infinity) >= bounds.fromMs;
  const headRows = timeline.headRows.filter(
    (row) => row === 'verdict' || (row === 'notes' ? hasNotes : timeline.eventsIn(row).some(isVisible)),
  );
  return { ...timeline, ...indexRows(headRows, timeline.rows) };
}
