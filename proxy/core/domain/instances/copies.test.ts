import { expect, it } from 'vitest';
import { instance } from '../testing/snapshots.ts';
import { findNewestCopy } from './copies.ts';

const reading = (createdAtMs: number | null) => ({
  value: createdAtMs === null ? null : { name: 'a', createdAtMs },
  observedAtMs: 99,
});
const replica = { link: 'standby', atMs: 10, finishedAtMs: 20 };

it.each([
  [{ newestSnapshot: reading(5), exportedAtMs: 9 }, undefined],
  [{ newestSnapshot: reading(null), newestBackup: reading(null) }, null],
  [
    { newestSnapshot: reading(11), newestBackup: reading(null), replica },
    { kind: 'replica', atMs: 10 },
  ],
  [
    { newestSnapshot: reading(21), newestBackup: reading(null), replica },
    { kind: 'snapshot', atMs: 21 },
  ],
])(
  'finds the newest copy only once everything is read, and takes the snapshot of a run for its replica (%#)',
  (copies, expected) => {
    expect(findNewestCopy(instance('db', 'node-1', copies))).toEqual(expected);
  },
);
