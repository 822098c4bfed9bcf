import { expect, it } from 'vitest';
import { FORMS, detailedForms, tileGrid, tilesInRow } from './wall-grid.ts';
import { nameLines } from './wall-names.ts';

/** The areas on a 16:9 screen. */
const FULL = { width: 78, height: 34 };
const BESIDE_PROBLEMS = { width: 28, height: 39 };
const SHORT_NAME_EM = 4.6;

it.each([
  [1, 'numbers'],
  [3, 'numbers'],
  [20, 'numbers'],
  [50, 'status'],
  [200, 'name'],
])('gives each of %i members a tile with its %s', (count, shows) => {
  const grid = tileGrid(count, SHORT_NAME_EM, FULL, FORMS.withNumbers);
  expect(grid).toMatchObject({ shows, shown: count });
  expect(grid.columns * grid.rows).toBeGreaterThanOrEqual(count);
});

it('stacks a few members beside a problem', () => {
  expect(tileGrid(4, SHORT_NAME_EM, BESIDE_PROBLEMS, FORMS.withNumbers)).toMatchObject({
    shows: 'numbers',
    columns: 1,
  });
});

it('never exceeds the area, and keeps the text below a name readable', () => {
  for (const area of [FULL, BESIDE_PROBLEMS])
    for (const nameEm of [2, 12, 36])
      for (let count = 1; count <= 300; count += 1) {
        const grid = tileGrid(count, nameEm, area, FORMS.withNumbers);
        expect(grid.columns * grid.widthEm * grid.fontUnits).toBeLessThan(area.width + 0.01);
        expect(grid.rows * grid.heightEm * grid.fontUnits).toBeLessThan(area.height + 0.01);
        expect(grid.shows === 'name' || grid.fontUnits * grid.secondaryEm >= 1).toBe(true);
      }
});

it('shows long names in full if there is room, and otherwise shortens them before it drops numbers', () => {
  expect(tileGrid(3, 36, FULL, FORMS.withNumbers).widthEm).toBeGreaterThan(36);
  const crowded = tileGrid(20, 36, FULL, FORMS.withNumbers);
  expect(crowded.shows).toBe('numbers');
  expect(crowded.widthEm).toBeLessThan(36);
});

it('leaves members out instead of making their names unreadable', () => {
  const { shown, columns, rows, fontUnits } = tileGrid(1000, SHORT_NAME_EM, FULL, FORMS.withNumbers);
  expect(shown).toBeLessThan(1000);
  expect([shown, fontUnits]).toEqual([columns * rows, 1]);
});

it('shows one member with a problem in an area that is too small for any', () => {
  expect(tileGrid(5, SHORT_NAME_EM, { width: 2, height: 1 }, FORMS.labeled).shown).toBe(1);
});

it('puts three members side by side, with their instances and trends', () => {
  const grid = tileGrid(3, SHORT_NAME_EM, FULL, detailedForms(4, true));
  expect(grid).toMatchObject({ columns: 3, rows: 1, instanceLines: 4, hasTrend: true });
});

it('fills every row for 1 to 12 members', () => {
  for (let count = 1; count <= 12; count += 1) {
    const grid = tileGrid(count, SHORT_NAME_EM, FULL, detailedForms(4, true));
    const widths = Array.from({ length: count }, (_, index) => 1 / tilesInRow(index, grid));
    expect(widths.reduce((sum, width) => sum + width)).toBeCloseTo(grid.rows);
  }
});

it.each([
  [3, BESIDE_PROBLEMS],
  [7, BESIDE_PROBLEMS],
  [20, FULL],
])('uses the spare height of %i compact tiles to show whole host names', (count, area) => {
  const grid = tileGrid(count, 17, area, FORMS.withNumbers);
  expect(grid.shows).toBe('numbers');
  expect(grid.nameRoomEm).toBeGreaterThan(16.99);
});

it('drops the status line before it shortens the names', () => {
  const grid = tileGrid(18, 17, BESIDE_PROBLEMS, FORMS.withNumbers);
  expect(grid).toMatchObject({ shows: 'name', columns: 1 });
});

it('wraps host names in the narrow tiles beside a critical problem', () => {
  const area = { width: 20, height: 39 };
  const grid = tileGrid(4, 17, area, FORMS.withoutNumbers);
  expect(grid).toMatchObject({ shows: 'status', isWrapped: true });
  expect(grid.nameRoomEm).toBeGreaterThan(16.99);
  expect(nameLines('fra1-lxd-prod-01.dc.example.org')).toEqual(['fra1-lxd-prod-01', '.dc.example.org']);
  expect(tileGrid(4, SHORT_NAME_EM, area, FORMS.withoutNumbers).isWrapped).toBeUndefined();
});
