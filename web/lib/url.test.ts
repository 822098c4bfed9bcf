import { expect, it } from 'vitest';
import { urlOf } from './url.ts';

it.each([
  ['/a', {}, '/a'],
  ['/a', { q: 'x&y', n: 0 }, '/a?q=x%26y&n=0'],
  ['/a', { q: '', at: null, to: undefined, member: [] }, '/a'],
  ['/a', { member: ['b', 'c'] }, '/a?member=b&member=c'],
  ['/a?at=1&q=x', { q: 'y' }, '/a?at=1&q=y'],
  ['/a#b?c', { at: '1' }, '/a?at=1#b?c'],
])('sets in %s the parameters %j', (path, query, url) => {
  expect(urlOf(path, query)).toBe(url);
});
