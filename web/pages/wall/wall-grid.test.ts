import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { markCapacity, memberGrid, nameColumns, nameSize } from './wall-grid.ts';

/** The member area and the smallest readable font size on a landscape and a portrait screen. */
const WIDE = { area: { widthPx: 1884, heightPx: 590 }, unitPx: 24 };
const UPRIGHT = { area: { widthPx: 1016, heightPx: 860 }, unitPx: 43 };
const gridFor = (count: number, { area, unitPx } = WIDE, metricCount = 3, hasInstances = true) =>
  memberGrid(count, `node-${count}`.length * 0.58, area, unitPx, { metricCount, hasInstances });

describe('the member grid', () => {
  it('fits any number of members into the area', () => {
    const sizes = fc.integer({ min: 200, max: 4000 });
    fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 2000 }),
        fc.double({ min: 0.3, max: 200, noNaN: true }),
        fc.record({ widthPx: sizes, heightPx: sizes }),
        fc.integer({ min: 8, max: 120 }),
        fc.record({ metricCount: fc.integer({ min: 0, max: 3 }), hasInstances: fc.boolean() }),
        (count, nameEm, area, unitPx, content) => {
          const { columns, rows, fontPx, gapPx, widthEm, heightEm, form, minFontUnits } = memberGrid(
            count,
            nameEm,
            area,
            unitPx,
            content,
          );
          expect(columns * rows).toBeGreaterThanOrEqual(count);
          expect(columns * (fontPx * widthEm + gapPx) - gapPx).toBeLessThanOrEqual(area.widthPx + 1e-6);
          expect(rows * (fontPx * heightEm + gapPx) - gapPx).toBeLessThanOrEqual(area.heightPx + 1e-6);
          if (form === 'tile' || form === 'pair')
            expect(fontPx).toBeGreaterThanOrEqual(unitPx * minFontUnits);
        },
      ),
    );
  });

  it('uses the most detailed layout that is legible', () => {
    const forms = [1, 3, 12, 60, 200, 1000].map((count) => gridFor(count).form);
    expect(forms).toEqual(['tile', 'tile', 'tile', 'line', 'line', 'heat']);
    expect(gridFor(12, UPRIGHT).form).toBe('pair');
  });

  it('shows metrics only if they are available and legible', () => {
    expect([1, 3, 12, 16].filter((count) => gridFor(count).metrics !== 'none')).toEqual([1, 3, 12]);
    expect(gridFor(12, WIDE, 0).metrics).toBe('none');
    expect(gridFor(12, WIDE, 0).fontPx).toBeGreaterThan(gridFor(12).fontPx);
  });

  it('reduces instance detail as the member count grows', () => {
    expect([3, 7, 12, 16, 30, 60].map((count) => gridFor(count).instances)).toEqual([
      'block',
      'block',
      'line',
      'line',
      'line',
      'none',
    ]);
  });

  it('uses larger text if there are no instances to show', () => {
    expect(gridFor(7, WIDE, 1, false).instances).toBe('none');
    expect(gridFor(7, WIDE, 1, false).fontPx).toBeGreaterThan(gridFor(7).fontPx);
  });

  it('shows problems inline, except in very large clusters', () => {
    expect([1, 12, 24, 60, 200, 1000].filter((count) => gridFor(count).showsProblem)).toEqual([
      1, 12, 24, 60,
    ]);
  });

  it('uses larger text for fewer members in each layout', () => {
    for (const few of [
      [1, 3, 12],
      [24, 60, 200],
    ]) {
      const sizes = few.map((count) => gridFor(count).fontPx);
      expect(sizes).toEqual(sizes.toSorted((a, b) => b - a));
    }
    expect(gridFor(3).columns).toBe(3);
    expect(gridFor(3, UPRIGHT).columns).toBe(1);
  });
});

it('shrinks instance names to fit, then falls back to marks and then counts', () => {
  const grid = gridFor(3);
  const all = Array.from({ length: 60 }, () => ({ name: 'web-10', note: '' }));
  const [few, many] = [all.slice(0, 5), all.slice(0, 24)];
  expect(nameColumns(grid, few, nameSize(grid, [few]))).toBe(1);
  expect(nameSize(grid, [few, many])).toBeLessThan(nameSize(grid, [few]));
  expect(nameSize(grid, [few, all])).toBe(nameSize(grid, [few]));
  expect(nameColumns(grid, all, nameSize(grid, [all]))).toBe(0);
  expect([3, 30].map((count) => markCapacity(gridFor(count)) >= all.length)).toEqual([true, false]);
});
