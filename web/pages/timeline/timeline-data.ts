/** Builds the data model that all timeline components share. */
import type { ClusterView } from '~wire/delta.ts';
import type { BlindSpot } from '~wire/moment.ts';
import type { Trails } from '~wire/series.ts';
import type { Member } from '~wire/snapshot.ts';
import type { Level, Verdict } from '~wire/verdict.ts';
import { sawNothing } from '~domain/recording-gap.ts';
import { lxdWord } from '~domain/witness.ts';
import { type Stretch, endedAt, stretchesOf } from '../../lib/stretches.ts';
import { type TimelineFilter, type TimelineKind, wants } from '../../url/timeline-filter.ts';
import { HEAD_ROWS, type HeadRow } from './geometry.ts';
import type { Happening } from './happening.ts';
import {
  type LastSeen,
  type Lane,
  endLane,
  heardUntil,
  lanesOf,
} from '../../components/lanes/member-lanes.ts';
import { type RecordAndPresent, happeningsOf } from './moments.ts';
import { wantsHappening } from './filter.ts';

/** `member` is null if the member is no longer in the cluster. */
export type MemberRow = { name: string; member: Member | null; lane: Lane };

export type Row = { kind: HeadRow } | { kind: 'member'; member: MemberRow };

/** The part of the timeline data that does not change on each clock tick. */
export type Past = {
  /** Whether the range extends to now and continues with live data. */
  live: boolean;
  /** End of the loaded range. */
  toMs: number;
  names: readonly string[];
  laneOf(name: string): Lane;
  levels: readonly Stretch<Level>[];
  leaders: readonly Stretch<string | null>[];
  blind: readonly BlindSpot[];
  happenings: readonly Happening[];
  /** Cluster-wide events are stored under the null key. */
  byMember: ReadonlyMap<string | null, Happening[]>;
  byRow: ReadonlyMap<HeadRow, Happening[]>;
};

const NOTHING: Pick<Trails, 'toMs' | 'blind' | 'members' | 'leaders' | 'levels'> = {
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
export function pastOf(
  trails: Trails | null,
  live: boolean,
  told: RecordAndPresent,
  filter: TimelineFilter,
): Past {
  const { toMs, members, levels, leaders, blind } = trails ?? NOTHING;
  const happenings = happeningsOf(told).filter((happening) => wantsHappening(filter, happening));
  return {
    live,
    toMs,
    names: Object.keys(members),
    laneOf: lanesOf(members),
    levels: stretchesOf(levels, ({ level }) => level),
    leaders: stretchesOf(leaders, ({ member }) => member),
    blind,
    happenings,
    byMember: Map.groupBy(happenings, ({ member }) => member),
    byRow: Map.groupBy(happenings, ({ kind }) => rowOf(kind)),
  };
}

export type Present = { view: Pick<ClusterView, 'snapshot'>; verdict: Verdict; nowMs: number };

export type TimelineData = {
  rows: readonly MemberRow[];
  headRows: readonly HeadRow[];
  levels: readonly Stretch<Level>[];
  leaders: readonly Stretch<string | null>[];
  /** Data gaps. `open` is true if a gap has no known end. */
  blind: readonly (Stretch<BlindSpot['cause']> & { open: boolean })[];
  /** The data gaps in which Rollcall collected no data at all. They are drawn over the lanes. */
  gaps: TimelineData['blind'];
  happenings: readonly Happening[];
  nowMs: number;
  /** End of the available data. */
  endMs: number;
  happeningsOf(member: string): readonly Happening[];
  happeningsIn(row: HeadRow): readonly Happening[];
  /** Returns the times of the member's latest reported status and latest probe. */
  heard(row: MemberRow): LastSeen;
  /** Returns the member's lane, extended to `endMs`. */
  laneOf(row: MemberRow): Lane;
  rowCount: number;
  /** Index 0 is the first cluster-wide row. Returns null if the index is out of range. */
  rowAt(index: number): Row | null;
};

const NONE: readonly Happening[] = [];

/**
 * Returns the cluster-wide rows to show. Notes are never filtered out. Alerts are rare, so their row appears
 * only when there are any.
 */
function headRowsOf(filter: TimelineFilter, { byRow }: Past): HeadRow[] {
  const events = (['members', 'roles', 'config', 'events'] as const).some((kind) => wants(filter, kind));
  const wanted: Readonly<Record<HeadRow, boolean>> = {
    verdict: wants(filter, 'verdict'),
    events,
    operations: wants(filter, 'operations'),
    warnings: wants(filter, 'warnings'),
    alerts: (byRow.get('alerts') ?? NONE).length > 0,
    notes: true,
  };
  return HEAD_ROWS.filter((row) => wanted[row]);
}

/** Builds the timeline data for the current time, with one row per name in the given order. */
export function sceneOf(
  names: readonly string[],
  past: Past,
  { view, verdict, nowMs }: Present,
  filter: TimelineFilter,
): TimelineData {
  const { snapshot } = view;
  const { live, toMs: knownToMs } = past;
  const endMs = live ? nowMs : knownToMs;
  const present = new Map(snapshot.members.map((member) => [member.server_name, member]));
  const rows = names.map((name): MemberRow => ({
    name,
    member: present.get(name) ?? null,
    lane: past.laneOf(name),
  }));
  const heard = ({ member }: MemberRow): LastSeen =>
    live && member !== null ? heardUntil(member, snapshot, nowMs) : { lxdMs: knownToMs, oursMs: knownToMs };
  const listMs = snapshot.parts.members.observedAtMs ?? snapshot.observedAtMs;
  const stale = snapshot.members.some((member) => lxdWord(member, snapshot, nowMs).stale);
  const untilMs = (lost: boolean): number => (live ? (lost ? listMs : nowMs) : knownToMs);
  const headRows = headRowsOf(filter, past);
  const lanes = new Map<MemberRow, Lane>();
  const blind = past.blind.map(({ fromMs, toMs, cause }) => ({
    fromMs,
    toMs: toMs ?? endMs,
    value: cause,
    open: toMs === null,
  }));
  return {
    rows,
    headRows,
    levels: endedAt(past.levels, 'unknown', untilMs(verdict.level === 'unknown'), endMs),
    leaders: endedAt(past.leaders, null, untilMs(stale), endMs),
    blind,
    gaps: blind.filter(({ value }) => sawNothing({ cause: value })),
    happenings: past.happenings,
    nowMs,
    endMs,
    happeningsOf: (name) => past.byMember.get(name) ?? NONE,
    happeningsIn: (row) => past.byRow.get(row) ?? NONE,
    heard,
    laneOf(row) {
      const lane = lanes.get(row) ?? endLane(row.lane, heard(row), endMs);
      lanes.set(row, lane);
      return lane;
    },
    rowCount: headRows.length + rows.length,
    rowAt(index) {
      const head = headRows[index];
      if (head !== undefined) return { kind: head };
      const member = rows[index - headRows.length];
      return member === undefined ? null : { kind: 'member', member };
    },
  };
}
