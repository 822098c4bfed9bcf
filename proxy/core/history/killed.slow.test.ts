import { afterEach, beforeEach, test } from 'vitest';
import { expectNothingLost } from './testing/killed-writers.ts';
import { type Scratch, makeScratch } from './testing/scratch.ts';

const KILLS = 8;

let scratch: Scratch;
beforeEach(async () => {
  scratch = await makeScratch();
});
afterEach(() => scratch.dispose());

test('a repeatedly killed writer loses no acknowledged writes and duplicates none', () => {
  const kills = Array.from({ length: KILLS }, () => 1 + Math.floor(Math.random() * 20));
  return expectNothingLost(scratch.path('rollcall.db'), kills);
});
