/** Condenses a member's status history into the pixels and the description of its 24-hour strip. */

import type { StatusShapeKind } from '~domain/members/member-status.ts';
import { underLastNames } from '~domain/members/renames.ts';
import { latestProblems } from '~domain/problems/record.ts';
import { formatDuration } from '~domain/text/duration.ts';
import type { StatusHistory } from '~wire/series.ts';
import {
  type LabelOf,
  type LaneStates,
  memberStates,
  problemsByMember,
} from '#web/core/components/lanes/lane-states.ts';
import { endLane, lanesOf } from '#web/core/components/lanes/member-lanes.ts';
import { type Bounds, type PixelSegment, toSegments, within } from '#web/lib/time/intervals.ts';

export const STRIP_PX = 96;

/** A pixel covers up to 15 minutes, so shorter outages and data gaps need a minimum width. */
const minWidthPx = (shape: StatusShapeKind | null): number => (shape === 'unknown' ? 1 : 2);

const LABELS: Partial<Record<StatusShapeKind, string>> = { offline: 'Down', evacuated: 'Evacuated' };
const labelOf: LabelOf = (_problem, shape) => LABELS[shape] ?? 'Degraded';

type Strip = { segments: ReadonlyMap<StatusShapeKind | null, readonly PixelSegment[]>; description: string };

/** The same states as in the member's lane of the timeline, up to the time at which the history was read. */
export function recordedStates(history: StatusHistory, member: string): LaneStates {
  const { toMs } = history;
  const lane = endLane(lanesOf(history)(member), { lxdMs: toMs, probeMs: toMs }, toMs);
  const problems = underLastNames(latestProblems(history), history.renames);
  return memberStates(lane, problemsByMember(problems)(member), toMs, labelOf);
}

/**
 * `current` is drawn at the right edge, because the history is refreshed less often than the row. Any other
 * time after the end of the history stays empty.
 */
export function stripOf(states: LaneStates, current: StatusShapeKind, bounds: Bounds): Strip {
  const shown = within(states, bounds);
  const durations = [...Map.groupBy(shown, ({ value }) => value.label)].map(([label, group]) => {
    const totalMs = group.reduce((sum, each) => sum + each.toMs - Math.max(each.fromMs, bounds.fromMs), 0);
    return `${label} for ${formatDuration(totalMs)}`;
  });
  const latest = { fromMs: bounds.toMs - 1, toMs: bounds.toMs, value: { shape: current, label: '' } };
  const drawn = current === 'unknown' ? shown : [...shown, latest];
  return {
    segments: toSegments(drawn, ({ shape }) => shape, minWidthPx, bounds, STRIP_PX),
    description: durations.length === 0 ? 'no data' : durations.join(', '),
  };
}
