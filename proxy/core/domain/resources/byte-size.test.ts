import { expect, it } from 'vitest';
import { parseRateLimit } from './byte-size.ts';

it.each([
  ['100Mbit', 'nic', 12_500_000],
  ['8Kibit', 'nic', 1024],
  ['800', 'nic', 100],
  ['30MB', 'disk', 30_000_000],
  ['500iops', 'disk', undefined],
] as const)('converts the limit %s of a %s to bytes per second', (text, device, expected) => {
  expect(parseRateLimit(text, device)).toBe(expected);
});
