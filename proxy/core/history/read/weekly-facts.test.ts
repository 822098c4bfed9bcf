import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { DAY_MS } from '#core/domain/time.ts';
import type { Fact } from '../store.ts';
import { batch } from '../testing/batches.ts';
import { openMemory } from '../testing/memory-store.ts';
import { valueOf } from '../testing/store-suite.ts';
import { weeklyFacts } from './weekly-facts.ts';

async function storeWith(facts: Fact[]) {
  const store = openMemory();
  valueOf(await store.write(batch(1, 0, { cluster: 'prod' })));
  valueOf(await store.write(batch(2, 50 * DAY_MS, { cluster: 'prod', facts })));
  return store;
}

it('yields each record of the range once, also at the boundaries of weeks', async () => {
  const time = fc.tuple(fc.nat(6), fc.nat(2)).map(([week, ms]) => week * 7 * DAY_MS + ms);
  const fact = fc.record({
    kind: fc.constant('lane'),
    name: fc.constantFrom('a', 'b'),
    fromMs: time,
    value: fc.option(fc.nat()),
  });
  await fc.assert(
    fc.property(fc.array(fact), time, time, async (facts, fromMs, lengthMs) => {
      const [store, toMs] = [await storeWith(facts), fromMs + lengthMs];
      const weeks = await Array.fromAsync(weeklyFacts(store, 'prod', ['lane'], { fromMs, toMs }));
      expect(weeks.flat().toSorted((a, b) => a.name.localeCompare(b.name))).toEqual(
        valueOf(await store.over('prod', ['lane'], fromMs, toMs)),
      );
    }),
    { seed: 1 },
  );
});

it('reads no further week after the client has left', async () => {
  const client = new AbortController();
  const range = { fromMs: 0, toMs: 50 * DAY_MS, signal: client.signal };
  const weeks = weeklyFacts(await storeWith([]), 'prod', ['lane'], range);
  await weeks.next();
  client.abort();
  await expect(weeks.next()).rejects.toMatchObject({ failure: { kind: 'closed' } });
});
