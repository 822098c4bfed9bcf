import { expect, it } from 'vitest';
import { unmatchedFilters, unmatchedPatterns } from './unmatched-names.ts';

const PROD = { key: 'prod', members: ['node-1'], instances: [{ project: 'shop', name: 'db' }] };
const UNREAD = { key: 'lab', members: null, instances: null };
const CHANNEL = { name: 'team', clusters: null, members: ['node-1', 'gpu'], projects: ['shop', 'web'] };

it('names each member and project of a filter that does not exist', () => {
  expect(unmatchedFilters(CHANNEL, [PROD])).toEqual([
    'channel "team" filters for member "gpu", which does not exist',
    'channel "team" filters for project "web", which has no instances',
  ]);
});

it("does not warn while one of the channel's clusters cannot be read", () => {
  expect(unmatchedFilters(CHANNEL, [PROD, UNREAD])).toEqual([]);
  expect(unmatchedFilters({ ...CHANNEL, clusters: ['prod'] }, [PROD, UNREAD])).toHaveLength(2);
});

it.each([
  ['shop/db', 0],
  ['*/db', 0],
  ['*/ci-*', 0],
  ['shop/ci-*', 0],
  ['shop/pg', 1],
  ['*/pg', 1],
  ['web/*', 1],
])('gives the pattern %s %i warnings', (pattern, count) => {
  expect(unmatchedPatterns({ include: [pattern], exclude: [] }, PROD)).toHaveLength(count);
});
