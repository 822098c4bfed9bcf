import { expect, it } from 'vitest';
import type { Level } from '~wire/verdict.ts';
import { type ChimeState, chimeFor } from './chime-for.ts';

/** Returns the chime played for each level in a timed sequence. */
function hear(...levels: readonly (readonly [second: number, level: Level])[]) {
  let heard: ChimeState | null = null;
  return levels.map(([second, level]) => {
    const step = chimeFor(heard, level, second * 1000);
    heard = step.state;
    return step.chime;
  });
}

it('plays no chime on page load or while the level is unchanged', () => {
  expect(hear([0, 'critical'], [1, 'critical'], [60, 'critical'])).toEqual([null, null, null]);
});

it('plays different chimes for worse, better and unknown', () => {
  expect(hear([0, 'ok'], [1, 'degraded'], [20, 'critical'], [40, 'unknown'], [60, 'ok'])).toEqual([
    null,
    'worse',
    'worse',
    'unknown',
    'better',
  ]);
});

it('plays at most one chime per 10 s, for the net change', () => {
  expect(hear([0, 'ok'], [1, 'degraded'], [3, 'critical'], [10, 'critical'], [11, 'critical'])).toEqual([
    null,
    'worse',
    null,
    null,
    'worse',
  ]);
  expect(hear([0, 'ok'], [1, 'degraded'], [3, 'critical'], [5, 'degraded'], [30, 'degraded'])).toEqual([
    null,
    'worse',
    null,
    null,
    null,
  ]);
});

it('plays "better" when data returns, unless the level is worse than before', () => {
  expect(hear([0, 'ok'], [20, 'unknown'], [40, 'degraded'])).toEqual([null, 'unknown', 'worse']);
  expect(hear([0, 'critical'], [20, 'unknown'], [40, 'critical'])).toEqual([null, 'unknown', 'better']);
  expect(hear([0, 'unknown'], [20, 'degraded'])).toEqual([null, 'better']);
});
