import { expect, test } from 'vitest';
import { clustersSentence, describeSite } from './clusters-sentence.ts';

test.each([
  [['ok', 'ok'], false, 'All servers are up.'],
  [['ok', 'critical'], false, '1 cluster critical.'],
  [['degraded', 'critical', 'degraded', 'ok'], false, '1 cluster critical, 2 degraded.'],
  [['unknown', 'degraded'], false, '1 cluster degraded, 1 unknown.'],
  [['unknown', 'unknown'], false, '2 clusters unknown.'],
  [['unknown', 'unknown'], true, 'No data. This page cannot reach Rollcall.'],
  [['unknown', 'ok'], true, '1 cluster unknown.'],
] as const)('summarizes the levels %j (proxy lost: %s)', (levels, proxyLost, sentence) =>
  expect(
    clustersSentence(
      levels.map((level) => ({ level })),
      proxyLost,
    ),
  ).toBe(sentence),
);

test('calls a cluster unreachable once it has an incident', () => {
  const standing = { instances: 5, members: 1, handling: null, outage: 'unreachable' } as const;
  const problems = [{ key: 'unreachable', level: 'unknown', title: '', sinceMs: 0, standing } as const];
  expect(clustersSentence([{ level: 'degraded' }, { level: 'unknown', problems }], false)).toBe(
    '1 cluster unreachable, 1 degraded.',
  );
});

const cluster = { level: 'ok', memberCount: 1 } as const;
const server = { ...cluster, standalone: true } as const;

test.each([
  [[server], 'The server is up.'],
  [[server, server], 'All servers are up.'],
  [
    [server, { ...cluster, leadingReason: { code: 'down-for-maintenance', text: '' } }],
    'Apart from planned work, all servers are up.',
  ],
  [[cluster, { ...server, level: 'degraded' }], '1 server degraded.'],
  [
    [
      { ...server, level: 'degraded' },
      { ...cluster, level: 'critical' },
    ],
    '1 cluster critical, 1 server degraded.',
  ],
] as const)('does not call a standalone server a cluster (%#)', (site, sentence) =>
  expect(clustersSentence(site, false)).toBe(sentence),
);

test('counts standalone servers apart from clusters and members', () => {
  expect(describeSite([cluster, server, server])).toBe('1 cluster, 1 member, 2 standalone servers');
  expect(describeSite([server, server])).toBe('2 standalone servers');
});
