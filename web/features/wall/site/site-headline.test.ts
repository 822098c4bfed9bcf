import { expect, it } from 'vitest';
import type { ClusterSummary, ListedMember } from '~wire/api.ts';
import { problemOf, summaryOf } from '../testing/summaries.ts';
import { siteHeadline } from './site-headline.ts';

const cluster = (
  name: string,
  states: ListedMember['state'][],
  rest: Partial<ClusterSummary> = {},
): ClusterSummary => ({
  ...summaryOf(name, 'ok'),
  memberCount: states.length,
  memberGroups: [
    { domain: 'default', members: states.map((state, index) => ({ name: `n${index}`, state })) },
  ],
  usage: { running: 10, loadPercent: null, memoryPercent: null, poolPercent: null },
  ...rest,
});
const noUsage = { running: null, loadPercent: null, memoryPercent: null, poolPercent: null };
const dead = problemOf('unreachable', 'unknown', { outage: 'unreachable', handling: 'acknowledged' });
const untrusted = problemOf('untrusted', 'unknown', {
  instances: null,
  members: 0,
  handling: 'acknowledged',
});

it.each([
  [cluster('b', ['online']), 'online', 'All 3 servers are online', '20 instances are running.'],
  [
    cluster('b', ['online'], { usage: noUsage }),
    'online',
    'All 3 servers are online',
    '10 instances are running. Rollcall does not see the instances of b.',
  ],
  [
    cluster('b', ['online', 'evacuated']),
    'evacuated',
    '3 of 4 servers are online',
    '1 server is in maintenance. 20 instances are running.',
  ],
  [
    cluster('b', ['unknown'], { level: 'unknown', usage: noUsage }),
    'unknown',
    '2 of 3 servers are online',
    'No current data from b. 10 instances are running.',
  ],
  [
    cluster('b', ['offline', 'unknown'], { level: 'unknown', usage: noUsage, problems: [dead] }),
    'offline',
    '2 of 4 servers are unreachable',
    '10 instances are running.',
  ],
  [
    cluster('b', ['unknown', 'unknown'], { level: 'unknown', usage: noUsage, problems: [untrusted] }),
    'unknown',
    '2 of 4 servers are online',
    'No current data from b. 10 instances are running.',
  ],
  [
    cluster('b', [], { level: 'unknown', usage: noUsage, problems: [dead] }),
    'offline',
    '1 instance is affected',
    'No current data from b. 10 instances are running.',
  ],
  [
    cluster('b', ['online', 'offline'], { level: 'degraded', problems: [problemOf('n1', 'degraded')] }),
    'attention',
    '1 of 4 servers is down',
    '20 instances are running.',
  ],
])('claims only what was observed: %#', (other, shape, title, detail) => {
  expect(siteHeadline([cluster('a', ['online', 'online']), other])).toEqual({ shape, title, detail });
});

it('names an acknowledged cluster that cannot be read beside the servers that are down', () => {
  const site = [
    cluster('a', ['online', 'offline'], { level: 'degraded', problems: [problemOf('n1', 'degraded')] }),
    cluster('b', ['unknown', 'unknown'], { level: 'unknown', usage: noUsage, problems: [untrusted] }),
  ];
  expect(siteHeadline(site)).toMatchObject({
    title: '1 of 4 servers is down',
    detail: 'No current data from b. 10 instances are running.',
  });
});
