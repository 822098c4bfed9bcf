import { afterEach, beforeEach, test } from 'vitest';
import { expectNothingLost } from './testing/killed-writers.ts';
import { type Scratch, makeScratch } from './testing/scratch.ts';

let scratch: Scratch;
beforeEach(async () => {
  scratch = await makeScratch();
});
afterEach(() => scratch.dispose());

// killed.slow.test.ts repeats this with many more kills.
test('a killed writer loses no acknowledged writes and duplicates none', () =>
  expectNothingLost(scratch.path('rollcall.db'), [4, 11]));
