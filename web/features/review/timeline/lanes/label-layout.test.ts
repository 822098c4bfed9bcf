import { expect, it } from 'vitest';
import { labelLayoutOf } from './label-layout.ts';

const MEMBERS = ['fra1-prod-r1-compute-01', 'fra1-prod-r1-compute-02', 'fra1-prod-r2-compute-01'];

it('keeps the width of the column for short names', () => {
  expect([1200, 360].map((px) => labelLayoutOf(['node-1'], [], px).labelPx)).toEqual([208, 120]);
});

it('shows long names of members in full on a laptop', () => {
  expect(labelLayoutOf(MEMBERS, [], 1200).shortNames.size).toBe(0);
});

it('keeps the parts that tell members apart on a phone', () => {
  const shown = [...labelLayoutOf(MEMBERS, [], 360).shortNames.values()].map((parts) =>
    parts.map(({ text, isHidden }) => (isHidden ? '…' : text)).join(''),
  );
  expect(new Set(shown).size).toBe(MEMBERS.length);
});
