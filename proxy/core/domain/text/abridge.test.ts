import { expect, test } from 'vitest';
import { abridge } from './abridge.ts';

test('keeps the start and the cause of a long error', () => {
  const error = `Create backup: "${'/dir'.repeat(50)}": no space left on device`;
  expect(abridge(error)).toBe('Create backup: … no space left on device');
  expect(abridge(error, error.length)).toBe(error);
});

test('keeps to the limit in a text without spaces', () => {
  expect(abridge('x'.repeat(1000), 500)).toHaveLength(500);
});
