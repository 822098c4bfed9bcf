import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { DAY, MINUTE, NOW_MS, snapshotOf } from '~domain/testing/snapshots.ts';
import type { Uptime } from '~wire/uptime.ts';
import { uptimeQuery } from '../api/uptime.ts';
import { UptimeSummary } from './UptimeSummary.tsx';

/**
 * Renders the summary for `recordedMs` of history with a data gap of `missedMs`. node-1 was always up, and
 * the cluster 99.5% of the time.
 */
function renderSummary(recordedMs: number, missedMs = 0, member?: string, bound = {}): string {
  const recording = { ...snapshotOf().recording, firstMs: NOW_MS - recordedMs };
  const snapshot = snapshotOf({ recording });
  const ranges = [1, 30, 90].map((days): Uptime['ranges'][number] => {
    const recorded = (Math.min(recordedMs, days * DAY) - missedMs) / (days * DAY);
    return { days, cluster: { up: 0.995, recorded, ...bound }, members: { 'node-1': { up: 1, recorded } } };
  });
  const client = new QueryClient();
  client.setQueryData(uptimeQuery('prod', 'live', false).queryKey, { nowMs: NOW_MS, ranges });
  return renderToStaticMarkup(
    <QueryClientProvider client={client}>
      <UptimeSummary snapshot={snapshot} {...(member === undefined ? {} : { member })} />
    </QueryClientProvider>,
  );
}

test.each([
  ['just begun', 10_000, 0, 'Database available 99.50% since the first record'],
  ['begun an hour ago', 60 * MINUTE, 0, 'Database available 99.50% since the first record'],
  [
    'of an hour with a gap',
    60 * MINUTE,
    6 * MINUTE,
    'Database available 99.50% since the first record (no data for 10.00%)',
  ],
  ['of a day', DAY, 0, 'Database available 99.50% over 24 h'],
  ['of a week', 7 * DAY, 0, 'Database available 99.50% over 24 h, 99.50% since the first record'],
  ['of a month', 30 * DAY, 0, 'Database available 99.50% over 24 h, 99.50% over 30 days'],
  [
    'of a year',
    365 * DAY,
    0,
    'Database available 99.50% over 24 h, 99.50% over 30 days, 99.50% over 90 days',
  ],
])('summarizes a history %s', (_what, recordedMs, missedMs, words) => {
  expect(renderSummary(recordedMs, missedMs)).toBe(words);
});

test('gives a lower bound if the cluster was unreachable', () => {
  expect(renderSummary(DAY, DAY / 10, undefined, { upAtLeast: 0.8955 })).toBe(
    'Database available at least 89.55% over 24 h',
  );
});

test('shows the share of time that a member was reachable', () => {
  expect(renderSummary(MINUTE, 0, 'node-1')).toBe('Reachable 100% since the first record');
  expect(renderSummary(MINUTE, 0, 'node-9')).toBe('');
});
