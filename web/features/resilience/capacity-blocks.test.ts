import { expect, it } from 'vitest';
import type { MemberCapacity } from '~features/resilience/wire/resilience.ts';
import { blocksOf, scaleOf } from './capacity-blocks.ts';

const memberWith = (sizes: readonly (number | null)[]): MemberCapacity => ({
  member: 'node-1',
  totalBytes: 1000,
  usedBytes: 300,
  committedBytes: sizes.reduce((sum: number, bytes) => sum + (bytes ?? 0), 0),
  instances: sizes.map((bytes, index) => ({
    project: 'default',
    name: `web-${index}`,
    bytes,
    basis: bytes === null ? 'unknown' : 'limit',
  })),
});

it('widens the scale for an overcommitted member', () => {
  expect(scaleOf([memberWith([500])])).toBe(1000);
  expect(scaleOf([memberWith([500]), memberWith([800, 700])])).toBe(1500);
});

it('merges small instances without losing their memory, and draws none of unknown size', () => {
  expect(blocksOf(memberWith([500, 3, 2, null]), 1000)).toMatchObject([
    { label: 'web-0', bytes: 500 },
    { label: '2 smaller', bytes: 5 },
  ]);
});
