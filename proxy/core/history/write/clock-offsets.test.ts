/** Data gaps under restarts with a wrong clock. A handover on PostgreSQL resumes in the same way as a restart. */

import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { CLUSTER } from '#core/domain/problems/kind.ts';
import { problemInterval } from '#core/domain/testing/problem-intervals.ts';
import { NOW_MS, snapshotOf, threeHealthy } from '#core/domain/testing/snapshots.ts';
import { HOUR_MS } from '#core/domain/time.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { createTestClusters } from '#testing/clusters.ts';
import { dataGapsOf } from '../read/status-history.ts';
import { readResumeState } from '../resume/resume-state.ts';
import { batch } from '../testing/batches.ts';
import { type MemoryStore, openMemory } from '../testing/memory-store.ts';
import { valueOf } from '../testing/store-suite.ts';
import { createRecorder } from './recorder.ts';

let store: MemoryStore;
let runs = 0;
beforeEach(() => {
  vi.useFakeTimers({ now: NOW_MS });
  store = openMemory();
});
afterEach(() => vi.useRealTimers());

const shiftClock = (byMs: number) => vi.setSystemTime(Date.now() + byMs);
const gapAt = async (atMs: number) =>
  dataGapsOf(valueOf(await store.at('prod', ['watch'], atMs)), [])[0]?.cause;
const endOfHistory = async () => valueOf(await store.last('prod'))?.atMs ?? NOW_MS;

async function start() {
  runs += 1;
  const startedAtMs = Date.now();
  const clusters = createTestClusters([snapshotOf()]);
  const recorder = createRecorder({
    store,
    cluster: 'prod',
    run: `run ${runs}`,
    memberData: { detail: () => undefined, hardware: () => undefined, allInstances: () => null },
    resumeState: valueOf(await readResumeState(store, 'prod')),
    startedAtMs,
    now: Date.now,
    serversAgree: () => true,
    onLastChangeId: () => {},
    onStatusChange: () => {},
  });
  clusters.listen((_key, view, delta) => recorder.record(view, delta));
  let listedAtMs = startedAtMs;
  /** Publishes every 2 s. The member list is current unless its status says otherwise. */
  const watch = async (
    ms: number,
    status: 'ok' | 'failed' | 'pending' = 'ok',
    more: Partial<ClusterSnapshot> = {},
  ) => {
    for (let passedMs = 0; passedMs < ms; passedMs += 2000) {
      if (status === 'ok') listedAtMs = Date.now();
      const members = { status, failure: null, observedAtMs: listedAtMs, failingSinceMs: null };
      const snapshot = snapshotOf({ members: threeHealthy(), parts: { members } });
      clusters.publish({ ...snapshot, observedAtMs: Date.now(), watchedSinceMs: startedAtMs, ...more }, []);
      await vi.advanceTimersByTimeAsync(Math.min(2000, ms));
    }
  };
  return { watch, stop: () => recorder.stop(), recording: () => recorder.recording() };
}

async function runFor(ms: number) {
  const { watch, stop } = await start();
  await watch(ms);
  await stop();
}

const OFFSETS_MS = [-20_000, -3000, -1001, -1000, -999, -500, -1, 0, 1, 500, 3000, 60_000];

it.each(Array.from({ length: 20 }, (_, index) => index + 1))(
  'has a gap exactly where nothing was observed, with the clock offsets of seed %i',
  async (seed) => {
    let random = seed * 7919;
    const pick = <T>(values: readonly T[]): T => {
      random = (random * 48_271) % 2_147_483_647;
      const value = values[random % values.length];
      if (value === undefined) throw new Error('there is nothing to pick');
      return value;
    };
    const expected = new Map<number, string | undefined>();
    await runFor(10_000);
    for (let restart = 0; restart < 5; restart += 1) {
      const [endMs, offsetMs] = [await endOfHistory(), pick(OFFSETS_MS)];
      vi.setSystemTime(endMs + offsetMs);
      if (offsetMs > 1) expected.set(endMs + offsetMs - 1, 'not-running');
      if (offsetMs !== 1) expected.set(endMs + 1, 'not-running');
      const { watch, stop } = await start();
      await watch(pick([0, 100, 2000]), 'pending');
      await watch(24_000);
      expected.set(Date.now() - 2000, undefined);
      await watch(4000);
      shiftClock(pick([0, -2100, -2900, -5000]));
      await watch(pick([2000, 8000]));
      if (pick([true, false])) {
        await watch(20_000, 'failed');
        expected.set(Date.now() - 4000, 'unanswered');
      }
      await watch(10_000);
      expected.set(Date.now() - 4000, undefined);
      await stop();
    }
    const found = await Promise.all([...expected.keys()].map(async (atMs) => [atMs, await gapAt(atMs)]));
    expect(found).toEqual([...expected]);
  },
);

it('does not report a clock that is less than a second behind', async () => {
  await runFor(10_000);
  vi.setSystemTime((await endOfHistory()) - 500);
  const { watch, stop, recording } = await start();
  await watch(100);
  expect(recording().state).toBe('recording');
  await stop();
});

it('records the end of a problem that a process with a slow clock no longer finds', async () => {
  const first = await start();
  await first.watch(10_000, 'ok', { problems: [problemInterval('check-failing', CLUSTER, NOW_MS, null)] });
  await first.stop();
  const openProblems = async () =>
    valueOf(await store.at('prod', ['problem'], Date.now())).filter(({ name }) =>
      name.startsWith('check-failing'),
    );
  expect(await openProblems()).toHaveLength(1);
  vi.setSystemTime((await endOfHistory()) - 500);
  const next = await start();
  await next.watch(2000, 'pending');
  await next.watch(10_000);
  await next.stop();
  expect(await openProblems()).toEqual([]);
});

it('records the whole state when it accepts a clock that was behind from the start', async () => {
  await runFor(10_000);
  shiftClock(-2 * HOUR_MS);
  const { watch, stop } = await start();
  await watch(2000);
  await vi.advanceTimersByTimeAsync(HOUR_MS);
  await watch(4000);
  await stop();
  expect(
    valueOf(await store.at('prod', ['member', 'lane'], Date.now())).map(
      ({ kind, name }) => `${kind} ${name}`,
    ),
  ).toEqual(expect.arrayContaining(['member node-1', 'lane member:node-1', 'lane leader', 'lane verdict']));
});

/** Writes a history that ends at `NOW_MS`, followed by records from a clock that was ahead. */
async function storeWithLaterGaps() {
  const facts = [
    [NOW_MS, { state: 'watching' }],
    [NOW_MS + 20_000, { state: 'blind', cause: 'unanswered' }],
    [NOW_MS + 40_000, { state: 'watching' }],
    [NOW_MS + 60_000, { state: 'blind', cause: 'not-running' }],
  ] as const;
  const records = facts.map(([fromMs, value]) => ({ kind: 'watch', name: '', fromMs, value }));
  valueOf(await store.write({ ...batch(1, NOW_MS, { facts: records }), cluster: 'prod' }));
}

it('overwrites the later records that the clock passes, whatever they say', async () => {
  await storeWithLaterGaps();
  shiftClock(1000);
  const { watch, stop } = await start();
  await watch(30_000);
  await watch(20_000, 'failed');
  await watch(30_000);
  await stop();
  const causes = await Promise.all([20, 45, 60, 75].map((seconds) => gapAt(NOW_MS + seconds * 1000)));
  expect(causes).toEqual([undefined, 'unanswered', undefined, undefined]);
});

it('keeps the later records that the clock skips', async () => {
  await storeWithLaterGaps();
  shiftClock(1000);
  const { watch, stop } = await start();
  await watch(4000);
  shiftClock(HOUR_MS);
  await watch(4000);
  await stop();
  const causes = await Promise.all([20_000, 45_000, 75_000, HOUR_MS + 6000].map((ms) => gapAt(NOW_MS + ms)));
  expect(causes).toEqual(['unanswered', undefined, 'not-running', undefined]);
});

it('ends a gap that an earlier process left open although it kept observing', async () => {
  const facts = [
    { kind: 'watch', name: '', fromMs: NOW_MS - HOUR_MS, value: { state: 'blind', cause: 'not-running' } },
  ];
  valueOf(await store.write({ ...batch(1, NOW_MS - 1000, { facts }), cluster: 'prod' }));
  await runFor(4000);
  expect(await gapAt(NOW_MS)).toBeUndefined();
});

it('keeps a stop as a gap when it spans the records of a clock that was ahead', async () => {
  const { watch, stop } = await start();
  await watch(10_000);
  shiftClock(HOUR_MS);
  await watch(10_000);
  shiftClock(-HOUR_MS);
  await watch(10_000);
  await stop();
  shiftClock(2 * HOUR_MS);
  await runFor(4000);
  expect(await gapAt(NOW_MS + 1.5 * HOUR_MS)).toBe('asleep');
});
