import { expect, it } from 'vitest';
import { MINUTE, NOW_MS, failed, pollState, snapshotOf } from '../testing/snapshots.ts';
import { describeReducedCoverage } from './instance-coverage.ts';

const partial = { ...pollState(), failure: { kind: 'forbidden', message: 'denied' } } as const;

it.each([
  ['full coverage', {}, null],
  ['a short reconnect', { events: { ...pollState(), ...failed('reset', 1000) } }, null],
  [
    'lost events',
    { events: { ...pollState(), ...failed('reset', MINUTE) } },
    expect.stringContaining('Events are unavailable'),
  ],
  ['events of one project', { events: partial }, expect.stringContaining('outside the default project')],
  ['an incomplete list', { instances: partial }, expect.stringContaining('could not be read')],
])('describes %s', (_, slowPolls, expected) => {
  expect(describeReducedCoverage(snapshotOf({ rings: slowPolls }).rings, NOW_MS)).toEqual(expected);
});
