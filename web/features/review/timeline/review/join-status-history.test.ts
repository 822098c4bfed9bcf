import { describe, expect, test } from 'vitest';
import { unreachablePeriods } from '~domain/summary/unreachable.ts';
import type { StatusHistory } from '~wire/series.ts';
import { joinStatusHistory } from './join-status-history.ts';

const statusHistory = (
  fromMs: number,
  toMs: number,
  differs: Partial<StatusHistory> = {},
): StatusHistory => ({
  nowMs: 5000,
  fromMs,
  toMs,
  firstMs: 0,
  members: {},
  blind: [],
  leaders: [],
  levels: [],
  ...differs,
});
const span = (fromMs: number, status: string | null = 'Online') => ({
  fromMs,
  status,
  ours: 'answering' as const,
});

describe('joinStatusHistory', () => {
  const over = statusHistory(0, 1000, {
    members: { a: [span(-50), span(500, 'Offline')], gone: [span(0)] },
    blind: [{ fromMs: 900, toMs: 1000, cause: 'not-running' }],
    leaders: [{ fromMs: 0, member: 'a' }],
    levels: [{ fromMs: 0, level: 'ok' }],
  });
  const tail = statusHistory(1000, 5000, {
    members: { a: [span(500, 'Offline'), span(1500)], constructor: [span(1200)] },
    blind: [{ fromMs: 900, toMs: 1100, cause: 'not-running' }],
    leaders: [{ fromMs: 0, member: 'a' }],
    levels: [{ fromMs: 1100, level: 'degraded' }],
  });

  test('merges consecutive histories', () => {
    expect(joinStatusHistory([over, tail], 6000)).toEqual({
      nowMs: 6000,
      fromMs: 0,
      toMs: 6000,
      firstMs: 0,
      members: {
        a: [span(-50), span(500, 'Offline'), span(1000, 'Offline'), span(1500)],
        gone: [span(0)],
        constructor: [span(1200)],
      },
      blind: [{ fromMs: 900, toMs: 1100, cause: 'not-running' }],
      leaders: [
        { fromMs: 0, member: 'a' },
        { fromMs: 1000, member: 'a' },
      ],
      levels: [
        { fromMs: 0, level: 'ok' },
        { fromMs: 1100, level: 'degraded' },
      ],
    });
  });

  test('keeps the end time of a single history', () => {
    expect(joinStatusHistory([over, undefined], 6000)?.toMs).toBe(1000);
    expect(joinStatusHistory([undefined, tail], 4000)?.toMs).toBe(5000);
  });

  test('returns null if no part is loaded', () =>
    expect(joinStatusHistory([undefined, undefined], 1)).toBe(null));
});

test('continues the lane of a member that is renamed in a later range', () => {
  const renames = [{ atMs: 1500, before: 'a', after: 'b' }];
  const parts = [
    statusHistory(0, 1000, { members: { a: [span(0, 'Offline')] } }),
    statusHistory(1000, 2000, { members: { b: [span(1000)], a: [span(1800)] }, renames }),
  ];
  expect(joinStatusHistory(parts, 2000)).toMatchObject({
    members: { b: [span(0, 'Offline'), span(1000)], a: [span(1800)] },
    renames,
  });
});

test('ends an outage that was open in the older history where the newer one does', () => {
  const older = statusHistory(0, 1000, { unreachable: [{ fromMs: 500, toMs: null }] });
  const joined = (toMs: number | null) =>
    unreachablePeriods(
      joinStatusHistory([older, statusHistory(1000, 5000, { unreachable: [{ fromMs: 500, toMs }] })], 0) ??
        {},
    );
  expect(joined(2000)).toEqual([{ fromMs: 500, toMs: 2000 }]);
  expect(joined(null)).toEqual([{ fromMs: 500, toMs: Infinity }]);
});
