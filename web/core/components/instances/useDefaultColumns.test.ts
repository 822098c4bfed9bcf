import { expect, it } from 'vitest';
import { NOW_MS, instance } from '~domain/testing/snapshots.ts';
import { INSTANCE_COLUMNS } from '#web/core/url/instances.ts';
import { EXPENDABLE, crowdedOut } from './useDefaultColumns.ts';

const long = instance('report-builder-14', 'fra1-prod-r2-compute-05', { project: 'analytics-batch' });
const layout = { expendable: EXPENDABLE, widthRem: 82, sorted: null, hasCheckbox: true };

it.each([
  [116, []],
  [104, ['architecture']],
  [94, ['architecture', 'started']],
  [82, ['architecture', 'started', 'address']],
  [74, ['architecture', 'started', 'address', 'history']],
])('leaves out the same columns at %i rem, with and without a fault', (widthRem, omitted) => {
  const failed = { ...long, status: 'Unknown', lastKnown: { status: 'Running', atMs: NOW_MS } };
  for (const row of [long, failed])
    expect(crowdedOut(INSTANCE_COLUMNS, [row], { ...layout, widthRem })).toEqual(omitted);
});

it('keeps more columns beside short names', () => {
  expect(crowdedOut(INSTANCE_COLUMNS, [instance('a', 'node-1')], layout)).not.toContain('address');
});

it('keeps the column that orders the rows', () => {
  expect(crowdedOut(INSTANCE_COLUMNS, [long], { ...layout, sorted: 'started' })).toEqual([
    'architecture',
    'address',
    'history',
  ]);
});
