import { expect, it } from 'vitest';
import { formatDowntime } from './format-downtime.ts';

it.each([
  [null, false, 'Not observed'],
  [0, true, 'None'],
  [0, false, 'None observed'],
  [72_400, true, '1 min 12 s'],
  [400, false, 'At most 1 s'],
  [72_400, false, 'At most 1 min 13 s'],
  [3_601_000, false, 'At most 1 h 1 min'],
])('formats %s ms (exact: %s) as "%s"', (downtimeMs, isExact, text) => {
  expect(formatDowntime({ downtimeMs, isExact })).toBe(text);
});
