import { describe, expect, it } from 'vitest';
import type { Holding, PoolBreakdown } from '~wire/breakdown.ts';
import { type PoolHistory, type PoolInstance, formatGrowth, storageHistoryOf } from './pool-history.ts';

const STEP_MS = 60_000;

const holding = (sizes: (number | null)[], growthBytes: number | null = 0): Holding => ({
  sizes,
  sizeBytes: sizes.at(-1) ?? null,
  growthBytes,
});
const instance = (name: string, own: Holding): PoolInstance => ({
  project: 'default',
  name,
  member: 'a',
  ...own,
});
const NONE = [null, null, null, null];

function historyOf(changes: Partial<PoolBreakdown>): PoolHistory {
  const pool: PoolBreakdown = {
    name: 'local',
    isShared: false,
    usedBytes: [60, 60, 70, 90],
    totalBytes: 100,
    instances: [instance('log', holding([5, 5, 15, 35], 30)), instance('db', holding([40, 40, 40, 40]))],
    others: { count: 2, ...holding([5, 5, 5, 5]) },
    unsized: 0,
    volumes: [],
    otherVolumes: { count: 0, ...holding(NONE) },
    unsizedVolumes: 0,
    rest: holding([10, 10, 10, 10]),
    ...changes,
  };
  const [history] = storageHistoryOf(
    { nowMs: 4 * STEP_MS, fromMs: 0, stepMs: STEP_MS, pools: [pool] },
    1000,
  ).pools;
  if (history === undefined) throw new Error('The pool has no history.');
  return history;
}

const namesOf = ({ rows }: PoolHistory): string[] =>
  rows.map((row) => (row.kind === 'instance' ? row.instance.name : row.kind));

describe('the history of a pool', () => {
  it('stacks the instances by size, then the others and the rest', () => {
    const history = historyOf({});
    expect(namesOf(history)).toEqual(['db', 'log', 'others', 'rest']);
    expect(history.areas.map(({ values }) => values.at(-1))).toEqual([40, 35, 5, 10]);
    expect(new Set(history.areas.map(({ color }) => color)).size).toBe(4);
  });

  it('keeps the line and the table if the sizes exceed what the pool uses', () => {
    const history = historyOf({ usedBytes: [20, 20, 20, 30], rest: null });
    expect(history.areas).toEqual([]);
    expect(namesOf(history)).toEqual(['db', 'log', 'others']);
    expect(history.lines[0].values).toEqual([20, 20, 20, 30]);
  });

  it('has only the line if no instance has a size', () => {
    const history = historyOf({
      instances: [],
      others: { count: 0, ...holding(NONE) },
      unsized: 3,
      rest: null,
    });
    expect(history).toMatchObject({ rows: [], areas: [], hasValues: true });
  });

  it('lists an unknown size after a size of zero', () => {
    const instances = [
      instance('gone', holding([9, 9, null, null])),
      instance('empty', holding([0, 0, 0, 0])),
    ];
    const { rows } = historyOf({ instances });
    expect(rows.slice(0, 2).map(({ values }) => values.at(-1))).toEqual([0, null]);
  });

  it('sorts a volume among the instances, with a color of its own', () => {
    const volumes = [{ project: 'default', name: 'db', usedBy: [], ...holding([1, 1, 1, 38]) }];
    const history = historyOf({ volumes });
    expect(namesOf(history)).toEqual(['db', 'volume', 'log', 'others', 'rest']);
    expect(new Set(history.rows.map(({ color }) => color)).size).toBe(5);
    expect(new Set(history.rows.map(({ key }) => key)).size).toBe(5);
  });

  it('says if the sizes cover only part of the range', () => {
    expect(historyOf({}).isPartlySized).toBe(false);
    expect(historyOf({ instances: [instance('db', holding([null, null, 9, 9]))] }).isPartlySized).toBe(true);
  });

  it('keeps the color of an instance that outgrows another', () => {
    const colorsAt = (size: number): string[] =>
      historyOf({ instances: [instance('log', holding([size])), instance('db', holding([40]))] })
        .rows.toSorted((a, b) => a.key.localeCompare(b.key))
        .map(({ color }) => color);
    expect(colorsAt(41)).toEqual(colorsAt(39));
  });

  it('draws a single step as an area', () => {
    const instances = [instance('db', holding([40]))];
    const history = historyOf({
      usedBytes: [60],
      instances,
      others: { count: 0, ...holding([null]) },
      rest: holding([20]),
    });
    expect(history.areas.map(({ values }) => values)).toEqual([
      [40, 40],
      [20, 20],
    ]);
  });

  it('scales to the capacity unless the pool is mostly empty', () => {
    expect(historyOf({}).atLeast).toBe(100);
    expect(historyOf({ totalBytes: 1e6 }).atLeast).toBeLessThan(1e6);
  });
});

it.each([
  [0, /^0$/],
  [2 ** 30, /^\+1\.00\sGiB$/],
  [-(2 ** 30), /^−1\.00\sGiB$/],
])('formats a growth of %d bytes with its sign', (bytes, text) => {
  expect(formatGrowth(bytes)).toMatch(text);
});
