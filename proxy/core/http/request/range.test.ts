import { expect, it } from 'vitest';
import { NOW_MS } from '#core/domain/testing/snapshots.ts';
import { parseRangeParams } from './range.ts';

it.each([
  [undefined, 'The range begins in the future.'],
  ['2198-01-01T00:00:00Z', 'The range ends before it begins.'],
])('blames the end of a range only if the request has one: %s', (to, message) => {
  expect(parseRangeParams({ from: '2199-01-01T00:00:00Z', to }, NOW_MS)).toMatchObject({
    error: { code: 'bad-range', message },
  });
});
