import { expect, it } from 'vitest';
import { NO_INSTANCES } from '#core/domain/instances/instance.ts';
import { type Metric, toStoredValue } from '#core/domain/resources/metrics.ts';
import { GIB, MINUTE, NOW_MS, online, vitals } from '#core/domain/testing/snapshots.ts';
import type { Fact, SampleRow } from '../store.ts';
import { capacitiesOf, loadTrendsOf, trendRange, trendsOf } from './trends.ts';

const { fromMs, toMs, stepMs } = trendRange(NOW_MS);
const at = (steps: number): number => fromMs + steps * stepMs;

const fullestPool = { name: 'local', usedBytes: 0, totalBytes: 100 * GIB };
const capacities = capacitiesOf([
  online('a', [], { vitals: vitals({ cpuThreads: 2, fullestPool }) }),
  online('b', [], { vitals: vitals({ cpuThreads: 8, fullestPool }) }),
]);
const NOTHING = { fromMs, toMs, stepMs, capacities, samples: [], facts: [], gaps: [] };

function sample(member: string, metric: Metric, step: number, value: number): SampleRow {
  const stored = toStoredValue(metric, value);
  return { member, metric, atMs: at(step), count: 2, min: stored, sum: 2 * stored, max: stored };
}

const counts = (name: string, step: number, running: number): Fact => ({
  kind: 'counts',
  name,
  fromMs: at(step),
  value: { ...NO_INSTANCES, running },
});

function polls(step: number, status: 'ok' | 'failed'): Fact {
  const poll = { status, failure: null, failingSinceMs: null, observed: 'fresh', everyMs: MINUTE };
  const topics = ['state', 'resources', 'pools', 'instances', 'operations', 'warnings', 'events'];
  const value = Object.fromEntries(topics.map((topic) => [topic, poll]));
  return { kind: 'rings', name: '', fromMs: at(step), value };
}

it('ends with the last completed step, so that a past view shows nothing later', () => {
  expect(trendRange(toMs + stepMs - 1).toMs).toBe(toMs);
});

it('divides usage by the capacity of the members that were sampled', () => {
  const samples = [
    sample('a', 'load1', 0, 2),
    sample('b', 'load1', 0, 1),
    sample('a', 'load1', 2, 1),
    sample('removed', 'load1', 2, 9),
    sample('b', 'memoryUsed', 1, 16 * GIB),
  ];
  const { load, memory } = trendsOf({ ...NOTHING, samples }, []);
  expect(load.slice(0, 3)).toEqual([0.3, null, 0.5]);
  expect(memory.slice(0, 3)).toEqual([null, 0.25, null]);
});

it('takes the fullest pool of each step', () => {
  const samples = [sample('a', 'pool:local', 0, 70 * GIB), sample('b', 'pool:local', 0, 20 * GIB)];
  expect(trendsOf({ ...NOTHING, samples }, []).fullestPool.slice(0, 2)).toEqual([0.7, null]);
});

it('counts running instances only while they were observed', () => {
  const facts = [
    counts('a', -5, 4),
    counts('a', 1.5, 2),
    counts('b', -5, 1),
    polls(-5, 'ok'),
    polls(4, 'failed'),
    polls(5, 'ok'),
  ];
  const gaps = [
    { fromMs: at(2), toMs: at(3.5), cause: 'not-running' as const },
    { fromMs: at(6), toMs: null, cause: 'not-recorded' as const },
  ];
  const { runningInstances } = trendsOf({ ...NOTHING, facts, gaps }, []);
  expect(runningInstances.slice(0, 7)).toEqual([5, 4, null, 3, null, 3, null]);
  expect(runningInstances.at(-1)).toBeNull();
});

it('has a step for each minute of a short range', () => {
  const range = trendRange(NOW_MS, '15m');
  const samples = [{ ...sample('a', 'load1', 0, 1), atMs: range.toMs - range.stepMs }];
  expect(trendsOf({ ...NOTHING, ...range, samples }, []).load).toEqual([...Array(14).fill(null), 0.5]);
});

it('lists the load of each named member', () => {
  const samples = [sample('a', 'load1', 0, 2), sample('a', 'load1', 2, 1), sample('other', 'load1', 0, 9)];
  const { members } = loadTrendsOf(NOTHING, ['a', 'b'], samples);
  expect(Object.keys(members)).toEqual(['a', 'b']);
  expect(members['a']?.slice(0, 3)).toEqual([2, null, 1]);
});
