import { expect, it } from 'vitest';
import type { Severity } from '#core/wire/incident.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { StatusHistory } from '#core/wire/series.ts';
import { CLUSTER } from '../problems/kind.ts';
import { problemInterval } from '../testing/problem-intervals.ts';
import { confirmedPeriods, lookDuring, looksOf, totalOutagesIn } from './unreachable.ts';

const OUTAGE = problemInterval('unreachable', CLUSTER, 100, null, { level: 'unknown' });
const incident = (severity: Severity, startedAtMs = 100, endedAtMs: number | null = null) => ({
  severity,
  startedAtMs,
  endedAtMs,
});
const periodsOf = (
  problem: ProblemRecord,
  incidents = [incident('unknown')],
  gaps: StatusHistory['blind'] = [],
) => confirmedPeriods(totalOutagesIn([problem]), incidents, gaps);

it.each([CLUSTER, 'only'])('confirms the outage of %j by its incident', (subject) => {
  const outage = problemInterval('unreachable', subject, 100, 300, { level: 'unknown' });
  expect(periodsOf(outage)).toEqual([{ fromMs: 100, toMs: 300 }]);
});

it.each([
  ['no incident', []],
  ['an earlier incident', [incident('unknown', 0, 50)]],
  ['an incident that stayed Degraded', [incident('degraded', 0)]],
])('confirms no outage with %s', (_, incidents) => {
  expect(periodsOf(OUTAGE, incidents)).toEqual([]);
});

it.each([
  ['cut-off', 'critical'],
  ['not-trusted', 'unknown'],
] as const)('does not take %s for an outage', (code, level) => {
  expect(periodsOf(problemInterval(code, CLUSTER, 100, null, { level }))).toEqual([]);
});

it('omits the time in which Rollcall was stopped, but not that without a member list', () => {
  const gaps: StatusHistory['blind'] = [
    { fromMs: 100, toMs: 200, cause: 'unanswered' },
    { fromMs: 200, toMs: 500, cause: 'not-running' },
  ];
  expect(periodsOf(OUTAGE, undefined, gaps)).toEqual([
    { fromMs: 100, toMs: 200 },
    { fromMs: 500, toMs: null },
  ]);
});

it('changes the look of the level unknown only', () => {
  const levels: StatusHistory['levels'] = [
    { fromMs: 0, level: 'degraded' },
    { fromMs: 110, level: 'unknown' },
    { fromMs: 400, level: 'ok' },
  ];
  expect(
    looksOf(levels, [{ fromMs: 100, toMs: 300 }]).map(({ fromMs, look }) => `${fromMs} ${look}`),
  ).toEqual(['0 degraded', '110 unreachable', '300 unknown', '400 ok']);
});

it('changes the look of an incident only if it overlaps the outage', () => {
  const unreachable = [{ fromMs: 100, toMs: 300 }];
  expect(lookDuring('unknown', { fromMs: 100, toMs: null }, unreachable)).toBe('unreachable');
  expect(lookDuring('unknown', { fromMs: 400, toMs: null }, unreachable)).toBe('unknown');
});
