import { expect, it } from 'vitest';
import { termsOf } from '~domain/members/terms.ts';
import { CLUSTER } from '~domain/problems/kind.ts';
import { problemInterval } from '~domain/testing/problem-intervals.ts';
import { statusHistoryOf } from '~domain/testing/status-history.ts';
import type { InstanceSpans, OmittedOutage } from '~wire/instance-history.ts';
import { type InstanceTotals, instanceTotalsOf } from './instance-totals.ts';
import type { SubjectLane } from './lanes/subject-lanes.ts';
import { countIncidents, describeImpact, headlineTimesOf } from './range-headline.ts';

const impactOf = (
  totals: Parameters<typeof describeImpact>[0],
  times: Parameters<typeof describeImpact>[1],
): string => describeImpact(totals, times, termsOf(false));

const BOUNDS = { fromMs: 100_000, toMs: 200_000 };

const timesOf = (unknown: number, critical = 0, unrecordedMs = 0) => ({
  levels: { ok: 0, degraded: 0, critical, unknown },
  unrecordedMs,
  unreachableMs: 0,
  cutOffMs: 0,
});

const totalsOf = (lanes: SubjectLane[], omitted: InstanceSpans['omittedOutages'] = []): InstanceTotals =>
  instanceTotalsOf(lanes, omitted, BOUNDS);

const downFor = (minMs: number, maxMs: number, name = `db-${minMs}`): SubjectLane => ({
  key: '',
  name,
  subject: { kind: 'instance', name: 'db', member: 'a' },
  states: [],
  downtime: { minMs, maxMs },
  events: [],
});

it('counts the incidents that overlap the range, and claims no total for a list that was cut off', () => {
  const incidents = [
    { startedAtMs: 0, endedAtMs: 90_000 },
    { startedAtMs: 0, endedAtMs: null },
  ];
  expect(countIncidents(incidents, true, BOUNDS)).toBe('1 incident');
  expect(countIncidents(incidents, false, BOUNDS)).toBe('At least 1 incident');
  expect(countIncidents([], true, BOUNDS)).toBe('No incidents');
  expect(countIncidents([], false, BOUNDS)).toBe('Incidents');
});

it('keeps the bounds of the longest downtime, and states a gap of a minute or more', () => {
  const lanes = [downFor(30_000, 30_000), downFor(2000, 47_000), downFor(0, 0)];
  expect(impactOf(totalsOf(lanes), timesOf(60_000))).toBe(
    "2 instances were down, the longest for 30 s to 47 s in total. The cluster's status is unknown for 1 min.",
  );
  expect(impactOf(totalsOf([]), timesOf(59_000))).toBe('');
});

it('counts a lost instance as lost, and not as down', () => {
  const lanes = [{ ...downFor(41_000, 41_000), isLost: true }, downFor(30_000, 30_000)];
  expect(impactOf(totalsOf(lanes), timesOf(0))).toBe('1 instance was lost. 1 instance was down for 30 s.');
});

it('gives the critical time as a lower bound if data is missing', () => {
  expect(impactOf(totalsOf([]), timesOf(0, 30_000))).toBe('The cluster was critical for 30 s.');
  expect(impactOf(totalsOf([]), timesOf(200, 30_000))).toBe('The cluster was critical for at least 30 s.');
  expect(impactOf(totalsOf([]), timesOf(0, 30_000, 120_000))).toBe(
    'The cluster was critical for at least 30 s. There is no data for 2 min.',
  );
});

it('does not repeat the time without contact as unknown', () => {
  const cutOff = "Rollcall's host could not reach the cluster for 2 min.";
  expect(impactOf(totalsOf([]), { ...timesOf(125_000), cutOffMs: 120_000 })).toBe(cutOff);
  expect(impactOf(totalsOf([]), { ...timesOf(180_000), cutOffMs: 120_000 })).toBe(
    `${cutOff} The cluster's status is unknown for 1 min.`,
  );
});

it.each([
  ['cut-off', "Rollcall's host could not reach the cluster for 48 s."],
  ['quorum-lost', 'The cluster was critical for 48 s.'],
] as const)('explains a lane that is critical because of %s', (code, sentence) => {
  const history = statusHistoryOf({
    nowMs: 300_000,
    toMs: 300_000,
    levels: [{ fromMs: 0, level: 'ok' }],
    problems: [problemInterval(code, CLUSTER, 90_000, 148_000, { level: 'critical' })],
  });
  expect(impactOf(totalsOf([]), headlineTimesOf(history, BOUNDS))).toBe(sentence);
});

it.each<[OmittedOutage['kind'], number, string]>([
  ['down', 150_000, '326 instances were down, the longest for 50 s in total.'],
  ['down', 90_000, '100 instances were down, the longest for 30 s in total.'],
  ['unknown', 150_000, 'At least 100 instances were down, the longest for 30 s in total.'],
  ['lost', 150_000, '226 instances were lost. 100 instances were down, the longest for 30 s in total.'],
])('accounts for 226 instances without a lane that were %s until %i', (kind, endedAtMs, expected) => {
  const lanes = Array.from({ length: 100 }, (_, index) => downFor(30_000, 30_000, `db-${index}`));
  const outages = [{ kind, startedAtMs: 80_000, witnessed: true, endedAtMs }];
  const omitted = Array.from({ length: 226 }, (_, index) => ({
    project: 'shop',
    name: `web-${index}`,
    outages,
  }));
  expect(impactOf(totalsOf(lanes, omitted), timesOf(0))).toBe(expected);
});

it('does not repeat a confirmed outage as unknown', () => {
  expect(impactOf(totalsOf([]), { ...timesOf(120_000), unreachableMs: 120_000 })).toBe(
    'The cluster was unreachable for 2 min.',
  );
});

it('calls a standalone server a server', () => {
  const times = { ...timesOf(300_000, 30_000), unreachableMs: 120_000, cutOffMs: 60_000 };
  const text = describeImpact(totalsOf([]), times, termsOf(true));
  expect(text.match(/server|cluster/g)).toEqual(['server', 'server', 'server', 'server']);
});
