/** Reduces the recorded problems of a subject to one state at a time. */

import { namesHiddenBy } from '~domain/database/cut-off.ts';
import type { StatusShapeKind } from '~domain/members/member-status.ts';
import { endOf, isRetrospective, knownUntil, isMemberOutage } from '~domain/problems/record.ts';
import type { ProblemRecord } from '~wire/problem.ts';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import { type Bounds, type ValueInterval, indexAt } from '#web/lib/time/intervals.ts';
import {
  type Lane,
  type LaneStatus,
  intervalAt,
  laneStatusLabel,
  silencesOf,
  statusKind,
} from './member-lanes.ts';

/** A state without a shape is not drawn. */
type LaneState = { shape: StatusShapeKind | null; label: string };
export type LaneStates = readonly ValueInterval<LaneState>[];
type Span = ValueInterval<LaneState> & {
  holdsInGaps?: boolean;
  /** The state says that the member is back, so it does not apply while the member's status is unknown. */
  needsStatus?: boolean;
};

export const statusState = (status: LaneStatus): LaneState => ({
  shape: statusKind(status),
  label: laneStatusLabel(status),
});

const UNKNOWN = statusState(null);
const WAITING: LaneState = { shape: 'attention', label: 'Waiting' };
const UNREACHABLE: LaneState = {
  shape: LEVEL_STYLES.unreachable.shape,
  label: LEVEL_STYLES.unreachable.label,
};
const WORST_FIRST: readonly LaneState['shape'][] = ['offline', 'attention', 'evacuated', 'unknown'];
const rankOf = ({ value }: Span): number => WORST_FIRST.indexOf(value.shape);

function shapeOf(problem: ProblemRecord): LaneState['shape'] {
  const { code, level, planned, subject } = problem;
  if (planned) return 'evacuated';
  // Every member is checked after failed probes, so that phase alone proves no outage.
  if (code === 'checking-resources' || level === 'unknown') return 'unknown';
  if (level === 'notice') return code === 'slow' || subject.kind === 'instance' ? 'attention' : null;
  const isDown = isRetrospective(problem) || (isMemberOutage(problem) && code !== 'wrong-answer');
  return isDown || level === 'critical' ? 'offline' : 'attention';
}

/** The overview passes its own, because the labels of all kinds of problem would add 25 kB to its scripts. */
export type LabelOf = (problem: ProblemRecord, shape: StatusShapeKind) => string;

function spansOf(problem: ProblemRecord, labelOf: LabelOf): Span[] {
  if (problem.code === 'cut-off')
    return [{ fromMs: problem.since.atMs, toMs: endOf(problem), value: UNKNOWN }];
  const shape = shapeOf(problem);
  if (shape === null) return [];
  const label = labelOf(problem, shape);
  const fromMs = problem.since.atMs;
  // A problem of unknown duration still gets a mark.
  const toMs = Math.max(fromMs + 1, knownUntil(problem, Infinity));
  const isRecovering = problem.state === 'recovering' && problem.end === undefined && !problem.planned;
  return [
    {
      fromMs,
      toMs,
      value: { shape, label },
      holdsInGaps: isRetrospective(problem),
      needsStatus: problem.code === 'workload-down',
    },
    {
      fromMs: toMs,
      toMs: endOf(problem),
      value: isRecovering ? { shape: 'attention', label: 'Recovering' } : UNKNOWN,
    },
  ];
}

/** `baseAt` returns the state without problems, or null if nothing was observed. It changes only at `edges`. */
function flatten(
  problems: readonly ProblemRecord[],
  edges: readonly Bounds[],
  baseAt: (atMs: number) => LaneState | null,
  range: Bounds,
  labelOf: LabelOf,
): LaneStates {
  const spans = problems.flatMap((each) => spansOf(each, labelOf));
  const starting = Map.groupBy(spans, ({ fromMs }) => fromMs);
  const times = [...new Set([range, ...edges, ...spans].flatMap(({ fromMs, toMs }) => [fromMs, toMs]))];
  const states: ValueInterval<LaneState>[] = [];
  let active: Span[] = [];
  for (const atMs of times.toSorted((a, b) => a - b)) {
    active = [...active, ...(starting.get(atMs) ?? [])]
      .filter(({ toMs }) => toMs > atMs)
      .toSorted((a, b) => rankOf(a) - rankOf(b));
    if (atMs < range.fromMs || atMs >= range.toMs) continue;
    const base = baseAt(atMs);
    // The outage that began with a member's restart can still be open while it waits.
    const overridesProblems = base === WAITING || base === UNREACHABLE;
    const applies = ({ holdsInGaps = false, needsStatus = false }: Span): boolean =>
      base === null ? holdsInGaps : !(needsStatus && base.shape === 'unknown');
    const worst = overridesProblems ? undefined : active.find(applies);
    const value = worst?.value ?? base ?? UNKNOWN;
    const last = states.at(-1);
    if (last?.value.label === value.label && last.value.shape === value.shape) continue;
    if (last !== undefined) last.toMs = atMs;
    states.push({ fromMs: atMs, toMs: range.toMs, value });
  }
  return states;
}

/** Returns a lookup of the problems that decide a member's state. */
export function problemsByMember(problems: readonly ProblemRecord[]): (name: string) => ProblemRecord[] {
  const own = Map.groupBy(problems, ({ subject }) => (subject.kind === 'member' ? subject.name : null));
  const cutOffs = problems.filter(({ code }) => code === 'cut-off');
  return (name) => [
    ...(own.get(name) ?? []),
    ...cutOffs.filter((each) => namesHiddenBy(each).includes(name)),
  ];
}

export function memberStates(
  lane: Lane,
  problems: readonly ProblemRecord[],
  toMs: number,
  labelOf: LabelOf,
): LaneStates {
  const { status, probe: probes } = lane;
  const silences = silencesOf(lane);
  const baseAt = (atMs: number): LaneState | null => {
    if (indexAt(silences, atMs) >= 0) return UNREACHABLE;
    const reported = intervalAt(status, atMs)?.value ?? null;
    const probe = intervalAt(probes, atMs)?.value ?? 'unknown';
    if (probe === 'waiting') return WAITING;
    if (reported === null && probe === 'unknown') return null;
    if (reported !== 'Offline') return statusState(reported);
    // Only a problem marks a member as down. The status lags behind a recovery until the next heartbeat.
    return probe === 'answering' ? { shape: 'online', label: 'Reachable' } : UNKNOWN;
  };
  return flatten(
    problems,
    [...status, ...probes, ...silences],
    baseAt,
    { fromMs: status[0]?.fromMs ?? toMs, toMs },
    labelOf,
  );
}

/** For pools, networks and instances that were not down. Their lanes are blank between problems. */
export function resourceStates(
  problems: readonly ProblemRecord[],
  unobserved: readonly Bounds[],
  range: Bounds,
  labelOf: LabelOf,
): LaneStates {
  const blank = { shape: null, label: 'No problem recorded' };
  return flatten(
    problems,
    unobserved,
    (atMs) => (indexAt(unobserved, atMs) < 0 ? blank : null),
    range,
    labelOf,
  );
}
