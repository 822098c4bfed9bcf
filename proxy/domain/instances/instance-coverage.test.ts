import { expect, it } from 'vitest';
import { describeReducedCoverage } from './instance-coverage.ts';
import { MINUTE, NOW_MS, failed, ring, snapshotOf } from '../testing/snapshots.ts';

const partial = { ...ring(), failure: { kind: 'forbidden', message: 'denied' } } as const;

it.each([
  ['full coverage', {}, null],
  ['a short reconnect', { events: { ...ring(), ...failed('reset', 1000) } }, null],
  [
    'lost events',
    { events: { ...ring(), ...failed('reset', MINUTE) } },
    expect.stringContaining('Events are unavailable'),
  ],
  ['events of one project', { events: partial }, expect.stringContaining('outside the default project')],
  ['an incomplete list', { instances: partial }, expect.stringContaining('could not be read')],
])('describes %s', (_, rings, expected) => {
  expect(describeReducedCoverage(snapshotOf({ rings }).rings, NOW_MS)).toEqual(expected);
});
