import { expect, it } from 'vitest';
import { instance } from '~domain/testing/snapshots.ts';
import { DEFAULT_INSTANCE_COLUMNS } from '#web/core/url/instances.ts';
import { fitNameColumns, minWidthRem } from '#web/ui/name-columns.ts';
import { INSTANCE_COLUMN_DEFS } from './instance-columns.tsx';

const columns = DEFAULT_INSTANCE_COLUMNS.filter((name) => name !== 'architecture').map((name) => ({
  ...INSTANCE_COLUMN_DEFS[name],
  name,
  isHead: name === 'name',
}));
const rows = [instance('customer-portal-staging-web-01', 'fra1-lxd-prod-02.dc.example.org')];

it.each([
  [1280, 76],
  [1366, 82],
])('fits long names and a description into a window of %i px', (_px, tableRem) => {
  expect(minWidthRem(fitNameColumns(columns, rows, tableRem))).toBeCloseTo(tableRem, 1);
});

it('keeps the whole status column if there is room', () => {
  expect(fitNameColumns(columns, rows, 86)[1]?.track).toBe(INSTANCE_COLUMN_DEFS.status.track);
});
