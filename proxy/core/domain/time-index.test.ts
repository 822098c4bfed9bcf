import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexByTime } from './time-index.ts';

it('finds the same items as a scan, in the same order', async () => {
  const time = fc.oneof(fc.nat(20), fc.nat(20), fc.constantFrom(-Infinity, Infinity));
  const periods = fc.array(fc.record({ fromMs: time, toMs: fc.option(time) }));
  await fc.assert(
    fc.property(periods, time, time, (items, fromMs, toMs) => {
      expect(indexByTime(items, (each) => each)(fromMs, toMs)).toEqual(
        items.filter((each) => each.fromMs < toMs && (each.toMs ?? Infinity) > fromMs),
      );
    }),
    { seed: 1, numRuns: 500 },
  );
});
