import { expect, it } from 'vitest';
import { clip, toApiPath } from './text.ts';

it.each([
  ['/1.0', '/1.0'],
  ['/1.0/instances/web-1', '/1.0/instances/web-1'],
  ['/1.0/instances/web-1?project=web', '/1.0/instances/web-1?project=web'],
  [
    '/1.0/storage-pools/local?target=node-1&project=a%20b',
    '/1.0/storage-pools/local?project=a+b&target=node-1',
  ],
  ['/1.0/images/aliases/ubuntu/22.04', '/1.0/images/aliases/ubuntu/22.04'],
  ['/1.0/instances/b%C3%BCro', '/1.0/instances/b%C3%BCro'],
  ['/1.0/instances/büro', '/1.0/instances/büro'],
  // Parameters that are not known to be harmless are removed.
  ['/1.0/images/ab12/export?secret=hunter2', '/1.0/images/ab12/export'],
  ['/1.0/images/ab12/export?secret=hunter2&project=web', '/1.0/images/ab12/export?project=web'],
  [`/1.0/instances/c?project=${'p'.repeat(256)}`, '/1.0/instances/c'],
])('toApiPath converts %s to %s', (raw, path) => {
  expect(toApiPath(raw)).toBe(path);
});

it.each([
  '',
  'hunter2',
  '/',
  '/1.1/instances',
  '/1.0x',
  'https://node-1:8443/1.0/instances',
  '/1.0/a#hunter2',
  '/1.0/a b',
  '/1.0/a\nb',
  '/1.0/a\\b',
  '/1.0/a\u0000',
  `/1.0/${'n'.repeat(2000)}`,
])('toApiPath rejects %j', (raw) => {
  expect(toApiPath(raw)).toBeNull();
});

it('clip truncates text over the limit and leaves no lone surrogate', () => {
  expect([clip('abc', 3), clip('abcd', 3), clip('a\u{1F600}b', 3)]).toEqual(['abc', 'ab…', 'a\uFFFD…']);
});
