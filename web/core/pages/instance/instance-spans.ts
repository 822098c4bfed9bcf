/** Derives the placements and the deletion time of an instance from its spans. */

import type { InstanceSpan } from '~wire/instance-history.ts';

export type Placement = { member: string; fromMs: number; toMs: number; runningMs: number };

/** Returns the periods on each member, oldest first. Each starts and ends with an observation. */
export function placementsOf(spans: readonly InstanceSpan[]): Placement[] {
  const placements: Placement[] = [];
  let current: Placement | null = null;
  for (const span of spans) {
    const { state, member, fromMs, toMs } = span;
    if (state === 'absent') current = null;
    if (state !== 'observed' || member === null) continue;
    if (current === null || current.member !== member) {
      current = { member, fromMs, toMs, runningMs: 0 };
      placements.push(current);
    }
    current.toMs = toMs;
    if (span.condition === 'up') current.runningMs += toMs - fromMs;
  }
  return placements;
}

/** Returns the last span in which the instance was observed. */
export const lastObserved = (spans: readonly InstanceSpan[]): InstanceSpan | undefined =>
  spans.findLast(({ state }) => state === 'observed');
