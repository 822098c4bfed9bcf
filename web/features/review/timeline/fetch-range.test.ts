import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { boundsOf } from './bounds.ts';
import { fetchRangeOf } from './fetch-range.ts';

const HOUR = 3_600_000;
const NOW_MS = Date.UTC(2026, 10, 23, 3, 12, 7);
const memory = { firstMs: NOW_MS - 90 * 24 * HOUR, nowMs: NOW_MS };

describe('fetchRangeOf', () => {
  it('covers the visible range with two contiguous parts', async () => {
    const lengths = fc.integer({ min: 10_000, max: 40 * 24 * HOUR });
    const ends = fc.integer({ min: 0, max: 40 * 24 * HOUR });
    await fc.assert(
      fc.property(lengths, ends, (lengthMs, agoMs) => {
        const bounds = { fromMs: NOW_MS - agoMs - lengthMs, toMs: NOW_MS - agoMs };
        const { closed, tail } = fetchRangeOf(bounds, memory);
        const [fromMs, toMs] = [
          closed?.fromMs ?? tail?.fromMs ?? NaN,
          tail === null ? (closed?.toMs ?? NaN) : NOW_MS,
        ];
        expect(fromMs).toBeLessThanOrEqual(bounds.fromMs);
        expect(toMs).toBeGreaterThanOrEqual(bounds.toMs);
        expect(toMs - fromMs).toBeLessThanOrEqual(3 * lengthMs + HOUR + 1);
        if (closed !== null && tail !== null) expect(closed.toMs).toBe(tail.fromMs);
      }),
    );
  });

  it('is stable as time advances, and omits an unneeded part', () => {
    const at = (nowMs: number) => fetchRangeOf({ fromMs: nowMs - HOUR, toMs: nowMs }, { ...memory, nowMs });
    expect(at(NOW_MS + 60_000)).toEqual(at(NOW_MS));
    expect(fetchRangeOf({ fromMs: NOW_MS - 50 * HOUR, toMs: NOW_MS - 49 * HOUR }, memory).tail).toBeNull();
    expect(fetchRangeOf({ fromMs: NOW_MS - 60_000, toMs: NOW_MS }, memory).closed).toBeNull();
  });

  it('settles the tail in steps of 5 minutes, at least 2 minutes ago', () => {
    const settledAt = (time: string) => {
      const nowMs = Date.parse(`2026-11-23T${time}Z`);
      const { tail } = fetchRangeOf({ fromMs: nowMs - HOUR, toMs: nowMs }, { ...memory, nowMs });
      return new Date(tail?.settledMs ?? 0).toISOString().slice(11, 16);
    };
    expect(['03:12:00', '03:16:59', '03:17:00'].map(settledAt)).toEqual(['03:10', '03:10', '03:15']);
  });

  it('covers "all" with one stable and valid request if the history is longer than 400 days', () => {
    const extent = { firstMs: NOW_MS - 401 * 24 * HOUR, nowMs: NOW_MS };
    const bounds = boundsOf({ kind: 'last', range: 'all' }, extent);
    const range = fetchRangeOf(bounds, extent);
    expect(range.closed?.fromMs).toBe(bounds.fromMs);
    expect((NOW_MS - bounds.fromMs) / HOUR).toBeCloseTo(400 * 24 - 1.8, 1);
    expect(fetchRangeOf(bounds, { ...extent, nowMs: NOW_MS + 60_000 })).toEqual(range);
  });

  it('does not start before the history', () => {
    const young = { firstMs: NOW_MS - HOUR, nowMs: NOW_MS };
    expect(fetchRangeOf({ fromMs: NOW_MS - 30 * HOUR, toMs: NOW_MS }, young).closed?.fromMs).toBe(
      young.firstMs,
    );
  });
});
