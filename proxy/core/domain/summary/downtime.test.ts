import { expect, it } from 'vitest';
import type { InstanceSpan } from '#core/wire/instance-history.ts';
import { problemInterval } from '../testing/problem-intervals.ts';
import { formatDowntime, instanceDowntime, memberDowntime } from './downtime.ts';

const seconds = (from: number, to: number) => ({ fromMs: from * 1000, toMs: to * 1000 });

const downtime = { startedAfterMs: 5000, startedAtMs: 50_000, witnessed: false, endedAtMs: 54_000 };
const SPANS: InstanceSpan[] = [
  { ...seconds(5, 50), state: 'unknown', status: null, condition: 'unknown', member: 'a' },
  { ...seconds(50, 54), state: 'observed', status: 'Stopped', condition: 'down', member: 'a', downtime },
  { ...seconds(54, 100), state: 'observed', status: 'Running', condition: 'up', member: 'a' },
];

it.each([
  [0, 100, '4 s to 49 s'],
  [0, 52, '2 s to 47 s'],
  [60, 100, ''],
])('gives an instance that stopped unseen, from %i s to %i s, the downtime "%s"', (from, to, expected) => {
  expect(formatDowntime(instanceDowntime(SPANS, seconds(from, to)))).toBe(expected);
});

it('counts only the time within the range, and does not assume that an outage lasted through a data gap', () => {
  const own = [problemInterval('offline', 'a', 10_000, 60_000)];
  expect(formatDowntime(memberDowntime(own, [], seconds(30, 100)))).toBe('30 s');
  expect(formatDowntime(memberDowntime(own, [seconds(20, 50)], seconds(0, 100)))).toBe('20 s to 50 s');
});

it('counts the wait for an upgrade once, whether or not an outage overlaps it', () => {
  const [range, waits] = [seconds(0, 100), [seconds(20, 60)]];
  expect(formatDowntime(memberDowntime([], [], range, waits))).toBe('40 s');
  const own = [problemInterval('silent', 'a', 20_000, 30_000)];
  expect(formatDowntime(memberDowntime(own, [], range, waits))).toBe('40 s');
});

it('does not assume that the wait for an upgrade lasted through a data gap', () => {
  const waits = [seconds(10, 20), seconds(50, 60)];
  expect(formatDowntime(memberDowntime([], [seconds(20, 50)], seconds(0, 100), waits))).toBe('20 s to 50 s');
});

it('counts an outage once if it was unobserved while the whole cluster was unreachable', () => {
  const own = [
    problemInterval('silent', 'a', 20_000, null, { state: 'unobserved', lastPresentAtMs: 22_000 }),
  ];
  expect(formatDowntime(memberDowntime(own, [], seconds(0, 60), [seconds(20, 60)]))).toBe('40 s');
});

it('divides an outage between two adjacent ranges', () => {
  const minOf = (from: number, to: number): number => instanceDowntime(SPANS, seconds(from, to)).minMs;
  expect([minOf(0, 51), minOf(51, 100), minOf(0, 100)]).toEqual([1000, 3000, 4000]);
});
