import { expect, it } from 'vitest';
import type { ClusterSummary } from '~wire/api.ts';
import type { ProblemSummary } from '~wire/briefing.ts';
import type { Level } from '~wire/verdict.ts';
import { problemOf, summaryOf } from '../testing/summaries.ts';
import { type ChimeState, chimeFor } from './chime-for.ts';

/** One cluster's level, several clusters, or null for a page without fresh data. */
type Shown = Level | readonly ClusterSummary[] | null;

/** Returns the chime played for each step of a timed sequence. */
function hear(...steps: readonly (readonly [second: number, shown: Shown])[]) {
  let heard: ChimeState | null = null;
  return steps.map(([second, shown]) => {
    const step = chimeFor(
      heard,
      typeof shown === 'string' ? [summaryOf('prod', shown)] : shown,
      second * 1000,
    );
    heard = step.state;
    return step.chime;
  });
}

const withProblems = (name: string, level: Level, ...problems: ProblemSummary[]): ClusterSummary => ({
  ...summaryOf(name, level),
  problems,
});

it('plays no chime on page load or while nothing changes', () => {
  expect(hear([0, 'critical'], [1, 'critical'], [60, 'critical'])).toEqual([null, null, null]);
  expect(hear([0, null], [20, 'degraded'])).toEqual([null, null]);
});

it('plays different chimes for worse, better and no fresh data', () => {
  expect(hear([0, 'ok'], [1, 'degraded'], [20, 'critical'], [40, null], [60, 'ok'])).toEqual([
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

it('plays "better" when data returns, unless there is a new problem', () => {
  expect(hear([0, 'ok'], [20, null], [40, 'degraded'])).toEqual([null, 'unknown', 'worse']);
  expect(hear([0, 'critical'], [20, null], [40, 'critical'])).toEqual([null, 'unknown', 'better']);
});

it('plays "unknown" for a cluster without data, whose problems are no news when they reappear', () => {
  expect(hear([0, 'degraded'], [20, 'unknown'], [30, 'unknown'], [40, 'degraded'])).toEqual([
    null,
    'unknown',
    null,
    'better',
  ]);
});

it('chimes for a new problem while a worse one is open in another cluster', () => {
  const edge = withProblems(
    'edge',
    'unknown',
    problemOf('unreachable', 'unknown', { outage: 'unreachable' }),
  );
  expect(
    hear(
      [0, [edge, summaryOf('prod', 'ok')]],
      [20, [edge, summaryOf('prod', 'degraded')]],
      [40, [edge, summaryOf('prod', 'ok')]],
    ),
  ).toEqual([null, 'worse', 'better']);
});

it('chimes for a second problem in a cluster, but not for an acknowledgment', () => {
  const known = problemOf('node-1', 'degraded', { handling: 'acknowledged' });
  expect(
    hear(
      [0, [withProblems('prod', 'degraded', problemOf('node-1', 'degraded'))]],
      [20, [withProblems('prod', 'degraded', known)]],
      [40, [withProblems('prod', 'degraded', problemOf('node-2', 'degraded'), known)]],
    ),
  ).toEqual([null, null, 'worse']);
});
