import { expect, it } from 'vitest';
import { keepUnits } from './keep-units.ts';

it.each([
  ['down for 9 s.', 'down for 9_s.'],
  ['down for 1 min 9 s in total', 'down for 1_min_9_s in total'],
  ['21 s to 3 h 12 min', '21_s to 3_h_12_min'],
  ['for 41 d 2 h', 'for 41_d_2_h'],
  ['after 5 min 3 servers and 2 disks', 'after 5_min 3 servers and 2 disks'],
])('keeps each duration in "%s" on one line', (text, expected) => {
  expect(keepUnits(text).replaceAll('\u00a0', '_')).toBe(expected);
});
