import { expect, it } from 'vitest';
import { problemInterval } from '#core/domain/testing/problem-intervals.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { Fact } from '../store.ts';
import { batch } from '../testing/batches.ts';
import { openMemory } from '../testing/memory-store.ts';
import { readProblems } from './problem-reader.ts';
import { unwrap } from './store-reads.ts';

const version = (fromMs: number, value: ProblemRecord | null): Fact => ({
  kind: 'problem',
  name: 'member-down/a',
  fromMs,
  value,
});
const down = (fromMs: number, toMs: number | null): ProblemRecord =>
  problemInterval('offline', 'a', fromMs, toMs);

/** Reads the first 100 ms of a history of 1 s. */
async function read(facts: Fact[]) {
  const store = openMemory();
  await unwrap(store.write(batch(1, 1000, { facts })));
  return readProblems(store, { cluster: 'prod', fromMs: 0, toMs: 100, recordedByMs: 1000 }, []);
}

it('returns the last version of each occurrence, even if it was written after the range', async () => {
  const versions = [
    version(12, down(10, null)),
    version(22, down(10, 20)),
    version(110, down(90, null)),
    version(500, down(90, 400)),
    version(600, down(600, null)),
  ];
  expect(await read(versions)).toEqual([down(10, 20), down(90, 400)]);
});

it('bounds the end of a record that was dropped while open', async () => {
  expect(await read([version(12, down(10, null)), version(50, null)])).toMatchObject([
    { end: { afterMs: 12, atMs: 50, outcome: 'unmonitored' } },
  ]);
});
