/**
 * Builds each member's timeline row (lane) from its reported statuses and probe results. An interval never
 * extends past its last observation.
 */

import {
  type StatusShapeKind,
  WAITING_LABEL,
  reportedStatusOf,
  probeStatusOf,
  shapeOf,
} from '~domain/members/member-status.ts';
import { unreachablePeriods } from '~domain/summary/unreachable.ts';
import type { Look } from '~domain/verdict/look.ts';
import type { StatusHistory, StatusSpan } from '~wire/series.ts';
import type { ClusterSnapshot, Member } from '~wire/snapshot.ts';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import {
  type Bounds,
  type ValueInterval,
  endedAt,
  indexAt,
  toIntervals,
  within,
} from '#web/lib/time/intervals.ts';

/** `unknown` means that Rollcall was not probing. `absent` means that the member was not in the cluster. */
export type LaneProbeState = StatusSpan['ours'] | 'slow' | 'waiting';
const probeStateOf = ({ ours: probe, slow, isWaiting }: StatusSpan): LaneProbeState =>
  isWaiting ? 'waiting' : slow ? 'slow' : probe;

/**
 * Marks a time when the member was not in the cluster. Other `LaneStatus` values are the reported status, or
 * null if it is unknown.
 */
export const ABSENT = Symbol('no member');
export type LaneStatus = string | null | typeof ABSENT;

export type Lane = {
  name: string;
  status: ValueInterval<LaneStatus>[];
  probe: ValueInterval<LaneProbeState>[];
  /** The confirmed outages of the whole cluster. */
  unreachable: readonly Bounds[];
};

/** Returns a lookup that builds each member's lane on first use and caches it. */
export function lanesOf(history: Pick<StatusHistory, 'members' | 'unreachable'>): (name: string) => Lane {
  const spans = new Map(Object.entries(history.members));
  const unreachable = unreachablePeriods(history);
  const cache = new Map<string, Lane>();
  return (name) => {
    const own = spans.get(name) ?? [];
    const lane: Lane = cache.get(name) ?? {
      name,
      status: toIntervals(own, ({ status, ours: probe }) => (probe === 'absent' ? ABSENT : status)),
      probe: toIntervals(own, probeStateOf),
      unreachable,
    };
    cache.set(name, lane);
    return lane;
  };
}

/** When the reported status and the probe result were last observed. */
type LastSeen = { lxdMs: number; probeMs: number };

/**
 * Returns the time up to which the reported status and the probe result are each known: `nowMs` if the value
 * is fresh, otherwise its last observation.
 */
export function lastSeen(member: Member, snapshot: ClusterSnapshot, nowMs: number): LastSeen {
  const { stale } = reportedStatusOf(member, snapshot, nowMs);
  const isProbeStale = probeStatusOf(member.probe, snapshot, nowMs).state === 'unknown';
  return {
    lxdMs: stale ? (snapshot.parts.members.observedAtMs ?? 0) : nowMs,
    probeMs: isProbeStale ? (member.probe.observedAtMs ?? 0) : nowMs,
  };
}

/**
 * Ends a member's timeline row at `endMs`. The reported status and the probe result become unknown after
 * their last observation, unless the member has left the cluster.
 */
export function endLane(lane: Lane, { lxdMs, probeMs }: LastSeen, endMs: number): Lane {
  const { status, probe } = lane;
  const left = status.at(-1)?.value === ABSENT;
  return {
    ...lane,
    status: endedAt(status, null, left ? endMs : lxdMs, endMs),
    probe: endedAt(probe, 'unknown', left ? endMs : probeMs, endMs),
  };
}

export const statusKind = (status: LaneStatus): StatusShapeKind | null =>
  status === ABSENT ? null : statusShape(status);
export const statusShape = (status: LaneStatus): StatusShapeKind =>
  typeof status === 'string' ? shapeOf(status) : 'unknown';
export function laneStatusLabel(status: LaneStatus): string {
  if (status === ABSENT) return 'not a member';
  return status ?? 'status unknown';
}
export const levelShape = (look: Look): StatusShapeKind => LEVEL_STYLES[look].shape;

const PROBE_SHAPES: Readonly<Record<LaneProbeState, StatusShapeKind>> = {
  answering: 'online',
  slow: 'attention',
  waiting: 'attention',
  silent: 'offline',
  wrong: 'attention',
  pending: 'unknown',
  unknown: 'unknown',
  absent: 'unknown',
};
export const laneProbeShape = (probe: LaneProbeState): StatusShapeKind => PROBE_SHAPES[probe];

const PROBE_LABELS: Readonly<Record<LaneProbeState, string>> = {
  answering: 'reachable',
  slow: 'reachable, slow',
  waiting: WAITING_LABEL,
  silent: 'unreachable',
  wrong: 'unexpected response',
  pending: 'not probed yet',
  unknown: 'not probed',
  absent: 'not a member',
};
export const laneProbeLabel = (probe: LaneProbeState): string => PROBE_LABELS[probe];

export const intervalAt = <S extends Bounds>(stretches: readonly S[], atMs: number): S | null =>
  stretches[indexAt(stretches, atMs)] ?? null;

/** The periods in which the member waited for the others to be upgraded. */
export const waitsOf = ({ probe }: Lane): Bounds[] => probe.filter(({ value }) => value === 'waiting');

/** The periods in which the member's own probe failed during a confirmed outage of the whole cluster. */
export const silencesOf = ({ probe, unreachable }: Lane): Bounds[] =>
  unreachable.flatMap((outage) =>
    within(probe, outage)
      .filter(({ value }) => value === 'silent')
      .map(({ fromMs, toMs }) => ({
        fromMs: Math.max(fromMs, outage.fromMs),
        toMs: Math.min(toMs, outage.toMs),
      })),
  );

/** Whether the member was in the cluster at any time within `bounds`. */
export const wasMember = ({ status }: Lane, bounds: Bounds): boolean =>
  within(status, bounds).some(({ value }) => value !== ABSENT);
