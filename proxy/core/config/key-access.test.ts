import { expect, it } from 'vitest';
import { accessClassOf } from './key-access.ts';

const ROOT = { uid: 0, groups: [0] };
const SERVICE = { uid: 900, groups: [900, 50] };

it.each([
  [900, 900, SERVICE, 'owner'],
  [0, 900, SERVICE, 'group'],
  [1000, 50, SERVICE, 'group'],
  [0, 0, SERVICE, 'others'],
  [0, 0, ROOT, 'owner'],
  [900, 900, ROOT, 'owner'],
  [0, 900, ROOT, 'group'],
])('a file owned by %i:%i is accessed by %j as %s', (uid, gid, user, expected) => {
  expect(accessClassOf({ uid, gid }, user)).toBe(expected);
});
