import { expect, it } from 'vitest';
import { CLUSTER } from '../../domain/problems/kind.ts';
import { problemInterval } from '../../domain/testing/problem-intervals.ts';
import type { AffectedInstance } from '../../wire/review.ts';
import { lanesOf } from './lanes.ts';

const OUTAGE = problemInterval('offline', 'node-2', 0, 50);
const DB: AffectedInstance = { project: 'default', name: 'db', member: 'node-2', effect: 'unknown' };

const chart = (sources: Partial<Parameters<typeof lanesOf>[0]>): string[] =>
  lanesOf({ problems: [OUTAGE], records: [], instances: [], gaps: [], nowMs: 100, ...sources }).map(
    ({ subject, bars }) =>
      [
        subject.name ?? 'cluster',
        ...bars.map(({ state, fromMs, toMs }) => `${state} ${fromMs}-${toMs ?? ''}`),
      ].join(', '),
  );

it('lists the cluster first, and instances below their member', () => {
  const problems = [
    OUTAGE,
    problemInterval('offline', 'node-3', 10, null),
    problemInterval('quorum-lost', CLUSTER, 10, 50, { level: 'critical' }),
  ];
  expect(chart({ problems, instances: [DB] })).toEqual([
    'cluster, down 10-50',
    'node-2, down 0-50',
    'db, unknown 0-50',
    'node-3, down 10-',
  ]);
});

it.each([
  ['keptRunning', 'db'],
  ['restarted', 'db, down 0-50, unknown 50-70'],
  ['healed', 'db, down 0-30'],
] as const)('draws an instance with the outcome %s', (outcome, lane) => {
  const records = [problemInterval('workload-down', 'node-2', 0, 70, { params: { healedAfterMs: 30 } })];
  expect(chart({ records, instances: [{ ...DB, outcome }] })[1]).toBe(lane);
});

it('draws each occurrence of a flapping problem', () => {
  const records = [problemInterval('offline', 'node-2', 0, 10), problemInterval('offline', 'node-2', 40, 50)];
  expect(chart({ records })).toEqual(['node-2, down 0-10, down 40-50']);
});

it('draws data gaps and an unobserved end as unknown', () => {
  const end = { afterMs: 40, atMs: 50, outcome: 'recovered' } as const;
  expect(chart({ problems: [{ ...OUTAGE, end }], gaps: [{ fromMs: 10, toMs: 20 }] })).toEqual([
    'node-2, down 0-10, unknown 10-20, down 20-40, unknown 40-50',
  ]);
});
