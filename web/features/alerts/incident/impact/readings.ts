/** What each row says at the cursor. */

import { formatFigure } from '~domain/summary/lead-up-figures.ts';
import { intervalAt } from '#web/core/components/lanes/member-lanes.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import type { Plot, PlotLine } from './plots.ts';
import type { Course } from './useCourses.ts';

export type ChangeMark = { atMs: number; text: string };

const NO_DATA = 'No data';
/** The share of the axis within which the cursor is on a mark. */
const MARK_REACH = 0.008;

export const stateAt = ({ states }: Course, atMs: number): string =>
  intervalAt(states, atMs)?.value.label ?? '–';

export function figureAt({ samples }: PlotLine, unit: Plot['unit'], atMs: number): string {
  const sample = intervalAt(samples, atMs);
  return sample === null ? NO_DATA : formatFigure(sample.value, unit);
}

/** The nearest comes first. */
export function changesAt(changes: readonly ChangeMark[], { fromMs, toMs }: Bounds, atMs: number): string[] {
  const distanceOf = (change: ChangeMark): number => Math.abs(change.atMs - atMs);
  return changes
    .filter((each) => distanceOf(each) <= (toMs - fromMs) * MARK_REACH)
    .toSorted((a, b) => distanceOf(a) - distanceOf(b))
    .map(({ text }) => text);
}
