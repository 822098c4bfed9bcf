import { describe, expect, it } from 'vitest';
import type { UsageBreakdown, UsageShare } from '~wire/breakdown.ts';
import { describeUnmeasured } from './describe-unmeasured.ts';
import {
  type NamedUsage,
  type UsageRows,
  areasOf,
  assignSlots,
  burstsOf,
  describeMembers,
  instanceKeys,
  largestIn,
  linkStepOf,
  usageRows,
  withGaps,
} from './usage-rows.ts';

const named = (name: string, usage: UsageShare, means = {}): NamedUsage => ({
  project: 'default',
  name,
  usage,
  means,
});

function rowsOf(instances: NamedUsage[], rest: Partial<UsageBreakdown> = {}): UsageRows {
  const breakdown: UsageBreakdown = {
    nowMs: 40,
    fromMs: 0,
    stepMs: 10,
    recorded: [true, true, true, true],
    instances,
    others: { count: 0, usage: {}, means: {} },
    unaccountedMemoryBytes: [],
    unmeasured: [],
    load: { values: [], members: [] },
    atLimit: { count: 0, instances: [] },
    unnamedLeaders: [],
    unread: [],
    withProxy: { count: 0, instances: [] },
    ...rest,
  };
  return usageRows(breakdown, assignSlots(instanceKeys(breakdown), []));
}

describe('the rows of a member’s usage', () => {
  it('start at the first recorded step, and keep later gaps', () => {
    const { timesMs, rows } = rowsOf([], {
      recorded: [false, true, false, true],
      unaccountedMemoryBytes: [1, 2, 3, 4],
    });
    expect(timesMs).toEqual([10, 20, 30]);
    expect(areasOf(rows, 'memory').map(({ values }) => values)).toEqual([[2, null, 4]]);
  });

  it('add both directions, and have no area without values', () => {
    const { rows } = rowsOf([
      named('a', { sentBytesPerSecond: [1, 1, null, 0], receivedBytesPerSecond: [2, null, null, 0] }),
    ]);
    expect(areasOf(rows, 'network').map(({ values }) => values)).toEqual([[3, 1, null, 0]]);
    expect(areasOf(rows, 'disk')).toEqual([]);
  });

  it('leave unknown host memory out of its mean', () => {
    const { rows } = rowsOf([], { unaccountedMemoryBytes: [4, null, null, 2] });
    expect(rows.map(({ means }) => means)).toEqual([{ memoryBytes: 3 }]);
  });

  it('show the peak of a large burst, but not of a steady load or a small burst', () => {
    const usage = rowsOf([
      named('steady', { cpuCores: [4, 5, 4, 4] }, { cpuCores: 4.25 }),
      named('burst', { cpuCores: [0, 0, 3, 0] }, { cpuCores: 0.75 }),
      named('small', { cpuCores: [0, 0.5, 0, 0] }, { cpuCores: 0.125 }),
    ]);
    expect([...burstsOf(usage, 'cpuCores')]).toEqual([['default/burst', { value: 3, at: 2 }]]);
  });

  it('do not call the noise of an idle member a burst', () => {
    expect(burstsOf(rowsOf([named('a', { cpuCores: [0, 0.01, 0, 0] })]), 'cpuCores').size).toBe(0);
  });

  it('keep their colors when the ranking changes', () => {
    expect(assignSlots(['new', 'c', 'a'], ['a', 'b', 'c'])).toEqual(['a', 'new', 'c', null, null, null]);
  });

  it('link to a time at which a deleted instance existed', () => {
    const usage = { cpuCores: [1, 1, null, null] };
    const { rows } = rowsOf([named('a', usage), { ...named('b', usage), gone: 'deleted' }]);
    expect(rows.map((row) => [null, 0, 3].map((step) => linkStepOf(row, step)))).toEqual([
      [null, null, null],
      [1, 0, 1],
    ]);
  });
});

it.each([
  [1, 1, 'Not measured on ZFS: shop/db.'],
  [1, 0, 'Not measured: shop/db.'],
  [4, 3, 'Not measured: shop/db and 3 more (3 on ZFS).'],
])('names %i unmeasured instances, of which %i are on ZFS', (count, onZfs, text) => {
  expect(
    describeUnmeasured({ chart: 'disk', count, onZfs, instances: [{ project: 'shop', name: 'db' }] }),
  ).toBe(text);
});

it("names a chart's highest instance, also if the total peaks at another time", () => {
  const { rows } = rowsOf(
    [named('db', { memoryBytes: [2, 2, 2, 2] }), named('leak', { memoryBytes: [1, 1, 9, 1] })],
    {
      unaccountedMemoryBytes: [90, 10, 10, 10],
    },
  );
  expect(largestIn(rows, 'memory', null)).toMatchObject({ row: { label: 'leak' }, value: 9, at: 2 });
  expect(largestIn(rows, 'memory', 0)?.row.label).toBe('db');
  expect(largestIn(rows, 'cpu', null)).toBeUndefined();
});

it.each([
  ['a missing reading of a large instance', [9, null, 9, 9, 9], [1, null, 1, 1, 1]],
  ['none of a small one', [0.01, null, 0.01, 0.01, 0.01], [1, 1, 1, 1, 1]],
  ['no longer stop', [9, null, null, null, 9], [1, 1, 1, 1, 1]],
])('shows as a gap in the stack %s', (_title, values, expected) => {
  const steady = { key: 'steady', color: '', values: [1, 1, 1, 1, 1] };
  expect(withGaps([{ ...steady, key: 'other', values }, steady])[1]?.values).toEqual(expected);
});

it('leaves the steps that lack a member out of the mean of the hosts', () => {
  const unread = [{ members: ['node-2'], fromMs: 20, toMs: 40 }];
  const { rows } = rowsOf([], { unaccountedMemoryBytes: [8, 8, 4, 4], unread });
  expect(rows).toMatchObject([{ kind: 'rest', means: { memoryBytes: 8 } }]);
});

describe('the members of a moved instance', () => {
  const moved = (...names: string[]): Pick<NamedUsage, 'members'> => ({
    members: names.map((name, index) => ({ name, fromMs: 10 + 10 * index })),
  });

  it.each([
    [undefined, 'a, then b'],
    [{ fromMs: 0, toMs: 10 }, 'a'],
    [{ fromMs: 10, toMs: 20 }, 'a'],
    [{ fromMs: 15, toMs: 25 }, 'a, then b'],
    [{ fromMs: 20, toMs: 30 }, 'b'],
  ])('during %j are %s', (period, text) => {
    expect(describeMembers(moved('a', 'b'), period)).toBe(text);
  });

  it('are named once if it moved often', () => {
    expect(describeMembers(moved('a', 'b', 'a', 'b', 'a'))).toBe('a and b (4 moves)');
  });
});

it('shows a stored CPU peak that the means of the steps hide', () => {
  const cpuPeak = { value: 5.81, step: 1, atMs: 12 };
  const usage = rowsOf([{ ...named('ci', { cpuCores: [1, 1, 1, 1] }, { cpuCores: 1 }), cpuPeak }]);
  expect(burstsOf(usage, 'cpuCores').get('default/ci')).toEqual({ value: 5.81, at: 1, atMs: 12 });
  expect(largestIn(usage.rows, 'cpu', null)?.value).toBe(5.81);
});
