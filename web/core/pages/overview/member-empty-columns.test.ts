import { expect, it } from 'vitest';
import { failed, online, pollState, snapshotOf, vitals } from '~domain/testing/snapshots.ts';
import type { PartState } from '~wire/snapshot.ts';
import { emptyColumns } from './member-empty-columns.ts';

const emptyWith = (state: Partial<PartState>, uptimeS: number | null = null) =>
  emptyColumns(
    snapshotOf({
      members: [online('a', [], { vitals: vitals({ load: null, uptimeS }) })],
      rings: { state: { ...pollState(), ...state } },
    }),
  );

it.each(['unsupported', 'refused'] as const)('finds the columns of a poll that is %s', (status) => {
  expect(emptyWith({ status })).toEqual(['load', 'uptime']);
});

it('keeps a column that has a value', () => {
  expect(emptyWith({ status: 'refused' }, 60)).toEqual(['load']);
});

it('keeps the columns of a pending or failed poll and of an untrusted certificate', () => {
  expect(emptyWith({ status: 'pending' })).toEqual([]);
  expect(emptyWith(failed('timeout', null))).toEqual([]);
  expect(emptyWith({ ...failed('untrusted', null), status: 'refused' })).toEqual([]);
});
