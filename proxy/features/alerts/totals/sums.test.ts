import { describe, expect, it } from 'vitest';
import { countInstances, coveredTime } from './sums.ts';

describe('coveredTime', () => {
  const span = (startedAtMs: number, endedAtMs: number | null, more: object = {}) => ({
    startedAtMs,
    endedAtMs,
    ...more,
  });

  it.each([
    ['overlapping spans once', [span(110, 130), span(120, 140)], 30, 30],
    ['only the time in the range', [span(0, 110), span(190, null), span(10, 20)], 20, 20],
    [
      'unobserved ends as bounds',
      [span(120, 150, { witnessed: false, startedAfterMs: 110, endedAfterMs: 140 })],
      20,
      40,
    ],
    ['an unobserved start as unbounded', [span(120, 150, { witnessed: false })], 30, null],
    ['a flapping problem as an upper bound', [span(120, 150, { flaps: 4 })], 0, 30],
  ])('counts %s', (_name, spans, minMs, maxMs) => {
    expect(coveredTime(spans, { fromMs: 100, toMs: 200 })).toEqual({ minMs, maxMs });
  });
});

describe('countInstances', () => {
  const impact = (downCount: number, instances: Record<string, string[]>) => ({
    instances,
    row: { cause: null, down: [], downCount, otherInstances: '', action: null },
  });

  it('counts an instance once, and not if it kept running', () => {
    const impacts = [
      impact(2, { restarted: ['a', 'b'], keptRunning: ['c'] }),
      impact(1, { problem: ['a'] }),
      impact(0, { unknown: ['b', 'd'], problem: ['e'] }),
    ];
    expect(countInstances(impacts)).toEqual({ down: 2, unknown: 1, isLowerBound: false });
  });

  it('counts the instances of a host that is still down', () => {
    expect(countInstances([impact(2, { unknown: ['a', 'b'] })])).toEqual({
      down: 2,
      unknown: 0,
      isLowerBound: false,
    });
  });

  it('gives a lower bound if names or the history are missing', () => {
    expect(countInstances([impact(30, { restarted: ['a'] })])).toMatchObject({
      down: 30,
      isLowerBound: true,
    });
    expect(countInstances([{ instances: {}, row: null }])).toMatchObject({ down: 0, isLowerBound: true });
  });
});
