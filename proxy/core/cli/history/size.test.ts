import { expect, test } from 'vitest';
import type { StoreSize } from '#core/history/store.ts';
import { DEFAULT_RETENTION } from '#core/history/upkeep/retention.ts';
import { reportSize, sizeAsJson, sizeAsText } from './size.ts';

const SIZE: StoreSize = {
  bytes: 12_345_678,
  rows: { facts: 1234, changes: 5, notes: 1 },
  clusters: [
    {
      cluster: 'prod',
      members: 50,
      series: 650,
      firstMs: Date.UTC(2026, 10, 24, 18),
      lastMs: Date.UTC(2026, 10, 25, 18, 4, 9),
    },
  ],
};

test('the table shows current and projected size, and whether it fits', () => {
  const lines = sizeAsText(reportSize('/srv/rollcall.db', SIZE, DEFAULT_RETENTION)).split('\n');
  expect(lines.slice(0, 4)).toEqual([
    '/srv/rollcall.db: 12.3 MB',
    '',
    'cluster  members  series                    since                    until',
    'prod          50     650  2026-11-24 18:00:00 UTC  2026-11-25 18:04:09 UTC',
  ]);
  expect(lines.find((line) => line.startsWith('facts'))).toMatch(/^facts +1,234 +[\d.]+ [MG]B$/);
  expect(lines.find((line) => line.startsWith('notes'))).toMatch(/^notes +1 +-$/);
  expect(lines.find((line) => line.startsWith('total'))).toMatch(/^total +12\.3 MB +[\d.]+ [MG]B$/);
  expect(lines.slice(-2)).toEqual(['The projected size is within history.maxSize (4GiB).', '']);
});

test('reports a history that will not fit and what is deleted first', () => {
  const text = sizeAsText(reportSize('/srv/rollcall.db', SIZE, { ...DEFAULT_RETENTION, maxBytes: 64e6 }));
  expect(text).toMatch(/exceeds history\.maxSize \(64MB\): old records will be deleted early\.\n$/);
});

test('the JSON output contains the full report, including the forecast', () => {
  const report = reportSize('/srv/rollcall.db', SIZE, DEFAULT_RETENTION);
  expect(JSON.parse(sizeAsJson(report))).toEqual(report);
  expect(report.forecast.total).toBeGreaterThan(SIZE.bytes);
});
