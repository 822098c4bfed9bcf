import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createTimeSeriesBuffer } from './time-series-buffer.ts';

const STEP_MS = 1000;
const LENGTH = 5;
const at = (step: number): number => step * STEP_MS + 400;

describe('createTimeSeriesBuffer', () => {
  it('returns only gaps when empty', () => {
    const track = createTimeSeriesBuffer(STEP_MS, LENGTH);
    expect(track.read('load', at(10))).toEqual([null, null, null, null, null]);
    expect(track.fromMs(at(10))).toBe(6000);
    expect(track.columns()).toEqual([]);
  });

  it('returns gaps for steps without a value, including trailing ones', () => {
    const track = createTimeSeriesBuffer(STEP_MS, LENGTH);
    track.put('load', at(7), 1.5);
    track.put('load', at(9), 2);
    expect(track.read('load', at(11))).toEqual([1.5, null, 2, null, null]);
  });

  it.each([
    ['forward', 1000],
    ['back', -6],
    ['by 0 ms', 0],
  ])('shifts %s with the clock and accepts new values', (_way, steps) => {
    const track = createTimeSeriesBuffer(STEP_MS, LENGTH);
    track.put('load', at(7), 1.5);
    track.put('load', at(9), 2);
    track.shift(steps * STEP_MS);
    track.put('load', at(10 + steps), 3);
    expect(track.read('load', at(10 + steps))).toEqual([null, 1.5, null, 2, 3]);
  });

  it('keeps the last value of a step', () => {
    const track = createTimeSeriesBuffer(STEP_MS, LENGTH);
    track.put('load', at(7), 1);
    track.put('load', at(7) + 100, 2);
    expect(track.at('load', at(7))).toBe(2);
  });

  it('accepts a late value if its step is still in the buffer', () => {
    const track = createTimeSeriesBuffer(STEP_MS, LENGTH);
    track.put('load', at(10), 1);
    track.put('free', at(6), 2);
    track.put('free', at(5), 3);
    expect(track.read('free', at(10))).toEqual([2, null, null, null, null]);
  });

  it('clears old values in every column when it wraps around', () => {
    const track = createTimeSeriesBuffer(STEP_MS, LENGTH);
    track.put('load', at(1), 1);
    track.put('free', at(1), 9);
    track.put('load', at(6), 2);
    expect(track.read('load', at(6))).toEqual([null, null, null, null, 2]);
    expect(track.read('free', at(6))).toEqual([null, null, null, null, null]);
  });

  it('behaves like a map from each step to its last value', async () => {
    const puts = fc.array(fc.record({ step: fc.nat(30), value: fc.integer({ min: 0, max: 1000 }) }));
    await fc.assert(
      fc.property(puts, fc.nat(40), (list, nowStep) => {
        const track = createTimeSeriesBuffer(STEP_MS, LENGTH);
        const model = new Map<number, number>();
        let newest = -Infinity;
        for (const { step, value } of list) {
          track.put('x', at(step), value);
          newest = Math.max(newest, step);
          if (step > newest - LENGTH) model.set(step, value);
        }
        const expected = Array.from({ length: LENGTH }, (_, index) => {
          const step = nowStep - LENGTH + 1 + index;
          return step > newest - LENGTH && step <= newest ? (model.get(step) ?? null) : null;
        });
        expect(track.read('x', at(nowStep))).toEqual(expected);
      }),
    );
  });
});
