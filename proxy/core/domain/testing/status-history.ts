/**
 * Status histories for tests. The random ones are short, so that a naive model can check every millisecond.
 */

import * as fc from 'fast-check';
import type { DataGap } from '#core/wire/history-point.ts';
import type { StatusSpan, StatusHistory } from '#core/wire/series.ts';

/** A fully recorded history of the first second of 1970. */
export const statusHistoryOf = (overrides: Partial<StatusHistory> = {}): StatusHistory => ({
  nowMs: 1000,
  fromMs: 0,
  toMs: 1000,
  firstMs: 0,
  members: {},
  blind: [],
  leaders: [],
  levels: [],
  ...overrides,
});

export const span = (
  fromMs: number,
  status: string | null = 'Online',
  probe: StatusSpan['ours'] = 'answering',
): StatusSpan => ({ fromMs, status, ours: probe });

const timestamps = fc.integer({ min: 0, max: 100 });

/** Items with ascending start times. */
const rising = <T extends object>(of: fc.Arbitrary<T>): fc.Arbitrary<(T & { fromMs: number })[]> =>
  fc
    .uniqueArray(timestamps, { maxLength: 8 })
    .chain((starts) =>
      fc.tuple(
        ...starts
          .toSorted((a, b) => a - b)
          .map((fromMs) => of.map((value) => Object.assign({}, value, { fromMs }))),
      ),
    );

const words = fc.record({
  status: fc.constantFrom(null, 'Online', 'Offline', 'Evacuated', 'Restoring', 'Blocked', 'Sleeping'),
  ours: fc.constantFrom<StatusSpan['ours']>('pending', 'answering', 'silent', 'wrong', 'unknown', 'absent'),
});

const gapLists: fc.Arbitrary<DataGap[]> = fc
  .array(
    fc.record({
      fromMs: timestamps,
      ms: fc.integer({ min: 1, max: 30 }),
      open: fc.boolean(),
      cause: fc.constantFrom<DataGap['cause']>('not-running', 'unanswered', 'asleep', 'not-recorded'),
    }),
    { maxLength: 4 },
  )
  .map((spots) =>
    spots
      .toSorted((a, b) => a.fromMs - b.fromMs)
      .map(({ fromMs, ms, open, cause }) => ({ fromMs, toMs: open ? null : fromMs + ms, cause })),
  );

/** Covers 0 to 100 ms. */
export const statusHistories: fc.Arbitrary<StatusHistory> = fc.record({
  nowMs: fc.integer({ min: 60, max: 140 }),
  fromMs: fc.constant(0),
  toMs: fc.constant(100),
  firstMs: fc.option(timestamps),
  members: fc.dictionary(fc.constantFrom('node-1', 'node-2', 'node-3'), rising(words)),
  blind: gapLists,
  leaders: rising(fc.record({ member: fc.constantFrom(null, 'node-1', 'node-2') })),
  levels: rising(
    fc.record({
      level: fc.constantFrom<StatusHistory['levels'][number]['level']>(
        'ok',
        'degraded',
        'critical',
        'unknown',
      ),
    }),
  ),
});
