import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { distinctParts } from './distinct-parts.ts';

it.each([
  ['r1-compute-01 r1-compute-02', '01 02'],
  ['node10 node11', '10 11'],
  ['db-a.example.org web-b.example.org', 'db-a web-b'],
  ['alpha almond', 'alpha almond'],
  ['only-one', 'only-one'],
])('labels %s as %s', (names, labels) => expect(distinctParts(names.split(' '))).toEqual(labels.split(' ')));

it('gives different names different labels that are not empty', async () => {
  const name = fc.string({ unit: fc.constantFrom('a', 'b', '1', '-', '.'), minLength: 1, maxLength: 6 });
  await fc.assert(
    fc.property(fc.uniqueArray(name, { maxLength: 5 }), (names) => {
      const labels = distinctParts(names);
      expect(new Set(labels).size).toBe(names.length);
      expect(labels).not.toContain('');
    }),
    { seed: 137 },
  );
});
