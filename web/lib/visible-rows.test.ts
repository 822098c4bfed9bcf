import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { visibleRows, rowOffsets, extendFullRows } from './visible-rows.ts';

const lists = fc.array(fc.integer({ min: 1, max: 120 }), { minLength: 1, maxLength: 200 });
const windows = fc.record({
  topPx: fc.integer({ min: 0, max: 20_000 }),
  heightPx: fc.integer({ min: 0, max: 1500 }),
});

describe('rows in sight', () => {
  it('are all that touch the window, and as many more as are wanted', () => {
    fc.assert(
      fc.property(lists, windows, fc.nat(10), (heights, window, more) => {
        const tops = rowOffsets(heights.length, (index) => heights[index] ?? 0);
        const { first, end } = visibleRows(tops, window, more);
        const touching = heights.flatMap((height, index) => {
          const top = tops[index] ?? 0;
          return top < window.topPx + window.heightPx && top + height > window.topPx ? [index] : [];
        });
        expect(first).toBeGreaterThanOrEqual(0);
        expect(end).toBeLessThanOrEqual(heights.length);
        const [least, most] = [touching[0], touching.at(-1)];
        if (least === undefined || most === undefined) return;
        expect(first).toBe(Math.max(0, least - more));
        expect(end).toBeGreaterThan(most);
        // The range may include the row that starts exactly at the bottom of the viewport.
        expect(end).toBeLessThanOrEqual(Math.min(heights.length, most + 2 + more));
      }),
    );
  });

  it('are none where there are none', () => {
    expect(
      visibleRows(
        rowOffsets(0, () => 1),
        { topPx: 0, heightPx: 100 },
        8,
      ),
    ).toEqual({ first: 0, end: 0 });
  });
});

describe('rows that are drawn whole', () => {
  const ranges = fc
    .tuple(fc.nat(80), fc.integer({ min: 1, max: 40 }))
    .map(([first, count]) => ({ first, end: first + count }));

  it('become more by a few with each step, until they are all that are drawn', () => {
    fc.assert(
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

  it('begin with those in sight after a leap', () => {
    expect(extendFullRows({ first: 0, end: 30 }, { first: 492, end: 530 }, 500, 4)).toEqual({
      first: 500,
      end: 504,
    });
  });
});
