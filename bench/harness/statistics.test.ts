import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { median, quantile, ratios, spreadOf } from './statistics.ts';

describe('quantile', () => {
  it.each([
    { samples: [3], q: 0.5, is: 3 },
    { samples: [9, 1, 5], q: 0.5, is: 5 },
    { samples: [4, 1, 3, 2], q: 0.5, is: 2.5 },
    { samples: [10, 20], q: 0.95, is: 19.5 },
    { samples: [1, 2, 3, 4, 5], q: 0, is: 1 },
    { samples: [1, 2, 3, 4, 5], q: 1, is: 5 },
    // A string sort would put 10 before 9.
    { samples: [10, 9, 100], q: 0.5, is: 10 },
  ])('$q of $samples is $is', ({ samples, q, is }) => {
    expect(quantile(samples, q)).toBe(is);
  });

  it('returns NaN for no samples', () => {
    expect(median([])).toBeNaN();
  });

  it('does not reorder the samples', () => {
    const samples = [2, 1];
    median(samples);
    expect(samples).toEqual([2, 1]);
  });

  it('is monotonic and within the sample range', () => {
    const numbers = fc.array(fc.integer({ min: -1e6, max: 1e6 }), { minLength: 1 });
    const share = fc.double({ min: 0, max: 1, noNaN: true });
    fc.assert(
      fc.property(numbers, share, share, (samples, one, other) => {
        const [low, high] = [Math.min(one, other), Math.max(one, other)];
        expect(quantile(samples, low)).toBeGreaterThanOrEqual(Math.min(...samples));
        expect(quantile(samples, high)).toBeLessThanOrEqual(Math.max(...samples));
        expect(quantile(samples, low)).toBeLessThanOrEqual(quantile(samples, high) + 1e-6);
      }),
    );
  });
});

describe('spreadOf', () => {
  it('returns the median, minimum, maximum and count', () => {
    expect(spreadOf([5, 1, 2])).toEqual({ median: 2, min: 1, max: 5, count: 3 });
  });
});

describe('ratios', () => {
  it('compares round by round', () => {
    expect(ratios([10, 40], [20, 10])).toEqual([0.5, 4]);
  });

  it('rejects series of different lengths', () => {
    expect(() => ratios([1], [1, 2])).toThrow('1 rounds of one, 2 of the other');
  });
});
