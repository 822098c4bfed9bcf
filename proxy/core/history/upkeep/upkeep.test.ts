import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { err, ok } from '#core/util/result.ts';
import type { StoreFailure } from '../store.ts';
import { DEFAULT_RETENTION } from './retention.ts';
import { startUpkeep } from './upkeep.ts';

const MINUTE = 60_000;
const DAY_MS = 86_400_000;

let wrongByMs = 0;
/** The cutoff for changes in each upkeep call. */
let deletedTo: number[] = [];
let hasMore = false;
let failure: StoreFailure | null = null;
let reported: StoreFailure[] = [];
let stop = (): void => {};

beforeEach(() => {
  vi.useFakeTimers({ now: 1000 * DAY_MS });
  wrongByMs = 0;
  deletedTo = [];
  hasMore = false;
  failure = null;
  reported = [];
  const store = {
    upkeep: async ({ changesMs }: { changesMs: number }, nowMs: number) => {
      deletedTo.push(nowMs - changesMs);
      return failure === null ? ok(hasMore) : err(failure);
    },
  };
  stop = startUpkeep(
    store,
    DEFAULT_RETENTION,
    {
      now: () => Date.now() + wrongByMs,
      monotonicMs: () => Date.now(),
    },
    (each) => reported.push(each),
  );
});
afterEach(() => {
  stop();
  vi.useRealTimers();
});

const runFor = async (minutes: number): Promise<number | undefined> => {
  await vi.advanceTimersByTimeAsync(minutes * MINUTE);
  return deletedTo.at(-1);
};
const tooOld = (): number => Date.now() - DEFAULT_RETENTION.changesMs;

it('deletes expired data once the clock has been stable for an hour', async () => {
  expect(await runFor(59)).toBe(0);
  expect(await runFor(2)).toBe(tooOld());
});

it('deletes nothing for an hour after a clock jump or its correction', async () => {
  await runFor(61);
  wrongByMs = 500 * DAY_MS;
  deletedTo = [];
  await runFor(5);
  wrongByMs = 0;
  await runFor(55);
  expect(new Set(deletedTo)).toEqual(new Set([0]));
  expect(await runFor(7)).toBe(tooOld());
});

it('reports a failure once until the work has been completed', async () => {
  const damage: StoreFailure = { kind: 'corrupt', message: 'damaged' };
  for (const [isUnfinished, count] of [
    [false, 1],
    [true, 1],
    [false, 2],
  ] as const) {
    [failure, hasMore] = [null, isUnfinished];
    await runFor(1);
    failure = damage;
    await runFor(3);
    expect(reported).toHaveLength(count);
  }
});
