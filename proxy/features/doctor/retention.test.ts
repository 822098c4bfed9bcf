import { expect, test } from 'vitest';
import { DAY, DAY_0 } from '#core/history/testing/batches.ts';
import { DEFAULT_RETENTION } from '#core/history/upkeep/retention.ts';
import { examineRetention } from './retention.ts';

const RETENTION = { ...DEFAULT_RETENTION, maxBytes: 1e9 };
const CLUSTER = { cluster: 'prod', members: 3, series: 30, firstMs: DAY_0, lastMs: DAY_0 + 10 * DAY };

test.each([
  [0.79e9, 100, 'ok'],
  [0.79e9, 1e6, 'note'],
  [0.8e9, 100, 'warning'],
])('reports %d used bytes with %d events as %s', (usedBytes, occurrences, finding) => {
  const size = { bytes: 2e9, usedBytes, rows: { occurrences }, clusters: [CLUSTER] };
  expect(examineRetention('db', size, RETENTION)).toMatchObject([{ finding, figures: { firstMs: DAY_0 } }]);
});

test('names deleted short-lived instances, without a warning once the limit is raised', () => {
  const shortLivedFromMs = DAY_0 + DAY;
  const size = { bytes: 1e6, rows: {}, clusters: [{ ...CLUSTER, shortLivedFromMs }] };
  expect(examineRetention('db', size, RETENTION)).toMatchObject([
    { finding: 'ok' },
    { finding: 'note', figures: { shortLivedFromMs } },
  ]);
});
