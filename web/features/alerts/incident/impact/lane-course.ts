/** The states of an incident's lanes over the whole axis, and the moments that their names link to. */

import type { StatusShapeKind } from '~domain/members/member-status.ts';
import { subjectKey } from '~domain/summary/lead-up.ts';
import type { Incident, ProblemSubject } from '~wire/incident.ts';
import type { ReviewBar, ReviewLane, ReviewResponse } from '~wire/review.ts';
import type { LaneStates } from '#web/core/components/lanes/lane-states.ts';
import { intervalAt } from '#web/core/components/lanes/member-lanes.ts';
import type { At } from '#web/core/url/at.tsx';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';

export const SHAPE_LABELS: Readonly<Record<StatusShapeKind, string>> = {
  online: 'Up',
  offline: 'Down',
  attention: 'Degraded',
  evacuated: 'Planned',
  unknown: 'Unknown',
};
const SHAPES = { down: 'offline', degraded: 'attention', unknown: 'unknown' } as const;
const UNOBSERVED = { shape: null, label: 'Not observed' };
const WORST_FIRST: readonly ReviewBar['state'][] = ['down', 'degraded', 'unknown'];

/** Ends the open bars at `endMs`. Of two bars with the same state, the longer comes first. */
const worstFirst = (bars: readonly ReviewBar[], endMs: number): (ReviewBar & Bounds)[] =>
  bars
    .map((bar) => ({ ...bar, toMs: bar.toMs ?? endMs }))
    .toSorted(
      (a, b) =>
        WORST_FIRST.indexOf(a.state) - WORST_FIRST.indexOf(b.state) ||
        b.toMs - b.fromMs - (a.toMs - a.fromMs),
    );

/**
 * Lays the incident's bars over the recorded states. Time that neither covers has no state. `unreachable` is
 * the time in which the subject did not respond during an outage of the whole cluster.
 */
export function courseOf(
  bars: readonly ReviewBar[],
  recorded: LaneStates,
  endMs: number,
  unreachable: readonly Bounds[] = [],
): LaneStates {
  const sorted = worstFirst(bars, endMs);
  const edges = [
    ...new Set([...sorted, ...recorded, ...unreachable].flatMap(({ fromMs, toMs }) => [fromMs, toMs])),
  ].toSorted((a, b) => a - b);
  return edges.flatMap((fromMs, index) => {
    const bar = sorted.find((each) => each.fromMs <= fromMs && fromMs < each.toMs);
    const shape = bar && SHAPES[bar.state];
    const state = intervalAt(recorded, fromMs)?.value;
    const toMs = edges[index + 1];
    // The review can know that an unobserved instance kept running, but not of one that was down next.
    const isDownNext = toMs !== undefined && intervalAt(recorded, toMs)?.value.shape === 'offline';
    const around = state?.shape === 'unknown' && !isDownNext ? UNOBSERVED : state;
    const own = shape ? { shape, label: SHAPE_LABELS[shape] } : around;
    const isUnreachable = unreachable.some((each) => each.fromMs <= fromMs && fromMs < each.toMs);
    const value = isUnreachable && own?.shape === 'unknown' ? LEVEL_STYLES.unreachable : own;
    return value === undefined || toMs === undefined ? [] : { fromMs, toMs, value };
  });
}

/** Returns a time at which the subject's page shows what its lane says. */
export function momentOf(
  { subject, bars, outage }: ReviewLane,
  { problems, endedAtMs }: Pick<Incident, 'problems' | 'endedAtMs'>,
  { log = [], moments }: Pick<ReviewResponse, 'log' | 'moments'>,
): At {
  if (endedAtMs === null) return 'live';
  const [bar] = worstFirst(bars, endedAtMs);
  // That an instance kept running is known only after its member's return.
  if (bar === undefined) return Math.ceil(moments?.afterAtMs ?? endedAtMs);
  const detectionOf = (wanted: ProblemSubject): number | undefined => {
    const keys = new Set(
      problems.flatMap((each) => (subjectKey(each.subject) === subjectKey(wanted) ? each.key : [])),
    );
    return log
      .filter(({ level, atMs }) => level !== null && level !== 'ok' && atMs < bar.toMs)
      .findLast((entry) => entry.problems.some((key) => keys.has(key)))?.visibleAtMs;
  };
  // That an instance went down with its host is known only once it has started again. Its page then lists the outage.
  const isKnownAfterward =
    subject.kind === 'instance' && typeof outage === 'string' && detectionOf(subject) === undefined;
  if (isKnownAfterward) return Math.ceil(moments?.afterAtMs ?? endedAtMs);
  const { member } = subject;
  const detectedMs =
    detectionOf(subject) ?? detectionOf({ kind: 'member', name: member, member }) ?? bar.fromMs;
  // A bar is backdated to the first evidence, so the pages do not show its beginning.
  const middleMs = Math.max(detectedMs, (bar.fromMs + bar.toMs) / 2);
  // Until the incident's worst moment, Rollcall may have been unable to tell which side had failed.
  const worstMs = moments?.duringAtMs ?? middleMs;
  return Math.ceil(worstMs < bar.toMs ? Math.max(middleMs, worstMs) : middleMs);
}

/** More lanes would push the log off a laptop's screen. */
const MAX_LANES = 9;

/** Returns the lanes of the collapsed list. The members take turns, so that each shows its worst instances. */
export function previewOf<Lane extends ReviewLane>(lanes: readonly Lane[]): readonly Lane[] {
  // The button that expands the list is as high as a lane.
  if (lanes.length <= MAX_LANES + 1) return lanes;
  const hosted = Map.groupBy(
    lanes.filter(({ subject }) => subject.kind === 'instance'),
    ({ subject }) => subject.member,
  );
  const turns = new Map([...hosted.values()].flatMap((own) => own.map((lane, index) => [lane, index + 1])));
  const first = lanes
    .toSorted(
      (a, b) =>
        Number(a.bars.length === 0) - Number(b.bars.length === 0) ||
        (turns.get(a) ?? 0) - (turns.get(b) ?? 0),
    )
    .slice(0, MAX_LANES);
  return lanes.filter((lane) => first.includes(lane));
}
