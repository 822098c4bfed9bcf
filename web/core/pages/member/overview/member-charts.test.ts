import { describe, expect, it } from 'vitest';
import { GIB, NOW_MS } from '~domain/testing/snapshots.ts';
import type { Series } from '~wire/series.ts';
import { hasValues, readingOf, timeAxisOf, valueAt } from '#web/core/components/charts/chart-data.ts';
import { chartsOf } from './member-charts.ts';

const series = (differs: Partial<Series> = {}): Series => ({
  nowMs: NOW_MS,
  stepMs: 10_000,
  fromMs: NOW_MS - 30_000,
  latencyMs: [2, null, 3],
  latencyMaxMs: [4, null, 3],
  answered: [1, 0, 1],
  load: [0.5, 0.75, null],
  memoryUsedBytes: [GIB, GIB, null],
  memoryUsedMaxBytes: [GIB, GIB, null],
  memoryFreeBytes: [null, 2 * GIB, null],
  memoryFreeMinBytes: [null, 2 * GIB, null],
  pools: { local: [0.5, 0.25, null] },
  ...differs,
});
const EVERY_MS = { state: 10_000, resources: 10_000, pools: 10_000 };
const LIMITS = { cpuThreads: 8, memoryTotalBytes: 4 * GIB, everyMs: EVERY_MS, outagesMs: [] };
const chart = (key: string, of = series()) => {
  const found = chartsOf(of, LIMITS).charts.find((each) => each.key === key);
  if (found === undefined) throw new Error(`there is no chart of ${key}`);
  return found;
};

describe('a chart line', () => {
  /** The steps are 3 ms long. A reading is stale after three intervals, so at most `everyMs - 1` steps are bridged. */
  const draw = (values: (number | null)[], everyMs: number, outagesMs: number[] = []) => {
    const { timesMs, lineOf } = timeAxisOf({ fromMs: 0, stepMs: 3 }, [values], outagesMs);
    return { timesMs, line: lineOf(values, everyMs) };
  };

  it('starts at the first step with data', () => {
    expect(draw([null, null, 1, 2, 3], 3)).toEqual({ timesMs: [6, 9, 12], line: [1, 2, 3] });
  });

  it('bridges short gaps between readings, but not long ones', () => {
    const { line } = draw([1, null, null, 2, null, null, null, 3], 3);
    expect(line).toEqual([1, undefined, undefined, 2, null, null, null, 3]);
  });

  it('extends past its last reading until that is stale', () => {
    expect(draw([1, null, null], 3).line).toEqual([1, undefined, undefined]);
    expect(draw([1, null, null], 2).line).toEqual([1, null, null]);
  });

  it('breaks at an outage, however short', () => {
    expect(draw([1, 2, 3], 3, [4])).toEqual({ timesMs: [0, 3, 4, 6], line: [1, 2, null, 3] });
    expect(draw([1, null, null, 2], 3, [4]).line).toEqual([1, null, null, null, 2]);
  });

  it('has the previous value in a bridged gap', () => {
    expect([0, 1, 2, 3].map((at) => valueAt([1, undefined, 2, null], at))).toEqual([1, 1, 2, null]);
    expect(valueAt([1, 2, null], null)).toBe(2);
    expect(valueAt([null], null)).toBeNull();
  });
});

describe('readingOf', () => {
  it('returns the values of the hovered step, including gaps', () => {
    expect(readingOf(chart('load'), 1)).toEqual([
      { label: '1 min average', text: '9%' },
      { label: 'all CPUs', text: '100%' },
    ]);
    expect(readingOf(chart('latency'), 1)[0]).toEqual({ label: 'mean', text: '–' });
  });

  it('returns the last known values if no step is hovered', () => {
    expect(readingOf(chart('latency'), null).map(({ text }) => text)).toEqual(['3.0 ms', '3.0 ms']);
    expect(readingOf(chart('memory'), null).map(({ text }) => text)).toEqual(
      ['1.00 GiB', '2.00 GiB', '4.00 GiB'].map((text) => text.replace(' ', '\u00a0')),
    );
    expect(readingOf(chart('storage'), null)).toEqual([{ label: 'local', text: '25%' }]);
  });
});

it('hasValues is false for a chart with only a limit line', () => {
  const without = series({ load: [null, null, null] });
  expect(hasValues(chart('load', without))).toBe(false);
  expect(hasValues(chart('load'))).toBe(true);
  expect(hasValues(chart('storage', series({ pools: {} })))).toBe(false);
});

it('omits the line of a metric without values', () => {
  const { lines } = chart('memory', series({ memoryFreeBytes: [null, null, null] }));
  expect(lines.map(({ label }) => label)).toEqual(['used', 'total']);
});

it('omits the limit line if the limit is unknown', () => {
  const [load, memory] = chartsOf(series(), { ...LIMITS, cpuThreads: null, memoryTotalBytes: null }).charts;
  expect(load?.lines.map(({ label }) => label)).toEqual(['1 min average']);
  expect(memory?.lines.map(({ label }) => label)).toEqual(['used', 'free']);
});

it('draws the four fullest pools and notes the total count', () => {
  const pools = Object.fromEntries(
    [0.1, 0.9, 0.3, 0.7, 0.5].map((last, index) => [`p${index}`, [last, last, last]]),
  );
  const { lines, note } = chart('storage', series({ pools }));
  expect(lines.map(({ label }) => label)).toEqual(['p1', 'p3', 'p4', 'p2']);
  expect(new Set(lines.map(({ color }) => color)).size).toBe(4);
  expect(note).toBe('the 4 fullest of 5 pools');
  expect(chart('storage').note).toBeNull();
});

it('draws the extremes of memory in long steps, and says so', () => {
  const long = series({
    stepMs: 900_000,
    memoryUsedMaxBytes: [GIB, 3 * GIB, null],
    memoryFreeMinBytes: [null, GIB, null],
  });
  expect(chart('memory', long).lines.map(({ label, values }) => [label, values[1]])).toEqual([
    ['peak used', 3 * GIB],
    ['lowest free', GIB],
    ['total', 4 * GIB],
  ]);
});
