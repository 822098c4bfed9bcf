import { expect, it } from 'vitest';
import { isDownWithMember } from './outage-problems.ts';

it.each([
  ['is down with its host', 'Down', undefined, true],
  ['did not start after its host', 'Down', { cause: { kind: 'outage', member: 'node-1' } }, true],
  ['crashed', 'Down', {}, false],
  ['runs', 'Running', undefined, false],
] as const)('tells whether a member took down an instance that %s', (_title, status, problem, expected) => {
  expect(isDownWithMember(status, problem)).toBe(expected);
});
