import { expect, test } from 'vitest';
import type { Difference } from './difference.ts';
import { groupByMember } from './groups.ts';

const difference = (member: string | null, label: string): Difference => ({
  kind: 'fact',
  path: [],
  member,
  label,
  before: 'a',
  after: 'b',
});

test('lists the cluster first, then members in natural order', () => {
  const differences = [
    difference('node-10', 'status'),
    difference('node-2', 'status'),
    difference(null, 'leader'),
    difference('node-2', 'message'),
  ];
  expect(
    groupByMember(differences).map(({ member, differences: own }) => [member, own.map(({ label }) => label)]),
  ).toEqual([
    [null, ['leader']],
    ['node-2', ['status', 'message']],
    ['node-10', ['status']],
  ]);
});

test('returns no groups for no differences', () => expect(groupByMember([])).toEqual([]));
