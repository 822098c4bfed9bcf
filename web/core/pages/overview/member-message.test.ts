import { expect, it } from 'vitest';
import {
  NOW_MS,
  TOO_OLD_MS,
  blocked,
  evacuated,
  member,
  offline,
  silent,
  snapshotOf,
  threeHealthy,
} from '~domain/testing/snapshots.ts';
import type { Member } from '~wire/snapshot.ts';
import { messageOf, unusualMessageOf } from './member-message.ts';
import { toRow } from './member-rows.ts';

const rowOf = (subject: Member, nowMs = NOW_MS) =>
  toRow(subject, snapshotOf({ members: [...threeHealthy(), subject] }), nowMs);

const OLDER = 'LXD version is older than other members';

it.each([
  ['a healthy member', member('x')],
  ['an unreachable member that is still listed as healthy', member('x', { probe: silent() })],
  ['an offline member', offline('x')],
  ['an evacuated member', evacuated('x')],
  ['an evacuated member that is down', evacuated('x', 60_000, { probe: silent() })],
])('leaves the standard message of %s to the Message column', (_title, subject) => {
  expect(messageOf(rowOf(subject))).not.toBe('');
  expect(unusualMessageOf(rowOf(subject))).toBe('');
});

it.each([
  blocked('x', OLDER),
  member('x', { message: 'Fully operational, except for storage' }),
  member('x', { message: 'Unavailable due to maintenance' }),
  offline('x', 60_000, { message: 'No heartbeat, because the disk is full' }),
  evacuated('x', 60_000, { message: 'Evacuated by the cluster' }),
])('shows "$message" for the status $status', (subject) => {
  expect(unusualMessageOf(rowOf(subject))).toBe(subject.message);
});

it('leaves the message of an outdated member to its version during an upgrade', () => {
  const subject = blocked('x', OLDER, { upgrade: 'outdated' });
  const members = [subject, member('y', { upgrade: 'waiting' })];
  expect(unusualMessageOf(toRow(subject, snapshotOf({ members }), NOW_MS))).toBe('');
});

it('shows no message from an outdated member list', () => {
  const row = rowOf(blocked('x', OLDER), NOW_MS + TOO_OLD_MS);
  expect([messageOf(row), unusualMessageOf(row)]).toEqual(['', '']);
});
