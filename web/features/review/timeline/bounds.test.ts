import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { DAY_MS } from '~domain/time.ts';
import { panBounds, zoomBounds } from '#web/lib/time/pan-zoom.ts';
import type { Period } from '../url/period.ts';
import {
  type HistoryExtent,
  periodBetween,
  boundsOf,
  presetAt,
  zoomIn,
  shiftPeriod,
  zoomOut,
} from './bounds.ts';

const MINUTE = 60_000;
const memory: HistoryExtent = { firstMs: 0, nowMs: 600 * MINUTE };

const lengthOf = (period: Period | null): number =>
  period?.kind === 'between' ? period.toMs - period.fromMs : NaN;

describe('a preset', () => {
  it('ends now and has the specified length', () => {
    expect(boundsOf({ kind: 'last', range: '1h' }, memory)).toEqual({
      fromMs: 540 * MINUTE,
      toMs: 600 * MINUTE,
    });
    expect(boundsOf({ kind: 'last', range: 'all' }, memory)).toEqual({ fromMs: 0, toMs: 600 * MINUTE });
  });

  it('is clamped to the history, but spans at least a minute', () => {
    const young: HistoryExtent = { firstMs: 0, nowMs: 5 * MINUTE };
    expect(boundsOf({ kind: 'last', range: '6h' }, young)).toEqual({ fromMs: 0, toMs: 5 * MINUTE });
    const born: HistoryExtent = { firstMs: 0, nowMs: 1000 };
    expect(boundsOf({ kind: 'last', range: 'all' }, born)).toEqual({ fromMs: 1000 - MINUTE, toMs: 1000 });
  });
});

describe('range navigation', () => {
  const moments = fc.integer({ min: -MINUTE, max: 601 * MINUTE });

  it('keeps any dragged range within the history', async () => {
    await fc.assert(
      fc.property(moments, moments, (a, b) => {
        const period = periodBetween(a, b, memory);
        const { fromMs, toMs } = boundsOf(period, memory);
        expect(fromMs).toBeGreaterThanOrEqual(0);
        expect(toMs - fromMs).toBeGreaterThanOrEqual(10_000);
        expect(toMs).toBeLessThanOrEqual(Math.max(600 * MINUTE, fromMs + Math.abs(a - b) + 1));
      }),
    );
  });

  it('shifts by half the range, and stops at the ends', () => {
    const middle = { fromMs: 100 * MINUTE, toMs: 120 * MINUTE };
    expect(shiftPeriod(middle, -1, memory)).toEqual({
      kind: 'between',
      fromMs: 90 * MINUTE,
      toMs: 110 * MINUTE,
    });
    expect(shiftPeriod(middle, 1, memory)).toEqual({
      kind: 'between',
      fromMs: 110 * MINUTE,
      toMs: 130 * MINUTE,
    });
    expect(shiftPeriod({ fromMs: 0, toMs: MINUTE }, -1, memory)).toBeNull();
    expect(shiftPeriod({ fromMs: 599 * MINUTE, toMs: 600 * MINUTE }, 1, memory)).toBeNull();
    expect(shiftPeriod({ fromMs: 2 * MINUTE, toMs: 12 * MINUTE }, -1, memory)).toEqual({
      kind: 'between',
      fromMs: 0,
      toMs: 10 * MINUTE,
    });
  });

  it('zooms in around a time, to a minimum of 10 s', () => {
    const period = zoomIn({ fromMs: 0, toMs: 60 * MINUTE }, 30 * MINUTE, memory);
    expect(period).toEqual({ kind: 'between', fromMs: 15 * MINUTE, toMs: 45 * MINUTE });
    expect(lengthOf(zoomIn({ fromMs: 0, toMs: 12_000 }, 6000, memory))).toBe(10_000);
    expect(zoomIn({ fromMs: 0, toMs: 10_000 }, 0, memory)).toBeNull();
  });

  it('zooms out until the whole history is visible', () => {
    expect(zoomOut({ fromMs: 100 * MINUTE, toMs: 120 * MINUTE }, memory)).toEqual({
      kind: 'between',
      fromMs: 90 * MINUTE,
      toMs: 130 * MINUTE,
    });
    expect(zoomOut({ fromMs: 10 * MINUTE, toMs: 500 * MINUTE }, memory)).toEqual({
      kind: 'last',
      range: 'all',
    });
    expect(zoomOut({ fromMs: 0, toMs: 600 * MINUTE }, memory)).toBeNull();
  });
});

describe('pointer navigation', () => {
  const lengths = fc.integer({ min: 10_000, max: 300 * MINUTE });
  const starts = fc.integer({ min: 0, max: 300 * MINUTE });

  it('pans within the history without changing the length', async () => {
    await fc.assert(
      fc.property(starts, lengths, fc.integer({ min: -1e9, max: 1e9 }), (fromMs, lengthMs, byMs) => {
        const { fromMs: begin, toMs } = panBounds({ fromMs, toMs: fromMs + lengthMs }, byMs, memory);
        expect(toMs - begin).toBe(lengthMs);
        expect(begin).toBeGreaterThanOrEqual(0);
        expect(toMs).toBeLessThanOrEqual(600 * MINUTE);
      }),
    );
  });

  it('zooms around the pointer', () => {
    const hour = { fromMs: 300 * MINUTE, toMs: 360 * MINUTE };
    expect(zoomBounds(hour, 345 * MINUTE, 0.5, memory)).toEqual({
      fromMs: 322.5 * MINUTE,
      toMs: 352.5 * MINUTE,
    });
    expect(zoomBounds(hour, 345 * MINUTE, 1000, memory)).toEqual({ fromMs: 0, toMs: 600 * MINUTE });
    expect(zoomBounds(hour, hour.fromMs, 0, memory)).toEqual({
      fromMs: hour.fromMs,
      toMs: hour.fromMs + 10_000,
    });
  });
});

describe('presetAt', () => {
  it('centers on a time that the preset does not reach', () => {
    expect(presetAt('1h', 100 * MINUTE, memory)).toEqual({
      kind: 'between',
      fromMs: 70 * MINUTE,
      toMs: 130 * MINUTE,
    });
  });

  it.each(['live', 570 * MINUTE, 700 * MINUTE] as const)('ends now at %s', (at) => {
    expect(presetAt('1h', at, memory)).toEqual({ kind: 'last', range: '1h' });
  });

  it('starts with the history for a time before it', () => {
    expect(presetAt('1h', -DAY_MS, memory)).toEqual({ kind: 'between', fromMs: 0, toMs: 60 * MINUTE });
  });
});
