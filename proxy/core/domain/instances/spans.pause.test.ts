import { expect, it } from 'vitest';
import type { InstanceSpan } from '#core/wire/instance-history.ts';
import { MINUTE_MS } from '../time.ts';
import { availabilityOf, timeLeftPaused } from './spans.ts';

const STATUSES = { up: 'Running', stopped: 'Frozen', unknown: null };
/** Each condition lasts 3 minutes. */
const spansOf = (...conditions: (keyof typeof STATUSES)[]): InstanceSpan[] =>
  conditions.map((condition, index) => ({
    fromMs: 3 * index * MINUTE_MS,
    toMs: 3 * (index + 1) * MINUTE_MS,
    state: condition === 'unknown' ? 'unknown' : 'observed',
    status: STATUSES[condition],
    member: null,
    condition,
  }));

it('counts a long pause across a data gap, but not two short ones', () => {
  expect(timeLeftPaused(spansOf('stopped', 'unknown', 'stopped'))).toBe(6 * MINUTE_MS);
  expect(timeLeftPaused(spansOf('stopped', 'up', 'stopped', 'unknown'))).toBe(0);
});

it('lowers the availability by a long pause only on request', () => {
  const spans = spansOf('up', 'up', 'stopped', 'stopped');
  expect([availabilityOf(spans), availabilityOf(spans, true)]).toEqual([1, 0.5]);
});
