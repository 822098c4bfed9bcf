import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { largestFitting } from './fit.ts';

it('returns the largest value that fits, or the minimum, and tries it last', async () => {
  const numbers = fc.integer({ min: -10, max: 500 });
  await fc.assert(
    fc.property(numbers, numbers, numbers, (one, other, limit) => {
      const [least, most] = [Math.min(one, other), Math.max(one, other)];
      let tried: number | null = null;
      const found = largestFitting(least, most, (value) => {
        tried = value;
        return value <= limit;
      });
      expect(found).toBe(Math.min(most, Math.max(least, limit)));
      expect(tried).toBe(found);
    }),
  );
});
