import { expect, it } from 'vitest';
import { memberCounts } from './member-counts.ts';

it.each([
  ['critical', 3, ['offline', 'offline', 'unknown'], ['2 Unreachable', '1 Unknown']],
  ['critical', 30, ['offline', 'offline'], ['At least 2 Unreachable']],
  ['unknown', 3, ['offline', 'online', 'online'], ['3 Unknown']],
] as const)('counts a stale list of a %s cluster with %i members', (level, memberCount, states, labels) => {
  const members = states.map((state, index) => ({ name: `node-${index}`, state }));
  const counts = memberCounts({ level, memberCount, members, statuses: { Unknown: memberCount } });
  expect(counts.map(({ label }) => label)).toEqual(labels);
});
