/** Measures how long a false OK or a silence lasted, and decides whether that is harmful. */

import type { Lapse, RunLog, Violation } from '../checker.ts';
import { harmOf } from './harm.ts';
import type { Frame } from './observability.ts';
import { type Span, during } from './spans.ts';
import { TICK_MS } from './tolerances.ts';
import type { View } from './views.ts';

const HARMFUL_MS = 60_000;

/** `misled` has the frames in which the user was misled. They need not be consecutive, and can repeat. */
export function lapseOf(
  misled: readonly Frame[],
  frames: readonly Frame[],
  { repairStartedAtMs }: Pick<RunLog, 'repairStartedAtMs'>,
): Lapse {
  const distinct = new Set(misled);
  const ends = [frames.findLast(({ atMs }) => atMs <= repairStartedAtMs), frames.at(-1)];
  return {
    durationMs: distinct.size * TICK_MS,
    lastsUntilRepair: ends.some((frame) => frame !== undefined && distinct.has(frame)),
  };
}

/** Returns the frames of the span that precede the first one in which the user has been told. */
export function untilTold(frames: readonly Frame[], span: Span, isTold: (atMs: number) => boolean): Frame[] {
  const due = during(frames, span);
  const index = due.findIndex(({ atMs }) => isTold(atMs));
  return index === -1 ? due : due.slice(0, index);
}

export const framesShowing = (frames: readonly Frame[], views: readonly View[]): Frame[] =>
  frames.filter(({ view }) => view !== null && views.includes(view));

/** Class (a) is harmful unless a measurement shows that it was short. */
export const isHarmful = ({ kind, lapse }: Violation): boolean =>
  lapse === undefined ? harmOf(kind) === 'a' : lapse.lastsUntilRepair || lapse.durationMs > HARMFUL_MS;
