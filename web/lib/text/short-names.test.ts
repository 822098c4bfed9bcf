import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { shortenNames } from './short-names.ts';

function shown(names: string[], maxRem: number): string[] {
  const short = shortenNames(names, maxRem);
  return names.map(
    (name) => short.get(name)?.reduce((all, { text, isHidden }) => all + (isHidden ? '…' : text), '') ?? name,
  );
}

it.each([
  ['lxd-compute-node-001 lxd-compute-node-002', 11, 'lxd-compute-node-001 lxd-compute-node-002'],
  ['lxd-compute-node-001 lxd-compute-node-002 db', 9, 'lxd-compute…-001 lxd-compute…-002 db'],
  ['node-1.dc2.example.net node-2.dc2.example.net', 7, 'node-1.dc2… node-2.dc2…'],
  ['eu-customer-portal-1 eu-customer-portal-2 us-customer-portal-1', 4, 'eu…-1 eu…-2 us…'],
  ['customer-portal customer-portal-2', 7, 'customer… customer…-2'],
])('shortens %s to %d rem as %s', (names, maxRem, expected) => {
  expect(shown(names.split(' '), maxRem).join(' ')).toBe(expected);
});

it('keeps the whole text of a shortened name', async () => {
  await fc.assert(
    fc.property(fc.array(fc.string({ unit: 'grapheme' })), fc.nat(10), (names, maxRem) => {
      for (const [name, parts] of shortenNames(names, maxRem))
        expect(parts.map(({ text }) => text).join('')).toBe(name);
    }),
  );
});
