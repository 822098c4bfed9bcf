/** Kills a process while it writes history. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { expect } from 'vitest';
import type { StoreLocation } from '../location/location.ts';
import { openStore } from '../open.ts';
import { checkHistory } from '../upkeep/check.ts';
import { DAY, DAY_0 } from './batches.ts';
import { timeOf, writeNumber } from './numbered.ts';
import { valueOf } from './store-suite.ts';

/** The number of batches written after the last kill. */
const LAST = 20;
const WRITER = fileURLToPath(new URL('writer-process.ts', import.meta.url));

/**
 * Starts a writer and kills it shortly after `killAfter` more acknowledgments. Returns the last acknowledged
 * number.
 */
async function writeAndKill(
  location: StoreLocation,
  acknowledged: number,
  killAfter: number,
): Promise<number> {
  const child = spawn(
    process.execPath,
    [WRITER, JSON.stringify(location), String(acknowledged + 1), '100000'],
    {
      stdio: ['ignore', 'pipe', 'inherit'],
    },
  );
  let last = acknowledged;
  const ended = once(child, 'close');
  for await (const line of createInterface({ input: child.stdout })) {
    last = Number(line);
    if (last - acknowledged !== killAfter) continue;
    // Kill at a random point in the following writes. Acknowledgments received until then still count.
    void sleep(Math.random() * 6).then(() => child.kill('SIGKILL'));
  }
  await ended;
  return last;
}

/** Kills a series of writers, then checks that every acknowledged batch is stored exactly once. */
export async function expectNothingLost(location: StoreLocation, kills: readonly number[]): Promise<void> {
  let acknowledged = 0;
  for (const killAfter of kills) acknowledged = await writeAndKill(location, acknowledged, killAfter);
  const store = valueOf(await openStore(location));
  for (let more = 0; more < LAST; more += 1) {
    acknowledged += 1;
    valueOf(await writeNumber(store, acknowledged));
  }
  const expected = Array.from({ length: acknowledged }, (_, index) => index + 1);

  expect(valueOf(await checkHistory(location))).toEqual([]);
  const range = { cluster: 'prod', fromMs: 0, toMs: DAY_0 + 400 * DAY };
  const changes = valueOf(await store.changes({ ...range, limit: 100_000 })).items;
  expect(changes.map(({ id }) => id).toReversed()).toEqual(expected);
  const occurrences = valueOf(await store.occurrences({ ...range, limit: 100_000 })).items;
  expect(occurrences.map(({ atMs }) => atMs).toReversed()).toEqual(expected.map(timeOf));
  const facts = valueOf(await store.over('prod', ['test'], 0, range.toMs));
  expect(facts.map(({ value }) => value)).toEqual(expected);
  const samples = valueOf(await store.samples({ ...range, fromMs: DAY_0, stepMs: DAY }));
  expect(samples.reduce((sum, { count }) => sum + count, 0)).toBe(acknowledged);
  await store.close();
}
