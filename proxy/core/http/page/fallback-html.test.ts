import { expect, test } from 'vitest';
import { NOW_MS, offline, snapshotOf, threeHealthy } from '#core/domain/testing/snapshots.ts';
import { summaryOf } from '#core/domain/verdict/cluster-summary.ts';
import { fallbackHtml } from './fallback-html.ts';

const summary = (name: string, members = threeHealthy()) => {
  const snapshot = snapshotOf({ members });
  return summaryOf({ ...snapshot, cluster: { ...snapshot.cluster, name } }, NOW_MS);
};

test('lists the worst cluster first, states the time and escapes names', () => {
  const html = fallbackHtml(
    [summary('lab'), summary('<b>"a" & b', [offline('node-1')])],
    NOW_MS,
    'Europe/Berlin',
  );
  expect(html).toMatch(/^<p>At 23 Nov 2026, 04:12:07 CET:<\/p><ul><li><strong>Degraded: /);
  expect(html).toContain('<bdi>&#60;b&#62;&#34;a&#34; &#38; b</bdi>');
  expect(html).toContain('OK: <bdi>lab</bdi></strong> <bdi>All 3 members are online and reachable.</bdi>');
});

test('lists ten clusters and counts the rest', () => {
  const html = fallbackHtml(
    Array.from({ length: 12 }, (_, index) => summary(`c-${index}`)),
    NOW_MS,
    'UTC',
  );
  expect(html.match(/<li>/g)).toHaveLength(11);
  expect(html).toContain('<li>and 2 more</li>');
});

test('puts the time in a sentence into the configured zone', () => {
  const stopped = { ...summary('lab'), sentence: 'db stopped at 03:10:00 UTC.' };
  expect(fallbackHtml([stopped], NOW_MS, 'Europe/Berlin')).toContain('db stopped at 04:10:00 CET.');
});
