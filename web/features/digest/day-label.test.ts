import { expect, test } from 'vitest';
import { dayLabel } from './day-label.ts';

test.each([
  ['2027-03-29T00:30Z', 'utc', '00:30'],
  ['2027-03-28T22:30Z', 'utc', 'Sunday'],
  ['2027-03-28T22:30Z', 'Europe/Berlin', '00:30'],
  // The clocks have changed since.
  ['2027-03-22T23:30Z', 'Europe/Berlin', 'Tuesday'],
  ['2027-03-22T22:30Z', 'Europe/Berlin', '22 Mar 2027'],
])('on a Monday, labels %s in %s as %s', (time, zone, label) => {
  expect(dayLabel(Date.parse(time), zone, Date.parse('2027-03-29T08:00Z'))).toBe(label);
});
