import { expect, it } from 'vitest';
import { shortTitlesOf } from './problem-title.ts';

it.each([
  [2, 20, ['lab: 2 members and 20 instances affected', 'lab: 2 members affected']],
  [2, null, ['lab: 2 members affected']],
  [0, 3, ['lab: 3 instances affected']],
  [1, 20, ['the title']],
  [0, 1, ['the title']],
])('shortens the line of %i members and %s instances', (members, instances, expected) => {
  expect(
    shortTitlesOf('lab', { title: 'the title', standing: { members, instances, handling: null } }),
  ).toEqual(expected);
});
