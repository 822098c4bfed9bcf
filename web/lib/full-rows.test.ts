import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { extendFullRows } from './full-rows.ts';

describe('extendFullRows', () => {
  const ranges = fc
    .tuple(fc.nat(80), fc.integer({ min: 1, max: 40 }))
    .map(([first, count]) => ({ first, end: first + count }));

  it('adds a few rows per step until all rendered rows are full', async () => {
    await fc.assert(
      fc.property(ranges, ranges, fc.nat(), fc.integer({ min: 1, max: 6 }), (before, drawn, place, most) => {
        const count = drawn.end - drawn.first;
        let whole = before;
        for (let step = 0; step < Math.ceil(count / most); step += 1) {
          const kept = Math.max(0, Math.min(whole.end, drawn.end) - Math.max(whole.first, drawn.first));
          whole = extendFullRows(whole, drawn, drawn.first + (place % count), most);
          expect(whole.end - whole.first).toBe(Math.min(count, kept + most));
        }
        expect(whole).toEqual(drawn);
      }),
    );
  });

  it('starts with the visible rows after a scroll jump', () => {
    expect(extendFullRows({ first: 0, end: 30 }, { first: 492, end: 530 }, 500, 4)).toEqual({
      first: 500,
      end: 504,
    });
  });
});
