import { expect, it } from 'vitest';
import { INSTANCE_PROBLEM_PHASES as PHASES, RESOURCE_PHASES } from './problem-changes.ts';
import { problemPeriods } from './problem-periods.ts';
import { change } from './testing/history.ts';

const pool = (atMs: number, after: string, member = 'node-1') =>
  change(atMs, { kind: 'pool', member, before: 'data', after });
const instance = (atMs: number, after: string, member = 'node-1') =>
  change(atMs, { kind: 'instance-problem', member, before: 'db-1', after });
const spans = (...changes: ReturnType<typeof change>[]) =>
  problemPeriods(changes, 100, 200).map(({ fromMs, toMs }) => [fromMs, toMs]);

it('pairs the changes of a pool separately for each member', () => {
  expect(
    spans(
      pool(110, RESOURCE_PHASES.started),
      pool(120, RESOURCE_PHASES.started, 'node-2'),
      pool(130, RESOURCE_PHASES.ended),
    ),
  ).toEqual([
    [110, 130],
    [120, null],
  ]);
});

it('reports an end whose start is not in the history', () => {
  expect(spans(pool(130, RESOURCE_PHASES.ended))).toEqual([[null, 130]]);
});

it('omits periods outside the range, and ends after it', () => {
  expect(
    spans(
      pool(10, RESOURCE_PHASES.started),
      pool(20, RESOURCE_PHASES.ended),
      pool(90, RESOURCE_PHASES.started),
      pool(250, RESOURCE_PHASES.ended),
    ),
  ).toEqual([[90, null]]);
});

it('ends an instance problem when another one starts, even on another member', () => {
  expect(
    spans(
      instance(110, PHASES.stopped),
      instance(120, PHASES['restart-loop']),
      instance(150, PHASES.ended, 'node-2'),
    ),
  ).toEqual([
    [110, 120],
    [120, 150],
  ]);
});

it('does not rule out a request if the stop was not observed', () => {
  const [period] = problemPeriods([{ ...instance(110, PHASES.stopped), sinceMs: 50 }], 100, 200);
  expect(period).toMatchObject({ text: expect.stringContaining('no observed request'), witnessed: false });
});
