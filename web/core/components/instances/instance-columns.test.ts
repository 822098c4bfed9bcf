import { expect, it } from 'vitest';
import { instance } from '~domain/testing/snapshots.ts';
import { FIGURE_NAMES, FIGURE_SERIES, seriesOfFigure } from '~wire/usage-series.ts';
import { DEFAULT_INSTANCE_COLUMNS } from '#web/core/url/instances.ts';
import { fitNameColumns, minWidthRem } from '#web/ui/name-columns.ts';
import { INSTANCE_COLUMN_DEFS } from './instance-columns.tsx';

const columns = DEFAULT_INSTANCE_COLUMNS.map((name) => ({
  ...INSTANCE_COLUMN_DEFS[name],
  name,
  isHead: name === 'name',
}));
const NAME = 'customer-portal-staging-web-01';
const HOST = 'fra1-lxd-prod-02.dc.example.org';
const rows = [instance(NAME, HOST)];

it.each([
  [1280, 76],
  [1366, 82],
])('fits the default columns with long names into a window of %i px', (_px, tableRem) => {
  expect(minWidthRem(fitNameColumns(columns, rows, tableRem))).toBeCloseTo(tableRem, 1);
});

it('keeps the whole status column if there is room', () => {
  expect(fitNameColumns(columns, rows, 90)[1]?.track).toBe(INSTANCE_COLUMN_DEFS.status.track);
});

it("shortens the host's name before the instance's, and before the details of a status wrap", () => {
  const [name, status, member] = fitNameColumns(columns, rows, 85);
  expect([name?.shortNames?.has(NAME), member?.shortNames?.has(HOST)]).toEqual([false, true]);
  expect(status?.track).toBe('minmax(15.00rem,1.7fr)');
});

it("narrows the status column before it shortens an instance's name", () => {
  const [name, status] = fitNameColumns(columns, rows, 78);
  expect(name?.shortNames?.has(NAME)).toBe(false);
  expect(status?.track).toMatch(/^minmax\([89]\./);
});

it('leaves the names their width if the table scrolls sideways anyway', () => {
  expect(fitNameColumns(columns, rows, 60)[2]?.track).toBe('minmax(9.25rem,.8fr)');
});

it.each(FIGURE_NAMES)('can add up the series of %s, which have one unit', (figure) => {
  expect(new Set(seriesOfFigure(figure).map((name) => FIGURE_SERIES[name].unit)).size).toBe(1);
});
